import type { NodeId } from '../entry.ts'

/** Distinct voters in ascending order. More than half of them decide (paper §5.1). */
export type Majority = readonly NodeId[]

/** A voter's acknowledged index; undefined if unknown. */
export type AckedBy = (voter: NodeId) => number | undefined

/** Undefined if the voter has not answered. */
export type VoteOf = (voter: NodeId) => boolean | undefined

export type VoteResult = 'won' | 'lost' | 'pending'

/** The smallest size at which any two quorums overlap. */
export function quorumSize(voters: number): number {
  return Math.floor(voters / 2) + 1
}

/**
 * The largest index that more than half have reached; a voter of whom nothing is known counts as 0.
 * An empty majority holds nothing back: Infinity, so that joined with another one it is neutral.
 * `scratch` is overwritten; a caller on the hot path keeps one, and nothing is allocated.
 */
export function committedByMajority(
  voters: Majority,
  ackedBy: AckedBy,
  scratch: number[] = [],
): number {
  const count = voters.length
  if (count === 0) return Number.POSITIVE_INFINITY
  // An insertion sort: a handful of voters, nearly in order from one call to the next.
  let known = 0
  for (const voter of voters) {
    const acked = ackedBy(voter) ?? 0
    let at = known++
    while (at > 0 && (scratch[at - 1] ?? 0) > acked) {
      scratch[at] = scratch[at - 1] ?? 0
      at--
    }
    scratch[at] = acked
  }
  return scratch[count - quorumSize(count)] ?? 0
}

/** A vote is lost as soon as too few voters remain to win. An empty majority always wins. */
export function voteOfMajority(voters: Majority, voteOf: VoteOf): VoteResult {
  if (voters.length === 0) return 'won'
  const needed = quorumSize(voters.length)
  let granted = 0
  let open = 0
  for (const voter of voters) {
    const vote = voteOf(voter)
    if (vote === undefined) open++
    else if (vote) granted++
  }
  if (granted >= needed) return 'won'
  return granted + open >= needed ? 'pending' : 'lost'
}
