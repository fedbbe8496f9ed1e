import { assert } from '../../../src-shared/basics/assert.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import { TextError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { StoredRemoval } from '../../core/data-dir/device-settings.ts'
import { formerGroups, readCompletedParent } from '../../core/data-dir/former-groups.ts'
import { forgetJoining, joiningDir, takeOver } from '../../core/data-dir/layout.ts'
import type { Parent } from '../../core/data-dir/parent-file.ts'
import type { RecoverError } from '../../core/data-dir/recover-errors.ts'
import type { GuestHost } from '../../features/guests/guest-host.ts'
import type { LostDevices } from '../../features/pairing/lost/lost-devices.ts'
import type { ActiveJoin } from '../../features/pairing/pairing-member.ts'
import { type MemberListener, shareListener } from '../../features/pairing/shared-listener.ts'
import {
  readUpgradeNotice,
  removeUpgradeNotice,
  type UpgradeNotice,
} from '../../features/upgrade/upgrade-notice.ts'
import { type Identity, openIdentity } from '../../network/identity/identity.ts'
import type { Vault } from '../../network/identity/vault.ts'
import type { ChannelOf } from '../../network/transport/channel.ts'
import type { PeerListener } from '../../network/transport/listener.ts'
import { PeerNetwork } from '../../network/transport/peer-network.ts'
import type { Disk, HostDisk } from '../../storage/disk/disk.ts'
import { diskUnder } from '../../storage/disk/disk-under.ts'
import { syncDirOrFail } from '../../storage/disk/durable.ts'
import { withRoom } from '../../storage/wal/reserve.ts'
import { appVersion } from '../version.ts'
import { type Membership, openMembership } from './membership.ts'
import type { MemberEvents, MemberOptions } from './membership-options.ts'
import { handOverStores } from './stores.ts'

export interface MembershipsPorts
  extends Pick<
    MemberOptions,
    | 'contents'
    | 'clock'
    | 'random'
    | 'log'
    | 'offload'
    | 'startProcess'
    | 'pictures'
    | 'sizeChoice'
    | 'notices'
    | 'isPresenceOn'
    | 'tickMs'
    | 'limits'
    | 'measureSpace'
    | 'recorder'
    | 'revocations'
  > {
  readonly disk: HostDisk
  readonly listener: PeerListener
  readonly channel: ChannelOf
  readonly vault: Vault
  /** Absent: this device is nobody's host. */
  readonly guests?: GuestHost | undefined
  name(): string
  lost(): LostDevices
  /** The ids under which this device was removed from a group. */
  removals(): readonly StoredRemoval[]
  readonly events: Required<Omit<MemberEvents, 'removed'>> & {
    removed(removal: StoredRemoval): void
    /** Another membership has taken over. */
    replaced(before: Membership, now: Membership, isErased: boolean): void
    /** A join has given these canvases and view specs a numbered name, because the group has others under theirs. */
    numbered(notes: readonly NoteId[]): void
    /** A join has brought these notes under new ids, because the group had deleted theirs permanently. */
    revived(notes: readonly NoteId[]): void
  }
}

export interface EnteringMembership extends ActiveJoin {
  readonly member: Membership
}

/** Holds the current membership, and replaces it atomically with one that join.ts or start-over.ts has prepared beside it. */
export class CurrentMembership {
  readonly ports: MembershipsPorts
  readonly #listenerShare: () => MemberListener
  #member: Membership | null = null
  /** The membership that is being joined; null: none is. */
  entering: EnteringMembership | null = null
  #parent: Parent | null = null
  #upgrade: UpgradeNotice | null = null
  readonly #formerGroups = new WeakMap<Membership, readonly string[]>()
  /** Blocks reads and writes until the log is read; null afterwards. */
  readonly #opened = Promise.withResolvers<void>()
  #opening: Promise<void> | null = this.#opened.promise
  /** Blocks reads and writes while one membership replaces another. */
  #switching: Promise<unknown> | null = null
  /** A backup is being written beside the current membership, so no other may be prepared there. */
  isRestoring = false
  isClosed = false

