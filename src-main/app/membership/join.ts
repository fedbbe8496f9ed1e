/** Joining another group: a new membership catches up beside the current one, and then replaces it [E7]. */

import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { causeOf, type Text } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { writeHostAddress } from '../../core/cluster/discovery/lasting-addresses.ts'
import { forgetJoining, joiningDir } from '../../core/data-dir/layout.ts'
import { ancestorsOf, readParent, writeParent } from '../../core/data-dir/parent-file.ts'
import type { RecoverError } from '../../core/data-dir/recover.ts'
import {
  isQueued,
  readInvitation,
  type StoredInvitation,
  saveInvitation,
} from '../../features/pairing/invitation-file.ts'
import { noResponseMessage, revokedMessage } from '../../features/pairing/join-messages.ts'
import { joinProgressOf, reportJoinProgress } from '../../features/pairing/join-progress.ts'
import { migrateNotes } from '../../features/pairing/migration/migrate-notes.ts'
import type { JoinRequest } from '../../features/pairing/pairing-member.ts'
import { hasSpoken } from '../../logic/replicated/members/table.ts'
import { createIdentity, openIdentity } from '../../network/identity/identity.ts'
import { diskUnder } from '../../storage/disk/disk-under.ts'
import { isTransient } from '../../storage/disk/durable.ts'
import type { CurrentMembership, EnteringMembership } from './current-membership.ts'
import type { Membership } from './membership.ts'

/** Fallback interval for checking a join; normally an event ends the wait. */
const joinPollMs = 60_000
/** How long a queued joiner waits for its leader's confirmation that it has caught up, and then until it asks again. */
const levelTicks = 20
const levelPollMs = 250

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
  if (memberships.isSwitching)
    return fail(message('joining.switching', 'This device is already switching to another group.'))
  try {
    const { member, host, ended } = await begin(memberships, joining)
    if (joining.invitation.queueToken !== undefined) return ok(null)
    const progress = () => joinProgressOf(member)
    const isOver = await reportJoinProgress({ clock, over: ended, idleMs, progress, emit })
    return isOver ? ended : fail(noResponseMessage(host))
  } catch (error) {
    await forgetJoining(disk).catch(() => undefined) // the next start cleans up
    return fail(
      message('joining.failed', 'This device couldn’t join: {cause}.', { cause: causeOf(error) }),
    )
  }
}

async function begin(
  memberships: CurrentMembership,
  { invitation, host, dialed, credential }: Omit<JoinRequest, 'idleMs' | 'onProgress'>,
): Promise<EnteringMembership> {
  const { disk, name, vault, clock } = memberships.ports
  const joiningDisk = await memberships.emptyJoiningDisk()
  const { id: nodeId, clusterId, members, parent, ancestors } = invitation
  const fields = { nodeId, clusterId, name: name(), credential }
  const identity = await createIdentity(joiningDisk, vault, fields)
  await writeParent(joiningDisk, ancestors ?? (parent === null ? [] : [parent]), clock.wall())
  if (dialed !== null) await writeHostAddress(joiningDisk, dialed.hostId, dialed.address)
  const stored = { host, members, isCommitted: false }
  await saveInvitation(disk, stored)
  const opened = await memberships.openOn(joiningDisk, identity, { kind: 'join', members })
  if (!opened.ok) throw new Error(opened.error.message)
  await opened.value.lifecycle.start()
  return enter(memberships, opened.value, stored)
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
  const identity = await openIdentity(joiningDisk, vault).catch((cause: unknown) => {
    if (!isTransient(cause)) throw cause
    log.error(`app: joining will resume at a later start: ${cause.message}`)
    return null
  })
  if (identity === null) {
    // Some notes may be in the new group already, and an edit to them here would stay behind.
    memberships.current.self.isLeaving = stored.isCommitted
    return ok(null)
  }
  const beginning = { kind: 'join', members: stored.members } as const
  const opened =
    identity.ok && identity.value !== null
      ? await memberships.openOn(joiningDisk, identity.value, beginning)
      : null
  if (opened?.ok === false && opened.error.kind === 'newer') return opened
  if (!opened?.ok) {
    log.error(`app: cannot resume joining: ${opened?.error.message ?? 'it has no identity'}`)
    return giveUp()
  }
  await opened.value.lifecycle.start()
  const { ended } = enter(memberships, opened.value, stored)
  if (stored.isCommitted) await ended
  return ok(null)
}

