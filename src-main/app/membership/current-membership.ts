/**
 * Over 300 lines: joining, recovering and erasing each replace one membership with another. They share all steps, and the lock
 * that blocks reads and writes during the switch.
 */

import { assert } from '../../../src-shared/base/assert.ts'
import type { Clock } from '../../../src-shared/base/clock.ts'
import type { DeviceId } from '../../../src-shared/base/ids.ts'
import type { Offload } from '../../../src-shared/base/offload.ts'
import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import type { Random } from '../../../src-shared/base/random.ts'
import { causeOf, type Text, TextError, userError } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { JoiningProgress } from '../../../src-shared/ipc/contract.ts'
import type { Contents } from '../../attachments/storage/contents.ts'
import type { KeptRemoval } from '../../data-dir/device-settings.ts'
import { foundFrom } from '../../data-dir/founding.ts'
import {
  copyFiles,
  forgetJoining,
  type HostDisk,
  joiningDir,
  takeOver,
} from '../../data-dir/layout.ts'
import { type Parent, readParent, writeParent } from '../../data-dir/parent-file.ts'
import type { RecoverRefused } from '../../data-dir/recover.ts'
import type { Disk } from '../../disk/disk.ts'
import { diskUnder } from '../../disk/disk-under.ts'
import { isTransient, syncDirOrFail } from '../../disk/durable.ts'
import { HistoryFiles } from '../../history/storage/history-files.ts'
import type { Credential } from '../../identity/credential.ts'
import {
  createIdentity,
  type Identity,
  openIdentity,
  soloIdentity,
} from '../../identity/identity.ts'
import type { Invitation } from '../../identity/pairing.ts'
import type { Vault } from '../../identity/vault.ts'
import type { ChannelOf } from '../../net/channel.ts'
import type { PeerListener } from '../../net/listener.ts'
import { PeerNetwork } from '../../net/peer-network.ts'
import {
  type KeptInvitation,
  keepInvitation,
  readInvitation,
} from '../../pairing/invitation-file.ts'
import { notAnswered, takenBack } from '../../pairing/join-messages.ts'
import { arrival, arrivedAt } from '../../pairing/join-progress.ts'
import { isStillLast, lastStateOf } from '../../pairing/migration/last-state.ts'
import { bringAlong, bringPending } from '../../pairing/migration/migrate-notes.ts'
import { SharedListener } from '../../pairing/shared-listener.ts'
import type { Log } from '../../replica/ports.ts'
import {
  readUpgradeNotice,
  removeUpgradeNotice,
  type UpgradeNotice,
} from '../../upgrade/upgrade-notice.ts'
import { appVersion } from '../version.ts'
import { type Member, replayMs } from './membership.ts'
import type { MemberEvents, MemberOptions } from './membership-options.ts'
import { openMember } from './open-membership.ts'

export interface MembershipsPorts {
  readonly disk: HostDisk
  readonly contents: Contents
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly offload: Offload
  readonly listener: PeerListener
  readonly channel: ChannelOf
  readonly vault: Vault
  readonly notices: readonly string[]
  name(): string
  isPresenceOn(): boolean
  /** The ids under which this device was removed from a group. */
  removals(): readonly KeptRemoval[]
  readonly events: Omit<MemberEvents, 'removed'> & {
    removed(removal: KeptRemoval): void
    /** Another membership has taken over. */
    replaced(before: Member, now: Member): void
  }
}

export interface Joining {
  readonly invitation: Invitation
  /** Name of the device that adds this one. */
  readonly host: string
  /** The new key, with which this device was paired. */
  readonly credential: Credential
  /** `join` returns after this long without progress; the join continues in the background. */
  readonly idleMs: number
  progressed(progress: JoiningProgress): void
}

/** A membership that is being joined. */
export interface Entering {
  readonly member: Member
  /** Name of the device that adds this one. */
  readonly host: string
  /** Resolves when the new membership has taken over or was abandoned. The error is a message for the user. */
  readonly ended: Promise<Outcome<null, Text>>
}

/** Fallback interval for checking a join; normally an event ends the wait. */
const enteringLookMs = 60_000

