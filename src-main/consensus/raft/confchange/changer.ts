import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import type { ConfChangeSingle } from '../entry.ts'
import { isJoint, type Membership } from '../tracker/configuration.ts'
import type { ConfChangeError } from './errors.ts'
import { brokenClaim } from './invariants.ts'
import {
  applyChange,
  type ChangeBasis,
  finish,
  markLearner,
  type WorkingConfiguration,
  workingCopyOf,
} from './working-configuration.ts'

export type Changed = Outcome<Membership, ConfChangeError>

/**
 * Changes at most one voter, at once: any majority before and any after share a member (thesis
 * §4.1).
 */
export function changeSimply(basis: ChangeBasis, changes: readonly ConfChangeSingle[]): Changed {
  const claim = brokenClaim(basis.membership)
  if (claim !== null) return fail({ kind: 'inconsistent', claim })
  const { configuration } = basis.membership
  if (isJoint(configuration)) return fail({ kind: 'simple-while-joint' })
  const working = workingCopyOf(basis)
  for (const change of changes) applyChange(working, change)
  if (working.incoming.size === 0) return fail({ kind: 'no-voters-left' })
  if (working.incoming.symmetricDifference(new Set(configuration.voters.incoming)).size > 1) {
    return fail({ kind: 'several-voters' })
  }
  return checkMembership(finish(working, configuration.autoLeave))
}

/**
 * Any change, by way of a configuration in which the old majority and the new one must agree
 * (thesis §4.3).
 */
export function enterJoint(
  basis: ChangeBasis,
  autoLeave: boolean,
  changes: readonly ConfChangeSingle[],
): Changed {
  const claim = brokenClaim(basis.membership)
  if (claim !== null) return fail({ kind: 'inconsistent', claim })
  const { configuration } = basis.membership
  if (isJoint(configuration)) return fail({ kind: 'already-joint' })
  // With an empty outgoing half, the incoming half would decide alone.
  if (configuration.voters.incoming.length === 0) return fail({ kind: 'zero-voters-joint' })
  const working = workingCopyOf(basis)
  for (const id of working.incoming) working.outgoing.add(id)
  for (const change of changes) applyChange(working, change)
  if (working.incoming.size === 0) return fail({ kind: 'no-voters-left' })
  return checkMembership(finish(working, autoLeave))
}

/** Keeps the incoming half. Members that were only in the outgoing half are removed. */
export function leaveJoint(basis: ChangeBasis): Changed {
  const claim = brokenClaim(basis.membership)
  if (claim !== null) return fail({ kind: 'inconsistent', claim })
  if (!isJoint(basis.membership.configuration)) return fail({ kind: 'nothing-to-leave' })
  const working = workingCopyOf(basis)
  for (const id of working.learnersNext) {
    working.learners.add(id)
    markLearner(working, id, true)
  }
  working.learnersNext.clear()
  forgetOutgoing(working)
  return checkMembership(finish(working, false))
}

function forgetOutgoing(working: WorkingConfiguration): void {
  for (const id of working.outgoing) {
    if (!working.incoming.has(id) && !working.learners.has(id)) working.progress.delete(id)
  }
  working.outgoing.clear()
}

export function checkMembership(membership: Membership): Changed {
  const claim = brokenClaim(membership)
  return claim === null ? ok(membership) : fail({ kind: 'inconsistent', claim })
}
