/** Starts and stops the parts of a device in order. */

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
import { DeviceParts } from './device-parts.ts'
import type { DevicePorts } from './device-ports.ts'
import { membershipEvents, startLinks } from './membership-events.ts'
import type { NoticeName } from './notices.ts'
import type { Restorer } from './restoring/restorer.ts'

const nameWaitMs = 60_000

/**
 * The device's interface for the desktop app, the server and the command line, on top of its current membership. Its members are the
 * features that outlive a membership; the operations reach the others through `member()`.
 */
export class Device extends DeviceParts {
  #restorer: Restorer | null = null
  #replacer: Replacer | null = null

  constructor(ports: DevicePorts) {
    super(ports, membershipEvents)
  }

  /** Opens and starts the stored membership. `isKeyLost`: `identity` has a substitute key that no member knows. */
  async open(identity: Identity, isKeyLost = false): Promise<Outcome<null, RecoverError>> {
    const { memberships, notices, contents, events, settings, discovery } = this
    await this.lock.start()
    notices.loss.reportInterrupted(await contents.removeInterrupted())
    await this.lost.load(identity.nodeId)
    const opened = isKeyLost
      ? await openWithoutKey(memberships, identity)
      : await openStored(memberships, identity)
    if (!opened.ok) return opened
    memberships.begin()
    events.begin()
    this.assistants.start()
    this.activity.follow(memberships.current)
    if (memberships.current.files.loss !== null) this.activity.record({ kind: 'edits-lost' })
    startLinks(this, memberships.current)
    settings.save({})
    await this.pairing.start()
    this.lost.start()
    discovery.start()
    this.phones.start()
    void this.pictures.followBattery()
    if (this.ports.requestedName !== null) void this.#applyName(this.ports.requestedName)
    return ok(null)
  }

  /** Null: attachments of every size are fetched. Resolves when the choice is saved. */
  async limitAttachments(bytesMax: number | null): Promise<void> {
    this.settings.save({ attachmentBytesMax: bytesMax ?? undefined })
    await this.settings.settled()
  }

  /** Resolves when the notes are open. Null: they are already. */
  whenOpen(): Promise<void> | null {
    return this.memberships.opening
  }

  get log(): Log {
    return this.ports.log
  }

  /** The texts that were added while the device could not be reached. */
  async *inboxTexts(): AsyncIterable<InboxText> {
    const { stored, keys } = this.ports.folder
    yield* inboxTexts(stored, keys?.dataKey ?? null)
  }

  get mcpLaunch(): McpLaunch {
    return this.ports.mcpLaunch()
  }

  /** The id of this install, which stays the same when it changes groups. */
  get install(): string {
    return this.settings.current.install
  }

  /** Where the local API listened last; 0: nowhere yet. */
  get apiPort(): number {
    return this.settings.current.apiPort
  }

  /** Resolves when the port is saved for the next start. */
  async apiListens(port: number): Promise<void> {
    if (port === this.settings.current.apiPort) return
    this.settings.save({ apiPort: port })
    await this.settings.settled()
  }

  /** Transfers leadership, flushes everything and unlocks the directory. */
  async close(): Promise<void> {
    if (this.isClosed) return
    this.isClosed = true
    const { discovery, memberships, events, settings } = this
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
    await this.ports.release()
  }

  sleeping(): void {
    if (this.memberships.opening === null) void this.memberships.current.lifecycle.sleeping()
  }

  /** Call before any response: ends the process if another one took the directory while this one was suspended. */
  checkOwner(): void {
    this.ports.clock.now() // the clock checks the lock (`checkedClock`)
  }

  woke(): void {
    if (this.memberships.opening !== null) return // there are no connections yet
    this.memberships.current.lifecycle.woke()
    this.discovery.renew()
  }

  /**
   * Subscribes to all events, or to those in `names`, and returns the function that unsubscribes. Events without a listener are
   * not computed. A listener must not throw or block.
   */
  subscribe(
    listener: (event: DeviceEvent) => void,
    names: readonly DeviceEvent['name'][] | null = null,
  ): () => void {
    return this.events.subscribe(listener, names)
  }

  /** The current membership; waits while it is being opened or replaced. */
  member(): Promise<Membership> {
    return this.memberships.settled()
  }

  async restorer(): Promise<Restorer> {
    const { Restorer } = await import('./restoring/restorer.ts')
    this.#restorer ??= new Restorer(this)
    return this.#restorer
  }

  async replacer(): Promise<Replacer> {
    const { Replacer } = await import('../../features/replace/replacer.ts')
    const { recordLimits } = await import('../../features/assistants/record-store.ts')
    this.#replacer ??= new Replacer({
      random: this.ports.random,
      limits: recordLimits,
      member: () => this.member(),
      review: () => this.assistants.review(),
    })
    return this.#replacer
  }

  async status(): Promise<Status> {
    await this.memberships.settled()
    return this.currentStatus()
  }

  dismiss(notice: NoticeName): void {
    this.notices.dismiss(notice)
    this.events.status()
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
    const member = this.memberships.current
    const isReady = () =>
      member.self.leaderId !== null && member.machine.state.members.has(member.selfId)
    if (!(await member.conditions.until(isReady, nameWaitMs))) return
    const renamed = await this.group.rename(member.selfId, name)
    if (!renamed.ok)
      this.ports.log.warn(`app: cannot rename this device yet: ${renamed.error.kind}`)
  }
}
