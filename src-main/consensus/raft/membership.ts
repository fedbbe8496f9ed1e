import { assert } from '../../../src-shared/basics/assert.ts'
import { becomeFollower, freshProgress, inflightsLimit } from './become.ts'
import { type Changed, changeSimply, enterJoint, leaveJoint } from './confchange/changer.ts'
import { describeConfChangeError } from './confchange/errors.ts'
import { confStateOf, isSameConfState, restore } from './confchange/restore.ts'
import { transitionOf } from './confchange/transition.ts'
import type { ChangeBasis } from './confchange/working-configuration.ts'
import { type ConfChangeV2, type ConfState, nobody } from './entry.ts'
import { isVoter } from './quorum/joint.ts'
import { hex, isLearner, isMember, type Raft } from './raft.ts'
import { afterCommit, releaseReads } from './reads.ts'
import { broadcastAppends, commitByQuorum, maybeSendAppend } from './replicate.ts'
import type { Leader } from './role.ts'
import type { Configuration, Membership } from './tracker/configuration.ts'
import { describeConfiguration } from './tracker/describe.ts'

/**
 * A configuration change takes effect when it is applied (in thesis §4.1, when it is appended; see README.md). An invalid change
 * stops the member, because all members must apply committed entries identically.
 */
export function applyConfChange(raft: Raft, change: ConfChangeV2): ConfState {
  return switchTo(raft, changeMembership(raft, change, raft.configuration))
}

/** For a change that the last snapshot includes: returns the configuration at its index, and keeps the active one. */
export function applyReplacedConfChange(raft: Raft, change: ConfChangeV2): ConfState {
  const { index, replaced } = raft.restored
  const { configuration } = changeMembership(raft, change, replaced)
  raft.restored = { index, replaced: configuration }
  return confStateOf(configuration)
}

function changeMembership(
  raft: Raft,
  change: ConfChangeV2,
  configuration: Configuration,
): Membership {
  const changed = changeOf(raft, change, configuration)
  if (!changed.ok) {
    assert(false, `a committed change can be applied: ${describeConfChangeError(changed.error)}`)
  }
  return changed.value
}

/** Activates the configuration from a snapshot or from storage. */
export function restoreConfState(raft: Raft, confState: ConfState): void {
  const basis = { lastIndex: raft.log.lastIndex(), limit: inflightsLimit(raft) }
  const restored = restore(basis, confState)
  if (!restored.ok) {
    assert(
      false,
      `a recorded configuration can be restored: ${describeConfChangeError(restored.error)}`,
    )
  }
  const now = switchTo(raft, restored.value)
  assert(isSameConfState(confState, now), 'a restored configuration is the recorded one')
}

/** Computes the result of a change without activating it. */
export function changeOf(
  raft: Raft,
  change: ConfChangeV2,
  configuration: Configuration = raft.configuration,
): Changed {
  const { role } = raft
  const progress =
    role.kind === 'leader' ? role.tracker.progress : freshProgress(raft, configuration)
  const basis: ChangeBasis = {
    membership: { configuration, progress },
    lastIndex: raft.log.lastIndex(),
    limit: inflightsLimit(raft),
  }
  const transition = transitionOf(change)
  switch (transition.kind) {
    case 'simple':
      return changeSimply(basis, change.changes)
    case 'enter-joint':
      return enterJoint(basis, transition.autoLeave, change.changes)
    case 'leave-joint':
      return leaveJoint(basis)
  }
}

function switchTo(raft: Raft, membership: Membership): ConfState {
  raft.configuration = membership.configuration
  const { role } = raft
  if (role.kind === 'leader') role.tracker.switchTo(membership)
  const described = describeConfiguration(raft.configuration)
  raft.logger.info(`${hex(raft.id)} switched to configuration ${described}`)
  const confState = confStateOf(raft.configuration)
  if (role.kind === 'leader') adoptAsLeader(raft, role)
  return confState
}

function adoptAsLeader(raft: Raft, leader: Leader): void {
  if (!isMember(raft, raft.id) || isLearner(raft)) {
    // Without the option it keeps leading, outside the quorum, until it learns of another leader (thesis §4.2.2).
    if (raft.settings.stepDownOnRemoval) becomeFollower(raft, raft.term, nobody)
    return
  }
  if (commitByQuorum(raft, leader)) {
    // The new quorum may hold more entries than the old one.
    afterCommit(raft, leader)
    broadcastAppends(raft, leader)
  } else {
    // New members need not wait for the next heartbeat.
    for (const [id, progress] of leader.tracker.progress) {
      if (id !== raft.id) maybeSendAppend(raft, id, progress, 'only entries')
    }
  }
  // The new quorum may also have confirmed pending reads already.
  releaseReads(raft, leader)
  if (!isVoter(raft.configuration.voters, leader.transferee)) leader.transferee = nobody
}
