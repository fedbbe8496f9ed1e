/** Starts and stops the parts of a device in order, and exposes those that the entry points may use. */

import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { McpLaunch } from '../../../src-shared/ipc/assistants.ts'
import type { WindowId } from '../../../src-shared/ipc/contract.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import type { RecoverError } from '../../core/data-dir/recover-errors.ts'
import type { Replacer } from '../../features/replace/replacer.ts'
import type { Identity } from '../../network/identity/identity.ts'
import { type InboxText, inboxTexts } from '../encryption/inbox-files.ts'
import type { Membership } from '../membership/membership.ts'
import { openStored, openWithoutKey } from '../membership/open-current.ts'
import type { DeviceEvent } from './device-events.ts'
import { DeviceParts, type DevicePorts } from './device-parts.ts'
import { membershipEvents, startLinks } from './membership-events.ts'
import type { NoticeName } from './notices.ts'
import type { Restorer } from './restoring/restorer.ts'

const nameWaitMs = 60_000

/**
 * The device's interface for the desktop app, the server and the command line, on top of its current membership. Its members are the
 * features that outlive a membership; the operations reach the others through `member()`.
 */
export class Device {
  readonly #ports: DevicePorts
  readonly #parts: DeviceParts
  #restorer: Restorer | null = null
  #replacer: Replacer | null = null
  readonly notes: DeviceParts['notes']
  readonly backup: DeviceParts['backup']
  readonly mirror: DeviceParts['mirror']
  readonly transfer: DeviceParts['transfer']
  readonly files: DeviceParts['files']
  readonly clips: DeviceParts['clips']
  readonly windows: DeviceParts['windows']
  readonly drafts: DeviceParts['drafts']
  readonly windowStorage: DeviceParts['windowStorage']
  readonly pairing: DeviceParts['pairing']
  readonly group: DeviceParts['group']
  readonly lost: DeviceParts['lost']
  readonly activity: DeviceParts['activity']
  readonly assistants: DeviceParts['assistants']
  readonly guests: DeviceParts['guests']
  readonly phones: DeviceParts['phones']
  readonly pictures: DeviceParts['pictures']
  readonly copies: DeviceParts['copies']
  readonly encryption: DeviceParts['encryption']
  readonly lock: DeviceParts['lock']

  constructor(ports: DevicePorts) {
    const parts = new DeviceParts(ports, membershipEvents)
    this.#ports = ports
    this.#parts = parts
    this.notes = parts.notes
    this.backup = parts.backup
    this.mirror = parts.mirror
    this.transfer = parts.transfer
    this.files = parts.files
    this.clips = parts.clips
    this.windows = parts.windows
    this.drafts = parts.drafts
    this.windowStorage = parts.windowStorage
    this.pairing = parts.pairing
    this.group = parts.group
    this.lost = parts.lost
    this.activity = parts.activity
    this.assistants = parts.assistants
    this.guests = parts.guests
    this.phones = parts.phones
    this.pictures = parts.pictures
    this.copies = parts.copies
    this.encryption = parts.encryption
    this.lock = parts.lock
  }

