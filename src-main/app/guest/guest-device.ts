import { type DeviceId, newEpoch } from '../../../src-shared/basics/ids.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import type { RenameFeed } from '../../core/notes/renaming/rename-feed.ts'
import { StoredDrafts } from '../../features/drafts/stored-drafts.ts'
import { FileApi } from '../../features/files/file-api.ts'
import { NotesApi } from '../api/notes-api.ts'
import { createReports } from '../api/status/status.ts'
import { WindowsApi } from '../api/windows-api.ts'
import type { DeviceEvents } from '../device/device-events.ts'
import { LossNotice } from '../device/loss-notice.ts'
import type { NoticeName } from '../device/notices.ts'
import { appVersion } from '../version.ts'
import type { Guest } from './guest.ts'
import type { GuestMembership } from './guest-membership.ts'
import type { GuestPorts } from './guest-storage.ts'
import type { NotesDevice } from './notes-device.ts'

/** An origin has one phone's storage, so a page never meets another install. */
export const phoneInstall = 'phone'

/** A guest as a window sees it: the APIs of a device, on the guest's current membership. */
export class GuestDevice implements NotesDevice {
  readonly install = phoneInstall
  readonly guest: Guest
  readonly notes: NotesApi
  readonly windows: WindowsApi
  readonly drafts: StoredDrafts
  readonly files: FileApi
  readonly loss: LossNotice
  readonly #events: DeviceEvents
  /** The host with whose log this run has caught up. */
  #syncedHostId: DeviceId | null = null

  constructor(
    guest: Guest,
    { clock, random, disk, log }: Pick<GuestPorts, 'clock' | 'random' | 'disk' | 'log'>,
    events: DeviceEvents,
  ) {
    const member = () => guest.member()
    this.guest = guest
    this.#events = events
    this.loss = new LossNotice(() => guest.current.files.loss)
    this.files = new FileApi(member)
    this.notes = new NotesApi({ clock, member, files: this.files, isStarting: () => false })
    this.drafts = new StoredDrafts({
      disk,
      clock,
      log,
      member,
      changed: (event) => events.emit({ name: 'drafts', event }),
    })
    this.windows = new WindowsApi({
      member,
      current: () => guest.current,
      epoch: newEpoch(random),
      isPresenceOn: () => false,
      turnPresence: () => undefined,
    })
  }

  /** Call for each membership that becomes the current one. */
  startLinks({ links }: GuestMembership): void {
    links.start((event) => this.#events.emit({ name: 'links', event }))
  }

  /** Call whenever the guest has caught up with its host's log. */
  onCaughtUp(): void {
    const { hostId } = this.guest.current
    if (this.#syncedHostId === hostId) return
    this.#syncedHostId = hostId
    this.#events.status()
  }

  /** Unknown until the guest has caught up. A partial log, like another group's, reveals old renames, which must not pass for new ones. */
  get renameFeed(): RenameFeed {
    const { selfId, hostId, renames } = this.guest.current
    if (this.#syncedHostId !== hostId) return { device: null, renames: [] }
    return { device: [selfId, hostId].join(), renames: renames.recent }
  }

  member(): Promise<GuestMembership> {
    return this.guest.member()
  }

  async status(): Promise<Status> {
    await this.guest.member()
    return this.currentStatus()
  }

  /** A guest knows the members, but not which are online or what they hold. */
  currentStatus(): Status {
    const reports = createReports({
      ...this.guest.current,
      arrivals: { joining: [] },
      outdatedMembers: { has: () => false },
      comparison: { last: null },
    })
    const status = reports.status({
      name: '',
      version: appVersion,
      peerAddress: '',
      dataDir: '',
      parent: null,
      caution: null,
      loss: this.loss.visible,
      isUnreachable: () => false,
    })
    return { ...status, renamesStamp: [this.renameFeed.device, status.renamesStamp].join() }
  }

  /** An attachment's bytes. Waits for them while they arrive from the host; null if they do not. */
  async file(hash: string): Promise<{ type: string; bytes: Uint8Array<ArrayBuffer> } | null> {
    await (await this.member()).attachments.fetchNow(hash)
    const opened = await this.files.content(hash)
    if (opened === null) return null
    const { size, type } = opened.info
    const bytes = new Uint8Array(size)
    let at = 0
    for await (const chunk of opened.stream(0, size)) {
      bytes.set(chunk, at)
      at += chunk.length
    }
    return { type, bytes }
  }

  dismiss(notice: NoticeName): void {
    if (notice === 'loss') this.loss.dismiss()
    else if (notice === 'keptNotes') this.guest.current.keptNotes.dismiss()
    this.#events.status()
  }
}