  constructor(ports: MembershipsPorts) {
    this.ports = ports
    this.#listenerShare = shareListener(ports.listener)
  }

  /** For read-only use: this membership may be about to be replaced. */
  get current(): Membership {
    assert(this.#member !== null, 'a membership is open')
    return this.#member
  }

  /** The group that this one was recovered from; null: none. */
  get parent(): Parent | null {
    return this.#parent
  }

  /** The ids of the groups that this device's notes come from. Those that cannot be read are left out. */
  async formerGroups(): Promise<readonly string[]> {
    const member = await this.settled()
    const ids =
      this.#formerGroups.get(member) ?? (await formerGroups(this.ports.disk).catch(() => []))
    this.#formerGroups.set(member, ids)
    return ids
  }

  /** Set from the conversion of the directory until the user dismisses it, or another membership takes over. */
  get upgrade(): UpgradeNotice | null {
    return this.#upgrade
  }

  dismissUpgrade(): void {
    const { disk, log } = this.ports
    if (this.#upgrade === null) return
    this.#upgrade = null
    removeUpgradeNotice(disk).catch((error: unknown) => log.warn(`app: ${String(error)}`))
  }

  /** The membership to work with: waits while another one takes over. */
  async settled(): Promise<Membership> {
    while (this.#opening !== null || this.#switching !== null) {
      await (this.#opening ?? this.#switching)
    }
    return this.current
  }

  /** Resolves when the entries committed before this start are applied; null afterwards. */
  get opening(): Promise<void> | null {
    return this.#opening
  }

  /** Unblocks reads and writes. */
  begin(): void {
    this.#opening = null
    this.#opened.resolve()
  }

  get isSwitching(): boolean {
    return this.#switching !== null
  }

  /** Opens the stored membership as the current one. */
  async openFirst(identity: Identity): Promise<Outcome<Membership, RecoverError>> {
    const opened = await this.openOn(this.ports.disk, identity, { kind: 'found' })
    if (opened.ok) this.#member = opened.value
    return opened
  }

  /** Reads `parent` and `upgrade`. */
  async readNotices(): Promise<void> {
    this.#parent = await readCompletedParent(this.ports.disk)
    this.#upgrade = await readUpgradeNotice(this.ports.disk)
  }

  /** Abandons a join; the current membership stays. */
  async abandonJoin(): Promise<void> {
    const entering = this.entering
    this.entering = null
    await entering?.member.lifecycle.close()
    await forgetJoining(this.ports.disk)
  }

  /** The place for a membership beside the current one. */
  async emptyJoiningDisk(): Promise<Disk> {
    const { disk } = this.ports
    await this.abandonJoin()
    await disk.makeDir(joiningDir)
    await syncDirOrFail(disk, '') // or a power cut takes the directory, with all that is durable in it
    return diskUnder(disk, joiningDir)
  }

  /** Blocks reads and writes until `switching` settles. */
  switch<T>(switching: Promise<T>): Promise<T> {
    const done = switching.finally(() => {
      this.#switching = null
    })
    this.#switching = done.catch(() => undefined) // the caller gets the error
    return done
  }

  async close(): Promise<void> {
    this.isClosed = true
    await this.settled()
    await this.entering?.member.lifecycle.close()
    await this.current.lifecycle.close()
  }

  /**
   * Blocks writes to the old membership before the first `await`, so that no edit arrives after the notes were copied. Returns
   * where the old membership was moved to. `joining` null: it is a restored one, which cannot open before its attachments are in place.
   */
  async takeOver(
    joining: Membership | null,
    how: {
      readonly bring?: (before: Membership) => Promise<void>
      readonly archiveName: string
      readonly isErasing?: boolean
    },
  ): Promise<string> {
    const { disk, events } = this.ports
    const before = this.current
    before.self.isLeaving = true
    try {
      await this.ports.guests?.leave(before, how.isErasing === true)
      if (joining !== null && !how.isErasing) await handOverStores(before, joining)
      await how.bring?.(before)
      // Or the notes would stay behind in the old membership.
      if (joining?.proposer.isStopped)
        throw new TextError(message('joining.stopped', 'Syncing notes to the new group stopped.'))
    } catch (error) {
      if (joining !== this.entering?.member) await joining?.lifecycle.close() // a founding is given up
      throw error
    }
    const handed = before.documents.handover()
    const versionFloor = before.documents.versionFloor
    // A queued join may finish without a leader, and then has none to wait for.
    const awaitsLeader = joining === this.entering?.member && joining.self.leaderId !== null
    await before.lifecycle.close()
    await joining?.lifecycle.close()
    const backup = await takeOver(disk, how.archiveName, how.isErasing)
    if (how.isErasing || joining === null) this.ports.contents.resetCaches()
    const identity = await withRoom(disk, () => openIdentity(disk, this.ports.vault))
    assert(identity.ok && identity.value !== null, 'the new membership brought its identity')
    // The marks as lost have ended with the old identity.
    await this.ports.lost().load(identity.value.nodeId)
    const opened = await this.openOn(disk, identity.value, { kind: 'found' }, versionFloor)
    assert(opened.ok, 'what was just closed opens again')
    if (awaitsLeader) opened.value.arrivals.onSwitched()
    this.#member = opened.value
    this.entering = null
    this.#upgrade = null
    this.#parent = await readCompletedParent(disk)
    await opened.value.lifecycle.start()
    await Promise.all(handed.map(({ noteId }) => opened.value.texts.load(noteId)))
    this.#switching = null
    events.replaced(before, opened.value, how.isErasing === true)
    opened.value.documents.takeOver(handed)
    return backup
  }

  /** Opens a membership on `disk`. Only the current one's events reach the device. */
  async openOn(
    disk: Disk,
    identity: Identity,
    beginning: MemberOptions['beginning'],
    versionFloor = 0,
  ): Promise<Outcome<Membership, RecoverError>> {
    const { clock, random, log, listener, events } = this.ports
    const isCurrent = () => this.#member?.selfId === identity.nodeId
    const self = { ...identity, version: appVersion, isJoining: beginning.kind === 'join' }
    const channel = this.ports.channel(identity.credential)
    const memberListener = this.#listenerShare()
    const isProvisional = disk !== this.ports.disk
    const guests = isProvisional ? undefined : this.ports.guests
    const opened = await openMembership({
      ...this.ports,
      disk,
      version: appVersion,
      identity,
      addresses: () => listener.advertised,
      beginning,
      // The texts need the room first, and a join that is given up must leave no attachment behind.
      prefetched: beginning.kind === 'join' ? () => [] : undefined,
      isProvisional,
      guests,
      network: (wiring) =>
        new PeerNetwork({
          ...wiring,
          isShutOut: (id) => !isProvisional && this.ports.lost().isShutOut(id),
          self,
          listener: memberListener,
          channel,
          clock,
          atEndOfTurn: setImmediate,
          random,
          log,
        }),
      versionFloor,
      events: {
        notes: (ids) => isCurrent() && events.notes(ids),
        status: () => isCurrent() && events.status(),
        stepped: (steps, windows) => isCurrent() && events.stepped(steps, windows),
        applied: (...change) => isCurrent() && events.applied(...change),
        entry: (applied, index) => isCurrent() && events.entry(applied, index),
        snapshot: () => isCurrent() && events.snapshot(),
        arrivedDirectly: (from, notes) => isCurrent() && events.arrivedDirectly(from, notes),
        droppedChange: (change) => isCurrent() && events.droppedChange(change),
        linkChanged: (report) => isCurrent() && events.linkChanged(report),
        presence: () => isCurrent() && events.presence(),
        files: () => isCurrent() && events.files(),
        erasing: async () => !isCurrent() || events.erasing(),
        removed: ({ index, by }) =>
          isCurrent() && events.removed({ id: identity.nodeId, index, by }),
      },
    })
    if (opened.ok) await guests?.begin(opened.value)
    return opened
  }
}
