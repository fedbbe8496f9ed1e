import { fingerprint } from './log-model.ts'
import type { Accuse, Checker } from './witness.ts'

interface Committed {
  readonly term: number
  readonly fingerprint: number
  /** A term in which it was committed for sure: the lowest in which anybody said so. */
  seenIn: number
}

/** The entries that any member has reported as committed, by index. */
export type CommittedLog = (Committed | undefined)[]

/**
 * State machine safety (paper §5.4.3): a committed entry is the same on every member, and a member that knew it to be committed
 * never truncates it. Fills `committed` for the other checkers.
 */
export function committedStays(accuse: Accuse, committed: CommittedLog): Checker {
  return {
    willReady(member, ready) {
      const [first] = ready.entries
      const commit = member.status()?.hardState.commit ?? 0
      // A Ready may commit what it brings; what was durable and committed before must stay.
      const before = member.durable.hardState.commit
      if (first === undefined || first.index > Math.min(before, commit)) return
      if (member.believed.termAt(first.index) === first.term) return
      accuse(
        'nothing committed is cut off',
        `${member.id} overwrites ${first.index}, commit ${before}`,
      )
    },
    ready(member, ready) {
      for (const entry of ready.committedEntries) {
        const seen = { term: entry.term, fingerprint: fingerprint(entry), seenIn: member.term }
        const known = committed[entry.index]
        if (known === undefined) committed[entry.index] = seen
        else if (known.term !== seen.term || known.fingerprint !== seen.fingerprint) {
          const terms = `terms ${known.term} and ${seen.term}`
          accuse(
            'members commit the same',
            `${member.id} has another entry ${entry.index}: ${terms}`,
          )
        } else known.seenIn = Math.min(known.seenIn, seen.seenIn)
      }
    },
  }
}
