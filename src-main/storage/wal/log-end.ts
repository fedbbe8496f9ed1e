import type { HardState } from '../../consensus/raft/entry.ts'
import type { SnapshotPointers } from '../snapshot/snapshot-set.ts'
import { snapshotSetOf } from '../snapshot/snapshot-store.ts'
import type { JournalMark } from './mark-format.ts'
import type { RecordLink } from './record.ts'
import { emptyHardState, lastIndexOf, lastTermOf } from './replay.ts'
import type { JournalScan } from './scan.ts'
import { runsOf, type TermRuns } from './term-runs.ts'

/** The durable end of the log. */
export interface LogEnd {
  readonly segment: { readonly name: string; readonly number: number }
  readonly offset: number
  readonly link: RecordLink
  readonly isSealed: boolean
  readonly lastIndex: number
  readonly lastTerm: number
  readonly runs: TermRuns
  readonly hardState: HardState
  readonly snapshotSet: SnapshotPointers
}

/** A new journal, before its first segment. */
export const emptyLog: LogEnd = {
  segment: { name: '', number: 0 },
  offset: 0,
  link: { sequence: 1, checksum: 0 },
  isSealed: false,
  lastIndex: 0,
  lastTerm: 0,
  runs: [],
  hardState: emptyHardState,
  snapshotSet: [],
}

/** The end of a scanned log. It is durable once `repairDirectory` has run. */
export function endOf({ log, chains, isSpareUnread }: JournalScan): LogEnd {
  return {
    segment: log.last,
    offset: log.end,
    link: log.link,
    isSealed: log.isSealed,
    lastIndex: lastIndexOf(log.replay),
    lastTerm: lastTermOf(log.replay),
    runs: runsOf(log.replay.entries),
    hardState: log.replay.hardState,
    snapshotSet: isSpareUnread ? log.replay.snapshotSet : snapshotSetOf(chains),
  }
}

export function markOf(journal: Buffer, end: LogEnd): JournalMark {
  const { lastIndex, lastTerm, hardState } = end
  const { term, commit } = hardState
  return { journal, sequence: end.link.sequence - 1, lastIndex, lastTerm, term, commit }
}
