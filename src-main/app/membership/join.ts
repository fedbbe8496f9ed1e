/** Joining another group: a new membership catches up beside the current one, and then replaces it [E7]. */

import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { causeOf, type Text, TextError, userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { writeHostAddress } from '../../core/cluster/discovery/lasting-addresses.ts'
import { forgetJoining, joiningDir } from '../../core/data-dir/layout.ts'
import { ancestorsOf, readParent, writeParent } from '../../core/data-dir/parent-file.ts'
import type { RecoverError } from '../../core/data-dir/recover-errors.ts'
import { bringNotes } from '../../features/pairing/bringing/bring-notes.ts'
import {
  isQueued,
  readInvitation,
  type StoredInvitation,
  saveInvitation,
} from '../../features/pairing/invitation-file.ts'
import { noResponseMessage, noRoom, revokedMessage } from '../../features/pairing/join-messages.ts'
import { joinProgressOf, reportJoinProgress } from '../../features/pairing/join-progress.ts'
import { bytesNeeded, isDiskFull, JoinRoom } from '../../features/pairing/join-room.ts'
import type { JoinRequest } from '../../features/pairing/pairing-member.ts'
import { hasSpoken } from '../../logic/replicated/members/table.ts'
import { updateFirst } from '../../network/identity/error-messages.ts'
import {
  createIdentity,
  type Identity,
  openIdentity,
  replaceIdentity,
} from '../../network/identity/identity.ts'
import { type Invitation, joiningMs } from '../../network/identity/pairing.ts'
import { DiskFailed } from '../../storage/disk/disk.ts'
import { diskUnder } from '../../storage/disk/disk-under.ts'
import { isTransient } from '../../storage/disk/durable.ts'
import { withRoom } from '../../storage/wal/reserve.ts'
import type { CurrentMembership, EnteringMembership } from './current-membership.ts'
import type { Membership } from './membership.ts'

/** Fallback interval for checking a join; normally an event ends the wait. */
const joinPollMs = 60_000
/** How long a queued joiner waits for its leader's confirmation that it has caught up, and then until it asks again. */
const levelTicks = 20
const levelPollMs = 250
/** A failure within this time surely reaches the host as the reply to its invitation. */
const replyMs = joiningMs / 2
const withdrawalMs = 5_000
const notOpenedForRoom: RecoverError = userError('disk', noRoom)

/** One run of a join. */
interface Join {
  readonly memberships: CurrentMembership
  readonly joining: Membership
  readonly stored: StoredInvitation
  readonly room: JoinRoom
  /** Until when the host waits for the reply to its invitation; null: it does not. */
  readonly replyBy: number | null
}

/**
 * The new membership catches up beside the old one, which is not touched until the group has committed a command from the new
 * one. The error is a message for the user. If the group does not answer, the join continues in the background (`entering`),
 * also after a restart. So does a queued one from the start.
 */
export async function joinGroup(
  memberships: CurrentMembership,
  { idleMs, onProgress: emit, ...joining }: JoinRequest,
): Promise<Outcome<null, Text>> {
  const { disk, clock } = memberships.ports
  // A new join empties the directory from which the takeover is just moving its files.
  if (memberships.isSwitching || memberships.isRestoring)
    return fail(message('joining.switching', 'This device is already switching to another group.'))
  try {
    const { member, host, ended } = await begin(memberships, joining)
    if (joining.invitation.queueToken !== undefined) return ok(null)
    const progress = () => joinProgressOf(member)
    const isOver = await reportJoinProgress({ clock, over: ended, idleMs, progress, emit })
    return isOver ? ended : fail(noResponseMessage(host))
  } catch (error) {
    await forgetJoining(disk).catch(() => undefined) // the next start cleans up
    return fail(isDiskFull(error) ? noRoom : failedMessage(error))
  }
}

async function begin(
  memberships: CurrentMembership,
  { invitation, host, dialed, credential }: Omit<JoinRequest, 'idleMs' | 'onProgress'>,
): Promise<EnteringMembership> {
  const { disk, name, vault, clock } = memberships.ports
  const replyBy = clock.now() + replyMs
  const joiningDisk = await memberships.emptyJoiningDisk()
  const { id: nodeId, clusterId, members, queueToken } = invitation
  const fields = { nodeId, clusterId, name: name(), credential }
  const identity = await createIdentity(joiningDisk, vault, fields)
  await writeParent(joiningDisk, invitation.ancestors ?? [], clock.wall())
  if (dialed !== null) await writeHostAddress(joiningDisk, dialed.hostId, dialed.address)
  const stored = { host, members, isCommitted: false }
  await saveInvitation(disk, stored)
  const entered = await enter(
    memberships,
    identity,
    stored,
    queueToken === undefined ? replyBy : null,
  )
  if (entered.ok) return entered.value
  const { message: cause } = entered.error
  throw entered.error === notOpenedForRoom
    ? new DiskFailed('full', joiningDir, cause)
    : new Error(cause)
}

/**
 * Points a queued join at the group that its host has recovered [E37]. The id and the key stay. The identity is written last, so after
 * a crash the join still names the lost group, and gets the invitation again. Does nothing once that group's log has begun to arrive.
 */
export async function redirectJoin(
  memberships: CurrentMembership,
  invitation: Invitation,
  hostPin: string,
): Promise<void> {
  const { entering, isSwitching, isClosed } = memberships
  if (entering === null || isSwitching || isClosed) return
  const { member: before, host } = entering
  if (before.files.storage.lastIndex() > 0) return
  const { disk, vault, clock } = memberships.ports
  const { members, clusterId } = invitation
  const joiningDisk = diskUnder(disk, joiningDir)
  const hostIds = members.filter(({ pin }) => pin === hostPin)
  const hostId = hostIds.find(({ removedAt }) => removedAt === null)?.id
  const [typed] = hostIds.flatMap(({ id }) => before.files.hints.lasting.entryOf(id).typed ?? [])
  const redirect = async (): Promise<void> => {
    await before.lifecycle.close()
    await writeParent(joiningDisk, invitation.ancestors ?? [], clock.wall())
    if (hostId && typed) await writeHostAddress(joiningDisk, hostId, typed)
    const stored = { host, members, isCommitted: false }
    await saveInvitation(disk, stored)
    const identity = { ...before.identity, clusterId, bootCounter: before.identity.bootCounter + 1 }
    await replaceIdentity(joiningDisk, vault, identity)
    const entered = await enter(memberships, identity, stored, null)
    if (!entered.ok) throw new Error(entered.error.message)
  }
  await memberships.switch(redirect()).catch(async (error: unknown) => {
    await memberships.abandonJoin()
    throw error
  })
}

/** Resumes an interrupted join. If only the takeover was missing, waits for it. Fails if a later release began it. */
export async function resumeJoin(
  memberships: CurrentMembership,
): Promise<Outcome<null, RecoverError>> {
  const { disk, vault, log } = memberships.ports
  const giveUp = () => forgetJoining(disk).then(() => ok(null))
  const stored = await readInvitation(disk)
  if (stored === null) return giveUp()
  const joiningDisk = diskUnder(disk, joiningDir)
  const identity = await withRoom(disk, () => openIdentity(joiningDisk, vault)).catch(
    (cause: unknown) => {
      if (!isTransient(cause)) throw cause
      log.error(`app: joining will resume at a later start: ${cause.message}`)
      return null
    },
  )
  if (identity === null) {
    // Some notes may be in the new group already, and an edit to them here would stay behind.
    memberships.current.self.isLeaving = stored.isCommitted
    return ok(null)
  }
  const entered =
    identity.ok && identity.value !== null
      ? await enter(memberships, identity.value, stored, null)
      : null
  if (entered?.ok === false && entered.error.kind === 'newer') return entered
  if (!entered?.ok) {
    log.error(`app: cannot resume joining: ${entered?.error.message ?? 'it has no identity'}`)
    return giveUp()
  }
  if (stored.isCommitted) await entered.value.ended
  return ok(null)
}

/** Opens and starts the new membership beside the current one. */
async function enter(
  memberships: CurrentMembership,
  identity: Identity,
  stored: StoredInvitation,
  replyBy: number | null,
): Promise<Outcome<EnteringMembership, RecoverError>> {
  const { disk, log, measureSpace } = memberships.ports
  const { members, host } = stored
  const room = new JoinRoom(diskUnder(disk, joiningDir), measureSpace)
  const opened = await memberships.openOn(room.disk, identity, { kind: 'join', members })
  if (!opened.ok) return room.isExhausted ? fail(notOpenedForRoom) : opened
  const joining = opened.value
  joining.self.mayAnnounce = stored.isCommitted
  void room.exhausted.then(() => joining.conditions.check())
  await joining.lifecycle.start()
  const entry = awaitEntry({ memberships, joining, stored, room, replyBy })
  const ended = entry.catch((error: unknown) => {
    const reason = error instanceof Error ? error.message : String(error)
    log.error(`app: joining: ${reason}`)
    return fail(
      message(
        'joining.interrupted',
        'Joining was interrupted ({cause}). Restart Quire to continue.',
        { cause: reason },
      ),
    )
  })
  memberships.entering = { member: joining, host, ended }
  return ok(memberships.entering)
}

/** Waits, without a timeout, until the group has heard from the new member, has canceled the addition, or does not fit. */
async function awaitEntry(join: Join): Promise<Outcome<null, Text>> {
  const { memberships, joining, stored, room } = join
  const { host } = stored
  const { machine, selfId } = joining
  await waitUntil(join, () => stored.isCommitted || machine.state.members.has(selfId))
  if (!stored.isCommitted) {
    if (isQueued(stored.members, selfId)) {
      await waitUntil(join, () => isCommitted(joining))
      await catchUp(join)
    }
    if (!isStopped(join))
      await room.require(bytesNeeded(machine.state.notes, memberships.current.machine.state.notes))
    joining.self.mayAnnounce = !room.isExhausted
    await waitUntil(join, () => isCommitted(joining))
  }
  if (joining.self.isClosed || memberships.entering?.member !== joining || memberships.isSwitching)
    return fail(message('joining.abandoned', 'Joining {host} was canceled.', { host }))
  if (room.isExhausted) return withdraw(join)
  if (isRevoked(joining)) return stay(join, revokedMessage(host))
  if (hasOldHost(join)) return stay(join, updateFirst(host))
  return memberships.switch(moveIn(join))
}

function isStopped(join: Join): boolean {
  const { joining, room } = join
  return joining.self.isClosed || isRevoked(joining) || room.isExhausted || hasOldHost(join)
}

/**
 * A host that has typed the code shows its release only in its hello [N19]. It removes this device again when it gets the reply to its
 * invitation, or hears that a queued addition is canceled.
 */
function hasOldHost({ joining, stored }: Join): boolean {
  if (stored.isCommitted || isCommitted(joining)) return false
  return stored.members.some(
    ({ id, name }) => name === stored.host && joining.roster.needsUpdate(id),
  )
}

async function waitUntil(join: Join, isMet: () => boolean): Promise<void> {
  const isOver = () => isMet() || isStopped(join)
  do await join.joining.conditions.until(isOver, joinPollMs)
  while (!isOver())
}

/** The entry that spoke for a queued joiner may be weeks old. Its notes are to be compared with what the group has today. */
async function catchUp(join: Join): Promise<void> {
  const { self, replica, logFetcher, conditions } = join.joining
  while (!isStopped(join)) {
    const isLevel =
      self.leaderId === null ? logFetcher.isLevel : (await replica.read(levelTicks)).ok
    if (isLevel) return
    await conditions.until(() => false, levelPollMs)
  }
}

/** The join does not fit on the disk [E36]. The group learns that from the reply to the invitation, or by this device's own removal. */
async function withdraw(join: Join): Promise<Outcome<null, Text>> {
  const { memberships, joining, replyBy } = join
  const { self, selfId: id, conditions, peers } = joining
  const isReplyRead = replyBy !== null && memberships.ports.clock.now() < replyBy
  if (!isReplyRead) {
    await conditions.until(() => self.leaderId !== null, withdrawalMs)
    // Not through `group`, which waits for a log that cannot be stored.
    if (self.leaderId !== null)
      await peers.request(self.leaderId, 'group/remove', { id, successor: null }, withdrawalMs)
  }
  return stay(join, noRoom)
}

/** The join is given up, so the current membership goes on. */
async function stay({ memberships, joining }: Join, reason: Text): Promise<Outcome<null, Text>> {
  memberships.ports.log.warn(`app: ${joining.selfId} does not join ${joining.identity.clusterId}`)
  if (memberships.entering?.member === joining) {
    await memberships.abandonJoin()
    memberships.current.self.isLeaving = false
  }
  return fail(reason)
}

async function moveIn(join: Join): Promise<Outcome<null, Text>> {
  const { memberships, joining, stored, room } = join
  const { disk, log } = memberships.ports
  try {
    await saveInvitation(disk, { ...stored, isCommitted: true })
    if (memberships.isClosed)
      return fail(
        message('joining.closing', 'Quire is closing. Joining will continue at the next start.'),
      )
    log.info(`app: ${joining.selfId} is a member of ${joining.identity.clusterId}`)
    const bring = (before: Membership) => bringInto(join, before)
    await memberships.takeOver(joining, { bring, archiveName: memberships.current.selfId })
    return ok(null)
  } catch (error) {
    if (joining.self.isClosed || memberships.current.self.isClosed) throw error
    if (room.isExhausted || isDiskFull(error)) return withdraw(join)
    if (isRevoked(joining)) return stay(join, revokedMessage(stored.host))
    // The host removes a joiner that reports a failure, so a later start must not finish the join.
    if (join.replyBy !== null) return stay(join, failedMessage(error))
    throw error
  }
}

/** Even if this device had no notes when it paired: the user may have written one since. */
async function bringInto({ memberships, joining, room }: Join, before: Membership): Promise<void> {
  const { events } = memberships.ports
  const parent = await readParent(room.disk)
  const ancestors = { from: ancestorsOf(memberships.parent), to: ancestorsOf(parent) }
  joining.unmet.recordFormerId(before.selfId)
  await before.overwritten.bringAll()
  // Bringing the notes would wait for room without end.
  const report = await Promise.race([bringNotes(before, joining, ancestors), room.exhausted])
  if (report === undefined || room.isExhausted) throw new TextError(noRoom)
  if (report.numbered.length > 0) events.numbered(report.numbered)
  if (report.revived.length > 0) events.revived(report.revived)
}

function failedMessage(error: unknown): Text {
  return message('joining.failed', 'This device couldn’t join: {cause}.', { cause: causeOf(error) })
}

/** The group has committed a command from the new member, and counts on it from then on. */
function isCommitted({ machine, selfId }: Membership): boolean {
  return hasSpoken(machine.state.members.get(selfId))
}

function isRevoked(joining: Membership): boolean {
  return joining.self.isRemoved || joining.self.isFenced
}
