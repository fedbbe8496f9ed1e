import { assert } from '../../../src-shared/basics/assert.ts'
import { type NodeId, nobody } from './entry.ts'
import { ascending } from './quorum/joint.ts'
import { hex, type Raft } from './raft.ts'
import { ReadOnly } from './read-only.ts'
import type { Leader } from './role.ts'
import type { Configuration } from './tracker/configuration.ts'
import type { InflightsLimit } from './tracker/inflights.ts'
import { becomeReplicate, newProgress, type Progress } from './tracker/progress.ts'
import { ProgressTracker } from './tracker/progress-tracker.ts'

/** Role transitions (paper figure 4). The old role's state is discarded. */

export function becomeFollower(raft: Raft, term: number, leader: NodeId): void {
  startOver(raft, term)
  raft.role = { kind: 'follower', leader }
  raft.logger.info(`${hex(raft.id)} became follower at term ${raft.term}`)
}

/** Term, vote and election timer stay unchanged (thesis §9.6). */
export function becomePreCandidate(raft: Raft): void {
  assert(raft.role.kind !== 'leader', 'a leader becomes a follower before it campaigns')
  raft.role = { kind: 'candidate', isPre: true, votes: new Map() }
  raft.logger.info(`${hex(raft.id)} became pre-candidate at term ${raft.term}`)
}

export function becomeCandidate(raft: Raft): void {
  assert(raft.role.kind !== 'leader', 'a leader becomes a follower before it campaigns')
  startOver(raft, raft.term + 1)
  raft.vote = raft.id
  raft.role = { kind: 'candidate', isPre: false, votes: new Map() }
  raft.logger.info(`${hex(raft.id)} became candidate at term ${raft.term}`)
}

/** The caller appends the empty entry with which a leadership begins (paper §8). */
export function becomeLeader(raft: Raft): Leader {
  const { role } = raft
  assert(role.kind === 'candidate', 'only a candidate becomes a leader')
  startOver(raft, raft.term)
  const tracker = new ProgressTracker()
  tracker.switchTo({
    configuration: raft.configuration,
    progress: freshProgress(raft, raft.configuration),
  })
  const selfProgress = tracker.progressOf(raft.id)
  if (selfProgress !== undefined) {
    selfProgress.match = raft.log.lastIndex()
    becomeReplicate(selfProgress)
    selfProgress.recentActive = true
  }
  const leader: Leader = {
    kind: 'leader',
    tracker,
    reads: new ReadOnly(raft.id),
    heartbeatElapsed: 0,
    transferee: nobody,
    // Assume that the log holds an unapplied configuration change: checking could mean reading all entries.
    pendingConfIndex: raft.log.lastIndex(),
    uncommittedSize: 0,
  }
  raft.role = leader
  return leader
}

/**
 * Initial progress for every member: inactive, and probed from the end of our log (nextIndex, paper figure 2). Also used by
 * non-leaders, which track no progress.
 */
export function freshProgress(
  raft: Raft,
  { voters, learners }: Configuration,
): ReadonlyMap<NodeId, Progress> {
  const limit = inflightsLimit(raft)
  const next = raft.log.lastIndex() + 1
  const progress = new Map<NodeId, Progress>()
  for (const id of ascending([...voters.incoming, ...voters.outgoing, ...learners])) {
    const fresh = newProgress({ next, isLearner: learners.includes(id), limit })
    fresh.recentActive = false
    progress.set(id, fresh)
  }
  return progress
}

export function inflightsLimit({ settings }: Raft): InflightsLimit {
  return { messages: settings.maxInflightMsgs, bytes: settings.maxInflightBytes }
}

function startOver(raft: Raft, term: number): void {
  assert(term >= raft.term, '[T1] a term is never left for an earlier one')
  if (term !== raft.term) {
    raft.term = term
    raft.vote = nobody
  }
  raft.electionElapsed = 0
  // A new random timeout makes a repeated split vote unlikely (paper §5.2).
  raft.electionDraw = raft.settings.random.below(raft.settings.electionTick)
  stretchElection(raft, raft.electionTick)
}

/** Scales the random part too, so that members that change `electionTick` together keep different timeouts. */
export function stretchElection(raft: Raft, electionTick: number): void {
  const { electionTick: usual } = raft.settings
  raft.electionTick = electionTick
  raft.electionTimeout = electionTick + Math.floor((raft.electionDraw * electionTick) / usual)
}
