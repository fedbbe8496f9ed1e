import type { ConfState } from '../../../src-main/consensus/raft/entry.ts'
import type { Accuse, Checker } from './witness.ts'

/** At one index all members have the same configuration, whether they reached it by changes or by a snapshot. */
export function configurationsAgree(accuse: Accuse): Checker {
  const known = new Map<number, string>()
  return {
    configured({ id }, { index, confState }) {
      const seen = formatConfState(confState)
      const other = known.get(index) ?? seen
      if (other !== seen) {
        accuse('configurations agree', `${id} has ${seen} at ${index}, another has ${other}`)
      }
      known.set(index, other)
    },
  }
}

export function formatConfState({
  voters,
  votersOutgoing,
  learners,
  learnersNext,
}: ConfState): string {
  const lists = [voters, votersOutgoing, learners, learnersNext]
  return lists.map((ids) => `(${[...ids].sort().join(' ')})`).join(' ')
}