  /** Opens and starts the stored membership. `isKeyLost`: `identity` has a substitute key that no member knows. */
  async open(identity: Identity, isKeyLost = false): Promise<Outcome<null, RecoverError>> {
    const { memberships, notices, contents, events, settings, discovery } = this.#parts
    await this.lock.start()
    notices.loss.reportInterrupted(await contents.removeInterrupted())
    const opened = isKeyLost
      ? await openWithoutKey(memberships, identity)
      : await openStored(memberships, identity)
    if (!opened.ok) return opened
    memberships.begin()
    events.begin()
    this.assistants.start()
    this.activity.follow(memberships.current)
    if (memberships.current.files.loss !== null) this.activity.record({ kind: 'edits-lost' })
    startLinks(this.#parts, memberships.current)
    settings.save({})
    await this.pairing.start()
    await this.lost.start()
    discovery.start()
    this.phones.start()
    void this.pictures.followBattery()
    if (this.#ports.requestedName !== null) void this.#applyName(this.#ports.requestedName)
    return ok(null)
  }

  get id(): DeviceId {
    return this.#parts.id
  }

  /** Null: attachments of every size are fetched. Resolves when the choice is saved. */
  async limitAttachments(bytesMax: number | null): Promise<void> {
    this.#parts.settings.save({ attachmentBytesMax: bytesMax ?? undefined })
    await this.#parts.settings.settled()
  }

  /** Resolves when the notes are open. Null: they are already. */
  whenOpen(): Promise<void> | null {
    return this.#parts.memberships.opening
  }

  /** "HOST:PORT" of the peer listener. */
  get peerAddress(): string {
    return this.#parts.peerAddress
  }

  get log(): Log {
    return this.#ports.log
  }

  /** The texts that were added while the device could not be reached. */
  async *inboxTexts(): AsyncIterable<InboxText> {
    const { stored, keys } = this.#ports.folder
    yield* inboxTexts(stored, keys?.dataKey ?? null)
  }

  get mcpLaunch(): McpLaunch {
    return this.#ports.mcpLaunch()
  }

  /** The id of this install, which stays the same when it changes groups. */
  get install(): string {
    return this.#parts.settings.current.install
  }

  /** Where the local API listened last; 0: nowhere yet. */
  get apiPort(): number {
    return this.#parts.settings.current.apiPort
  }

  /** Resolves when the port is saved for the next start. */
  async apiListens(port: number): Promise<void> {
    if (port === this.#parts.settings.current.apiPort) return
    this.#parts.settings.save({ apiPort: port })
    await this.#parts.settings.settled()
  }

  /** Transfers leadership, flushes everything and unlocks the directory. */
  async close(): Promise<void> {
    if (this.#parts.isClosed) return
    this.#parts.isClosed = true
    const { discovery, memberships, events, settings } = this.#parts
    this.lock.close()
    this.pictures.close()
    this.pairing.stop()
    await this.pairing.queue.close()
    await this.lost.close()
    this.clips.cancelAll()
    this.guests.disconnectAll()
    await Promise.all([this.backup.backups.close(), this.mirror.close(), this.phones.close()])
    await this.drafts.close()
    await this.windowStorage.close()
    await this.copies.lock.settled()
    await discovery.close()
    await memberships.close()
    await this.assistants.close()
    await this.activity.close()
    await this.pairing.closePort()
    events.close()
    await settings.settled()
    await this.encryption.settled()
    await this.#ports.release()
  }

  sleeping(): void {
    if (this.#parts.memberships.opening === null)
      void this.#parts.memberships.current.lifecycle.sleeping()
  }

  /** Call before any response: ends the process if another one took the directory while this one was suspended. */
  checkOwner(): void {
    this.#ports.clock.now() // the clock checks the lock (`checkedClock`)
  }

  woke(): void {
    if (this.#parts.memberships.opening !== null) return // there are no connections yet
    this.#parts.memberships.current.lifecycle.woke()
    this.#parts.discovery.renew()
  }

  /**
   * Subscribes to all events, or to those in `names`, and returns the function that unsubscribes. Events without a listener are
   * not computed. A listener must not throw or block.
   */
  subscribe(
    listener: (event: DeviceEvent) => void,
    names: readonly DeviceEvent['name'][] | null = null,
  ): () => void {
    return this.#parts.events.subscribe(listener, names)
  }

  /** The current membership; waits while it is being opened or replaced. */
  member(): Promise<Membership> {
    return this.#parts.memberships.settled()
  }

  async restorer(): Promise<Restorer> {
    const { Restorer } = await import('./restoring/restorer.ts')
    this.#restorer ??= new Restorer(this.#parts)
    return this.#restorer
  }

  async replacer(): Promise<Replacer> {
    const { Replacer } = await import('../../features/replace/replacer.ts')
    const { recordLimits } = await import('../../features/assistants/record-store.ts')
    this.#replacer ??= new Replacer({
      random: this.#ports.random,
      limits: recordLimits,
      member: () => this.member(),
      review: () => this.assistants.review(),
    })
    return this.#replacer
  }

  async status(): Promise<Status> {
    await this.#parts.memberships.settled()
    return this.#parts.status()
  }

  dismiss(notice: NoticeName): void {
    this.#parts.notices.dismiss(notice)
    this.#parts.events.status()
  }

  /** Closes the window's notes and cancels its uploads, its clips, its pairing and its search. */
  windowClosed(window: WindowId): void {
    this.transfer.windowClosed(window)
    this.files.windowClosed(window)
    this.clips.cancel(window)
    this.pairing.attempts.cancel(window)
    this.windows.windowClosed(window)
    void this.drafts.release(window)
    void this.member().then(({ deletedSearches }) => deletedSearches.end(window))
  }

  /** Waits for a leader, because device names are replicated. */
  async #applyName(name: string): Promise<void> {
    const member = this.#parts.memberships.current
    const isReady = () =>
      member.self.leaderId !== null && member.machine.state.members.has(member.selfId)
    if (!(await member.conditions.until(isReady, nameWaitMs))) return
    const renamed = await this.group.rename(member.selfId, name)
    if (!renamed.ok)
      this.#ports.log.warn(`app: cannot rename this device yet: ${renamed.error.kind}`)
  }
}
