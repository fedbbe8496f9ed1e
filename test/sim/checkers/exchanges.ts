import type { Accuse, Checker } from './witness.ts'

/**
 * When the app chooses the voters, a joint change only swaps one for another (thesis §4.3), so the number of voters never dips.
 * `exchanged` is called once for each swap.
 */
export function votersAreExchanged(accuse: Accuse, exchanged: () => void): Checker {
  const known = new Set<number>()
  return {
    configured({ id }, { index, confState: { voters, votersOutgoing: before } }) {
      if (before.length === 0 || known.has(index)) return
      known.add(index)
      const fresh = voters.filter((voter) => !before.includes(voter))
      if (fresh.length === 1 && voters.length === before.length) return exchanged()
      accuse('places are exchanged one for one', `${id} at ${index}: ${before} by ${voters}`)
    },
  }
}
