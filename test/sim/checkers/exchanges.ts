import type { Accuse, Checker } from './witness.ts'

/**
 * Where the app decides who votes, several change at once only because one takes the place of another (thesis §4.3): at no
 * moment do fewer vote than before or after. `exchanged` is told once of each.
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