function enter(
  memberships: CurrentMembership,
  joining: Membership,
  stored: StoredInvitation,
): EnteringMembership {
  const ended = awaitEntry(memberships, joining, stored).catch((error: unknown) => {
    const reason = error instanceof Error ? error.message : String(error)
    memberships.ports.log.error(`app: joining: ${reason}`)
    return fail(
      message(
        'joining.interrupted',
        'Joining was interrupted ({cause}). Restart Quire to continue.',
        { cause: reason },
      ),
    )
  })
  memberships.entering = { member: joining, host: stored.host, ended }
  return memberships.entering
}

/** Waits, without a timeout, until the group has heard from the new member or has canceled the addition. */
async function awaitEntry(
  memberships: CurrentMembership,
  joining: Membership,
  stored: StoredInvitation,
): Promise<Outcome<null, Text>> {
  const { host } = stored
  const isOver = () => stored.isCommitted || isCommitted(joining) || isRevoked(joining)
  const leftOff = fail(message('joining.abandoned', 'Joining {host} was canceled.', { host }))
  while (!(await joining.conditions.until(isOver, joinPollMs))) {
    if (joining.self.isClosed) return leftOff
  }
  if (!stored.isCommitted && isQueued(stored.members, joining.selfId)) await catchUp(joining)
  if (joining.self.isClosed) return leftOff
  if (memberships.entering?.member !== joining || memberships.isSwitching) return leftOff
  if (isRevoked(joining)) return stay(memberships, joining, host)
  return memberships.switch(moveIn(memberships, joining, stored))
}

/** The entry that spoke for a queued joiner may be weeks old. Its notes are to be compared with what the group has today. */
async function catchUp(joining: Membership): Promise<void> {
  const { self, replica, logFetcher, conditions } = joining
  while (!self.isClosed && !isRevoked(joining)) {
    const isLevel =
      self.leaderId === null ? logFetcher.isLevel : (await replica.read(levelTicks)).ok
    if (isLevel) return
    await conditions.until(() => false, levelPollMs)
  }
}

/** The group does not have this device any more, so the current membership goes on. */
async function stay(
  memberships: CurrentMembership,
  { selfId, identity }: Membership,
  host: string,
): Promise<Outcome<null, Text>> {
  memberships.ports.log.warn(`app: ${selfId} is no longer a member of ${identity.clusterId}`)
  await memberships.abandonJoin()
  memberships.current.self.isLeaving = false
  return fail(revokedMessage(host))
}

async function moveIn(
  memberships: CurrentMembership,
  joining: Membership,
  stored: StoredInvitation,
): Promise<Outcome<null, Text>> {
  const { disk, log } = memberships.ports
  await saveInvitation(disk, { ...stored, isCommitted: true })
  if (memberships.isClosed)
    return fail(
      message('joining.closing', 'Quire is closing. Joining will continue at the next start.'),
    )
  log.info(`app: ${joining.selfId} is a member of ${joining.identity.clusterId}`)
  // Even if this device had no notes when it paired: the user may have written one since.
  const parent = await readParent(diskUnder(disk, joiningDir))
  const migrate = async (before: Membership): Promise<void> => {
    const ancestors = { from: ancestorsOf(memberships.parent), to: ancestorsOf(parent) }
    const { numbered, revived } = await migrateNotes(before, joining, ancestors)
    if (numbered.length > 0) memberships.ports.events.numbered(numbered)
    if (revived.length > 0) memberships.ports.events.revived(revived)
  }
  try {
    await memberships.takeOver(joining, { migrate, archiveName: memberships.current.selfId })
  } catch (error) {
    if (isRevoked(joining) && !memberships.current.self.isClosed)
      return stay(memberships, joining, stored.host)
    throw error
  }
  return ok(null)
}

/** The group has committed a command from the new member, and counts on it from then on. */
function isCommitted({ machine, selfId }: Membership): boolean {
  return hasSpoken(machine.state.members.get(selfId))
}

function isRevoked(joining: Membership): boolean {
  return joining.self.isRemoved || joining.self.isFenced
}
