import { assert, unreachable } from '../../../../src-shared/basics/assert.ts'
import type { ConfChangeSingle, NodeId } from '../entry.ts'
import { ascending } from '../quorum/joint.ts'
import type { Membership } from '../tracker/configuration.ts'
import type { InflightsLimit } from '../tracker/inflights.ts'
import { newProgress, type Progress } from '../tracker/progress.ts'

/** What a change starts from. */
export interface ChangeBasis {
  readonly membership: Membership
  /** A new member is first probed at the end of our log: its rejection tells how far back to go. */
  readonly lastIndex: number
  readonly limit: InflightsLimit
}

/** A mutable copy of a membership, so that a change that fails halfway leaves the original intact. */
export interface WorkingConfiguration {
  readonly incoming: Set<NodeId>
  readonly outgoing: Set<NodeId>
  readonly learners: Set<NodeId>
  readonly learnersNext: Set<NodeId>
  readonly progress: Map<NodeId, Progress>
  readonly addProgress: (id: NodeId, isLearner: boolean) => void
}

export function workingCopyOf({ membership, lastIndex, limit }: ChangeBasis): WorkingConfiguration {
  const { configuration } = membership
  const progress = new Map(membership.progress)
  return {
    incoming: new Set(configuration.voters.incoming),
    outgoing: new Set(configuration.voters.outgoing),
    learners: new Set(configuration.learners),
    learnersNext: new Set(configuration.learnersNext),
    progress,
    addProgress: (id, isLearner) => {
      progress.set(id, newProgress({ next: Math.max(lastIndex, 1), isLearner, limit }))
    },
  }
}

export function finish(working: WorkingConfiguration, autoLeave: boolean): Membership {
  const progress = new Map<NodeId, Progress>()
  for (const id of ascending(working.progress.keys())) progress.set(id, progressIn(working, id))
  return {
    configuration: {
      voters: { incoming: ascending(working.incoming), outgoing: ascending(working.outgoing) },
      learners: ascending(working.learners),
      learnersNext: ascending(working.learnersNext),
      autoLeave,
    },
    progress,
  }
}

/** Applies one change to the incoming half. A change for id 0 is ignored. */
export function applyChange(
  working: WorkingConfiguration,
  { type, nodeId }: ConfChangeSingle,
): void {
  if (nodeId === 0n) return
  switch (type) {
    case 'ConfChangeAddNode':
      return makeVoter(working, nodeId)
    case 'ConfChangeAddLearnerNode':
      return makeLearner(working, nodeId)
    case 'ConfChangeRemoveNode':
      return remove(working, nodeId)
    case 'ConfChangeUpdateNode':
      return // affects only application data, not the membership
    default:
      return unreachable(type)
  }
}

/** Copies the progress, because the original stays in use until the change takes effect. */
export function markLearner(working: WorkingConfiguration, id: NodeId, isLearner: boolean): void {
  const progress = progressIn(working, id)
  if (progress.isLearner !== isLearner) working.progress.set(id, { ...progress, isLearner })
}

function makeVoter(working: WorkingConfiguration, id: NodeId): void {
  if (working.progress.has(id)) markLearner(working, id, false)
  else working.addProgress(id, false)
  working.learners.delete(id)
  working.learnersNext.delete(id)
  working.incoming.add(id)
}

/**
 * A voter of the outgoing half votes there until that half is left, so it cannot be a learner yet:
 * it waits in `learnersNext` (thesis §4.3 decides by both halves).
 */
function makeLearner(working: WorkingConfiguration, id: NodeId): void {
  const known = working.progress.get(id)
  if (known === undefined) {
    working.addProgress(id, true)
    working.learners.add(id)
    return
  }
  if (known.isLearner) return
  remove(working, id)
  working.progress.set(id, known)
  if (working.outgoing.has(id)) {
    working.learnersNext.add(id)
  } else {
    markLearner(working, id, true)
    working.learners.add(id)
  }
}

/** A voter of the outgoing half still votes there, so its progress is kept. */
function remove(working: WorkingConfiguration, id: NodeId): void {
  working.incoming.delete(id)
  working.learners.delete(id)
  working.learnersNext.delete(id)
  if (!working.outgoing.has(id)) working.progress.delete(id)
}

function progressIn(working: WorkingConfiguration, id: NodeId): Progress {
  const progress = working.progress.get(id)
  assert(
    progress !== undefined,
    `there is a progress for member ${id} of a membership in the making`,
  )
  return progress
}
