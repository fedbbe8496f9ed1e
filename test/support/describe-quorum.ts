import type { NodeId } from '../../src-main/consensus/raft/entry.ts'
import type { AckedBy, Majority } from '../../src-main/consensus/raft/quorum/majority.ts'

interface Row {
  readonly voter: NodeId
  readonly acked: number | undefined
}

/** A bar chart of acknowledged indexes, one row per voter in id order. Equal indexes have equal bars; `?` means unknown. */
export function describeMajority(voters: Majority, ackedBy: AckedBy): string {
  if (voters.length === 0) return '<empty majority quorum>'
  const rows = voters.map((voter) => ({ voter, acked: ackedBy(voter) }))
  const bars = barsOf(rows)
  const lines = rows.map(({ voter, acked }) => {
    const bar = bars.get(voter) ?? 0
    const blanks = ' '.repeat(voters.length - bar)
    const picture =
      acked === undefined ? `?${' '.repeat(voters.length)}` : `${'x'.repeat(bar)}>${blanks}`
    return `${picture} ${describeIndex(acked ?? 0).padStart(5)}    (id=${voter.toString(16)})\n`
  })
  return `${' '.repeat(voters.length)}    idx\n${lines.join('')}`
}

export function describeIndex(index: number): string {
  return index === Number.POSITIVE_INFINITY ? '∞' : String(index)
}

function barsOf(rows: readonly Row[]): ReadonlyMap<NodeId, number> {
  const behindFirst = [...rows].sort((one, other) => (one.acked ?? 0) - (other.acked ?? 0))
  const bars = new Map<NodeId, number>()
  let bar = 0
  behindFirst.forEach(({ voter, acked }, position) => {
    const before = behindFirst[position - 1]
    if (before !== undefined && (acked ?? 0) > (before.acked ?? 0)) bar = position
    bars.set(voter, bar)
  })
  return bars
}
