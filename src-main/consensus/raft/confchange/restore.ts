import { isSameList } from '../../../../src-shared/basics/collections.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import type { ConfState, NodeId } from '../entry.ts'
import { ascending } from '../quorum/joint.ts'
import { type Configuration, emptyMembership } from '../tracker/configuration.ts'
import type { InflightsLimit } from '../tracker/inflights.ts'
import { newProgress, type Progress } from '../tracker/progress.ts'
import { type Changed, checkMembership } from './changer.ts'

export interface RestoreBasis {
  readonly lastIndex: number
  readonly limit: InflightsLimit
}

/** Builds the membership from a stored ConfState. It is empty for a member that has not received a configuration yet. */
export function restore({ lastIndex, limit }: RestoreBasis, state: ConfState): Changed {
  const configuration = configurationOf(state)
  const { voters, learners, learnersNext } = configuration
  const members = ascending([...voters.incoming, ...voters.outgoing, ...learners, ...learnersNext])
  if (members.length === 0 && !configuration.autoLeave) return ok(emptyMembership)
  if (voters.incoming.length === 0) return fail({ kind: 'no-voters-left' })
  const progress = new Map<NodeId, Progress>()
  for (const id of members) {
    const isLearner = learners.includes(id)
    progress.set(id, newProgress({ next: Math.max(lastIndex, 1), isLearner, limit }))
  }
  return checkMembership({ configuration, progress })
}

/** What a snapshot records of a configuration, every list ascending. */
export function confStateOf(configuration: Configuration): ConfState {
  return {
    voters: configuration.voters.incoming,
    learners: configuration.learners,
    votersOutgoing: configuration.voters.outgoing,
    learnersNext: configuration.learnersNext,
    autoLeave: configuration.autoLeave,
  }
}

/** Ignores the order of ids. */
export function isSameConfState(one: ConfState, other: ConfState): boolean {
  return (
    hasSameIds(one.voters, other.voters) &&
    hasSameIds(one.learners, other.learners) &&
    hasSameIds(one.votersOutgoing, other.votersOutgoing) &&
    hasSameIds(one.learnersNext, other.learnersNext) &&
    one.autoLeave === other.autoLeave
  )
}

/** Id 0 is ignored, as in a configuration change. */
function configurationOf(state: ConfState): Configuration {
  const somebody = (ids: readonly NodeId[]) => ascending(ids.filter((id) => id !== 0n))
  return {
    voters: { incoming: somebody(state.voters), outgoing: somebody(state.votersOutgoing) },
    learners: somebody(state.learners),
    learnersNext: somebody(state.learnersNext),
    autoLeave: state.autoLeave,
  }
}

function hasSameIds(one: readonly NodeId[], other: readonly NodeId[]): boolean {
  return isSameList(one.toSorted(), other.toSorted())
}
