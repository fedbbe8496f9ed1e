import type { ConfState } from '../../../src-main/consensus/raft/entry.ts'
import { formatConfState } from './configurations.ts'
import type { Accuse, Checker } from './witness.ts'

/** Every quorum of a configuration overlaps every quorum of the one before it (thesis §4.1, §4.3). */
export function quorumsOverlap(accuse: Accuse): Checker {
  const inForce = new Map<number, ConfState>()
  return {
    recovered({ id }, { snapshot }) {
      if (snapshot === null) inForce.delete(id)
      else inForce.set(id, snapshot.confState)
    },
    configured({ id }, { index, confState, isStep }) {
      const before = inForce.get(id)
      inForce.set(id, confState)
      // A snapshot may bring many changes at once.
      if (!isStep || before === undefined || overlap(before, confState)) return
      const what = `${id} goes from ${formatConfState(before)} to ${formatConfState(confState)} at ${index}`
      accuse('quorums overlap', what)
    },
  }
}

/** Whether the configurations have no disjoint quorums. */
function overlap(one: ConfState, other: ConfState): boolean {
  const ids = [...new Set([one, other].flatMap((c) => [...c.voters, ...c.votersOutgoing]))]
  for (let set = 0; set < 2 ** ids.length; set++) {
    const isIn = (id: bigint): boolean => ((set >> ids.indexOf(id)) & 1) === 1
    if (decides(one, isIn) && decides(other, (id) => !isIn(id))) return false
  }
  return true
}

function decides({ voters, votersOutgoing }: ConfState, isIn: (id: bigint) => boolean): boolean {
  return [voters, votersOutgoing].every(
    (half) => half.length === 0 || half.filter(isIn).length * 2 > half.length,
  )
}
