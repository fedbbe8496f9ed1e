import { type HardState, nobody } from '../../consensus/raft/entry.ts'
import type { Recovered } from '../../consensus/replica/ports.ts'
import { emptyHardState, lastIndexOf, lastTermOf } from './replay.ts'
import type { JournalScan } from './scan.ts'

export const nothingRecovered: Recovered = {
  hardState: emptyHardState,
  snapshot: null,
  entries: [],
}

/** What raft starts from. */
export function toRecovered(scan: JournalScan): Recovered {
  const { replay } = scan.log
  const snapshot = scan.chains[0]?.[0]?.metadata ?? null
  const start = snapshot?.index ?? 0
  return {
    hardState: settleHardState(scan),
    snapshot,
    entries: replay.entries.slice(start - replay.base),
  }
}

/**
 * A crash can separate a snapshot or entries from their hard state. The member cannot have voted in the newer term, or the vote
 * would be stored; so the term is raised and the vote cleared. The commit index is at least the snapshot's index and at most
 * the last index.
 */
function settleHardState({ log: { replay } }: JournalScan): HardState {
  const newest = replay.snapshotSet[0]
  const { hardState } = replay
  const term = Math.max(hardState.term, lastTermOf(replay), newest?.term ?? 0)
  const commit = Math.max(hardState.commit, newest?.index ?? 0)
  const vote = term > hardState.term ? nobody : hardState.vote
  return { term, vote, commit: Math.min(commit, Math.max(lastIndexOf(replay), newest?.index ?? 0)) }
}