/** The current membership, and the one that replaces it when this device joins another group. */
export class Memberships {
  readonly #ports: MembershipsPorts
  readonly #sharedListener: SharedListener
  #member: Member | null = null
  #entering: Entering | null = null
  #parent: Parent | null = null
  #upgrade: UpgradeNotice | null = null
  /** Blocks reads and writes until the log is read; null afterwards. */
  #opening: Promise<void> | null
  #hasOpened: () => void = () => undefined
  /** Blocks reads and writes while one membership replaces another. */
  #switching: Promise<unknown> | null = null
  #isClosed = false

  constructor(ports: MembershipsPorts) {
    this.#ports = ports
    this.#sharedListener = new SharedListener(ports.listener)
    this.#opening = new Promise((resolve) => {
      this.#hasOpened = resolve
    })
  }

  /** For read-only use: this membership may be about to be replaced. */
  get current(): Member {
    assert(this.#member !== null, 'a membership is open')
    return this.#member
  }

  /** The group that this one was recovered from; null: none. */
  get parent(): Parent | null {
    return this.#parent
  }

  /** Set from the conversion of the directory until the user dismisses it, or another membership takes over. */
  get upgrade(): UpgradeNotice | null {
    return this.#upgrade
  }

  dismissUpgrade(): void {
    const { disk, log } = this.#ports
    if (this.#upgrade === null) return
    this.#upgrade = null
    removeUpgradeNotice(disk).catch((error: unknown) => log.warn(`app: ${String(error)}`))
  }

  /** The membership to work with: waits while another one takes over. */
  async settled(): Promise<Member> {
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
    this.#hasOpened()
  }

  async open(identity: Identity): Promise<Outcome<null, RecoverRefused>> {
    const opened = await this.#open(this.#ports.disk, identity, { kind: 'found' })
    if (!opened.ok) return opened
    this.#member = opened.value
    this.#parent = await readParent(this.#ports.disk)
    this.#upgrade = await readUpgradeNotice(this.#ports.disk)
    await opened.value.start(this.#removalOf(identity.nodeId))
    await this.#resume().catch(async (error: unknown) => {
      await opened.value.close() // or it would write on after the directory is unlocked
      throw error
    })
    return ok(null)
  }

  /** The membership that is being joined; null: none is. */
  get entering(): Entering | null {
    return this.#entering
  }

  /**
   * For a device whose key is lost: opens the data with a substitute key and moves it to a new group of one. If the old group
   * has other voters, the old membership stays offline, because they would reject the key.
   */
  async openWithoutKey(identity: Identity): Promise<Outcome<null, RecoverRefused>> {
    const opened = await this.#open(this.#ports.disk, identity, { kind: 'found' })
    if (!opened.ok) return opened
    const before = opened.value
    this.#member = before
    const isSilent = !before.isAlone()
    await before.start(isSilent ? { index: 0, by: null } : null)
    // A sole voter elects itself and commits its whole log. The replay may show that it is no sole voter after all.
    const isWhole = () =>
      isSilent || !before.isAlone() || before.machine.index >= before.filesExtent.last
    if (!(await before.conditions.until(isWhole, replayMs))) {
      await before.close()
      return fail(
        userError(
          'disk',
          message('start.read-timeout', 'Reading the notes took too long. Try again.'),
        ),
      )
    }
    const recovered = await this.recover()
    if (recovered.ok) return ok(null)
    await this.current.close()
    return fail(userError('disk', recovered.error))
  }

  /**
   * The new membership catches up beside the old one, which is not touched until the group has committed a command from the new
   * one. The error is a message for the user. If the group does not answer, the join continues in the background (`entering`),
   * also after a restart.
   */
  async join({ idleMs, progressed, ...joining }: Joining): Promise<Outcome<null, Text>> {
    const { disk, clock } = this.#ports
    // A new join empties the directory from which the takeover is just moving its files.
    if (this.#switching !== null)
      return fail(
        message('joining.switching', 'This device is already switching to another group.'),
      )
    try {
      const { member, host, ended } = await this.#begin(joining)
      const look = () => arrivedAt(member)
      const isOver = await arrival({ clock, over: ended, idleMs, look, tell: progressed })
      return isOver ? ended : fail(notAnswered(host))
    } catch (error) {
      await forgetJoining(disk).catch(() => undefined) // the next start cleans up
      return fail(
        message('joining.failed', 'This device couldn’t join: {cause}.', { cause: causeOf(error) }),
      )
    }
  }

  async #begin({
    invitation,
    host,
    credential,
  }: Omit<Joining, 'idleMs' | 'progressed'>): Promise<Entering> {
    const { disk, name, vault, clock } = this.#ports
    const joiningDisk = await this.#emptyJoiningDisk()
    const { id: nodeId, clusterId, members, parent } = invitation
    const fields = { nodeId, clusterId, name: name(), credential }
    const identity = await createIdentity(joiningDisk, vault, fields)
    if (parent !== null) await writeParent(joiningDisk, { ...parent, at: clock.wall() })
    const kept = { host, members, isHeard: false }
    await keepInvitation(disk, kept)
    const opened = await this.#open(joiningDisk, identity, { kind: 'join', members })
    if (!opened.ok) throw new Error(opened.error.message)
    await opened.value.start()
    return this.#enter(opened.value, kept)
  }

  /** Resumes an interrupted join. If only the takeover was missing, waits for it. */
  async #resume(): Promise<void> {
    const { disk, vault, log } = this.#ports
    const kept = await readInvitation(disk)
    if (kept === null) return forgetJoining(disk)
    const joiningDisk = diskUnder(disk, joiningDir)
    const identity = await openIdentity(joiningDisk, vault).catch((cause: unknown) => {
      if (!isTransient(cause)) throw cause
      log.error(`app: the joining goes on at a later start: ${cause.message}`)
      return null
    })
    if (identity === null) {
      // Some notes may be in the new group already, and an edit to them here would stay behind.
      this.current.isLeaving = kept.isHeard
      return
    }
    const beginning = { kind: 'join', members: kept.members } as const
    const opened =
      identity.ok && identity.value !== null
        ? await this.#open(joiningDisk, identity.value, beginning)
        : null
    if (!opened?.ok) {
      log.error(`app: the joining cannot go on: ${opened?.error.message ?? 'it has no identity'}`)
      return forgetJoining(disk)
    }
    await opened.value.start()
    const { ended } = this.#enter(opened.value, kept)
    if (kept.isHeard) await ended
  }

  #enter(joining: Member, kept: KeptInvitation): Entering {
    const ended = this.#entered(joining, kept).catch((error: unknown) => {
      const why = error instanceof Error ? error.message : String(error)
      this.#ports.log.error(`app: joining: ${why}`)
      return fail(
        message(
          'joining.interrupted',
          'Joining was interrupted ({cause}). Restart Quire to continue.',
          { cause: why },
        ),
      )
    })
    this.#entering = { member: joining, host: kept.host, ended }
    return this.#entering
  }

  /** Waits, without a timeout, until the group has heard from the new member or has cancelled the addition. */
  async #entered(joining: Member, kept: KeptInvitation): Promise<Outcome<null, Text>> {
    const { host } = kept
    const isOver = () => kept.isHeard || joining.isHeard || isTakenBack(joining)
    const leftOff = fail(
      message('joining.abandoned', 'Joining the group of {host} was cancelled.', { host }),
    )
    while (!(await joining.conditions.until(isOver, enteringLookMs))) {
      if (joining.isClosed) return leftOff
    }
    if (this.#entering?.member !== joining || this.#switching !== null) return leftOff
    if (isTakenBack(joining)) return this.#stay(joining, host)
    return this.#switch(this.#moveIn(joining, kept))
  }

  /** The group does not have this device any more, so the current membership goes on. */
  async #stay({ selfId, identity }: Member, host: string): Promise<Outcome<null, Text>> {
    this.#ports.log.warn(`app: ${selfId} is no member of ${identity.clusterId} any more`)
    await this.abandonJoin()
    this.current.isLeaving = false
    return fail(takenBack(host))
  }

  async #moveIn(joining: Member, kept: KeptInvitation): Promise<Outcome<null, Text>> {
    const { disk, log } = this.#ports
    await keepInvitation(disk, { ...kept, isHeard: true })
    if (this.#isClosed)
      return fail(
        message('joining.closing', 'Quire is closing. Joining will continue at the next start.'),
      )
    log.info(`app: ${joining.selfId} is a member of ${joining.identity.clusterId}`)
    // Even if this device had no notes when it paired: the user may have written one since.
    const parent = await readParent(diskUnder(disk, joiningDir))
    const bring = (before: Member) =>
      bringAlong(before, joining, { from: this.#parent, to: parent })
    try {
      await this.#takeOver(joining, { bring, aside: this.current.selfId })
    } catch (error) {
      if (isTakenBack(joining) && !this.current.isClosed) return this.#stay(joining, kept.host)
      throw error
    }
    return ok(null)
  }

  /** Abandons a join; the current membership stays. */
  async abandonJoin(): Promise<void> {
    const entering = this.#entering
    this.#entering = null
    await entering?.member.close()
    await forgetJoining(this.#ports.disk)
  }

  /**
   * Founds a new group of one with all of this device's data, pending edits included. The old membership is moved aside
   * unchanged, as a backup. Returns the backup's path within the data directory.
   */
  async recover(): Promise<Outcome<{ readonly backup: string }, Text>> {
    const { clock, random, listener, name } = this.#ports
    const before = this.current
    before.isLeaving = true
    const aside = `before-recovery-${before.selfId}`
    const recovering = async (): Promise<string> => {
      await before.documents.flush()
      const at = clock.wall()
      const from = await lastStateOf(before, true)
      if (!from.isWhole) throw new TextError(olderThanLog)
      const founding = await this.#beside(soloIdentity(random, name()), async (disk, identity) => {
        const { addresses } = listener
        await foundFrom(disk, { clock, random }, { from, identity, name: name(), addresses, at })
        await before.history.flush()
        await copyFiles(this.#ports.disk, 'history', `${joiningDir}/history`)
        const histories = new HistoryFiles(disk, 'history', this.#ports.offload)
        await from.tail.appendTo(histories)
        await histories.sync()
      })
      const bring = async (): Promise<void> => {
        await bringPending(from, founding)
        // An entry committed meanwhile would be missing from both the copy and the pending commands.
        if (!isStillLast(from, before)) throw new TextError(stillMoving)
      }
      return this.#takeOver(founding, { bring, aside })
    }
    try {
      return ok({ backup: await this.#switch(recovering()) })
    } catch (error) {
      return fail(await this.#goOnWith(before, error))
    }
  }

  /** Deletes the data of this membership and of all earlier ones, and founds an empty group of one. */
  async erase(): Promise<Outcome<null, Text>> {
    const { random, name } = this.#ports
    const before = this.current
    before.isLeaving = true
    const erasing = async (): Promise<void> => {
      const founding = await this.#beside(soloIdentity(random, name()), async () => undefined)
      const aside = before.selfId
      await this.#takeOver(founding, { bring: async () => undefined, aside, isErasing: true })
    }
    try {
      await this.#switch(erasing())
    } catch (error) {
      return fail(await this.#goOnWith(before, error))
    }
    return ok(null)
  }

  /** Founds a group of one beside the current membership; `prepare` writes its initial files. */
  async #beside(
    solo: Omit<Identity, 'bootCounter'>,
    prepare: (disk: Disk, identity: Identity) => Promise<void>,
  ): Promise<Member> {
    const joiningDisk = await this.#emptyJoiningDisk()
    const identity = await createIdentity(joiningDisk, this.#ports.vault, solo)
    await prepare(joiningDisk, identity)
    const opened = await this.#open(joiningDisk, identity, { kind: 'found' })
    if (!opened.ok) throw new Error(opened.error.message)
    await opened.value.start()
    return opened.value
  }

  /** The place for a membership beside the current one. */
  async #emptyJoiningDisk(): Promise<Disk> {
    const { disk } = this.#ports
    await this.abandonJoin()
    await disk.makeDir(joiningDir)
    await syncDirOrFail(disk, '') // or a power cut takes the directory, with all that is durable in it
    return diskUnder(disk, joiningDir)
  }

  /** Blocks reads and writes until `switching` settles. */
  #switch<T>(switching: Promise<T>): Promise<T> {
    const done = switching.finally(() => {
      this.#switching = null
    })
    this.#switching = done.catch(() => undefined) // the caller gets the error
    return done
  }

  /**
   * After a failed switch: returns to the old membership. If that is closed already, the next start finishes or undoes the
   * switch.
   */
  async #goOnWith(before: Member, error: unknown): Promise<Message> {
    const why = error instanceof Error ? error.message : String(error)
    this.#ports.log.error(`app: ${why}`)
    if (before.isClosed) {
      return message(
        'recover.interrupted',
        'This was interrupted ({cause}). Restart Quire to finish it.',
        { cause: why },
      )
    }
    before.isLeaving = false
    await forgetJoining(this.#ports.disk).catch(() => undefined) // the next start cleans up
    return message('recover.failed', '{cause} Nothing was changed.', { cause: causeOf(error) })
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await this.settled()
    await this.#entering?.member.close()
    await this.current.close()
  }

  /**
   * Blocks writes to the old membership before the first `await`, so that no edit arrives after the notes were copied. Returns
   * where the old membership was moved to.
   */
  async #takeOver(
    joining: Member,
    how: {
      readonly bring: (before: Member) => Promise<void>
      readonly aside: string
      readonly isErasing?: boolean
    },
  ): Promise<string> {
    const { disk, events } = this.#ports
    const before = this.current
    before.isLeaving = true
    try {
      await how.bring(before)
      // Or the notes would stay behind in the old membership.
      if (joining.courier.isStopped)
        throw new TextError(message('joining.stopped', 'The new group stopped accepting notes.'))
    } catch (error) {
      if (joining !== this.#entering?.member) await joining.close() // a founding is given up
      throw error
    }
    const handed = before.documents.handover()
    const versionFloor = before.documents.versionFloor
    await before.close()
    await joining.close()
    const backup = await takeOver(disk, how.aside, how.isErasing)
    if (how.isErasing) this.#ports.contents.erased()
    const identity = await openIdentity(disk, this.#ports.vault)
    assert(identity.ok && identity.value !== null, 'the new membership brought its identity')
    const opened = await this.#open(disk, identity.value, { kind: 'found' }, versionFloor)
    assert(opened.ok, 'what was just closed opens again')
    this.#member = opened.value
    this.#entering = null
    this.#upgrade = null
    this.#parent = await readParent(disk)
    await opened.value.start()
    this.#switching = null
    events.replaced(before, opened.value)
    opened.value.documents.takeOver(handed)
    return backup
  }

  #open(
    disk: Disk,
    identity: Identity,
    beginning: MemberOptions['beginning'],
    versionFloor = 0,
  ): Promise<Outcome<Member, RecoverRefused>> {
    const { clock, random, log, offload, listener, events, contents } = this.#ports
    const isCurrent = () => this.#member?.selfId === identity.nodeId
    const self = { ...identity, version: appVersion, isJoining: beginning.kind === 'join' }
    const channel = this.#ports.channel(identity.credential)
    const ownListener = this.#sharedListener.forMember()
    return openMember({
      disk,
      contents,
      clock,
      random,
      log,
      offload,
      version: appVersion,
      identity,
      addresses: () => listener.addresses,
      beginning,
      isBeside: disk !== this.#ports.disk,
      network: (wiring) =>
        new PeerNetwork({ ...wiring, self, listener: ownListener, channel, clock, random, log }),
      isPresenceOn: () => this.#ports.isPresenceOn(),
      versionFloor,
      notices: this.#ports.notices,
      events: {
        notes: (ids) => isCurrent() && events.notes(ids),
        status: () => isCurrent() && events.status(),
        stepped: (steps, windows) => isCurrent() && events.stepped(steps, windows),
        applied: (id, rev) => isCurrent() && events.applied(id, rev),
        presence: () => isCurrent() && events.presence(),
        files: () => isCurrent() && events.files(),
        removed: ({ index, by }) =>
          isCurrent() && events.removed({ id: identity.nodeId, index, by }),
      },
    })
  }

  #removalOf(id: DeviceId): KeptRemoval | null {
    return this.#ports.removals().find((removal) => removal.id === id) ?? null
  }
}

function isTakenBack(joining: Member): boolean {
  return joining.isRemoved || joining.isDisowned
}

const stillMoving = message(
  'recover.device-returned',
  'Another device just came online. Check your devices before you recover.',
)
const olderThanLog = message(
  'recover.update-first',
  'Some data on this device was written by a newer version of Quire. Update Quire on this device, then recover.',
)
