import { fingerprint } from './log-model.ts'
import type { Accuse, Checker } from './witness.ts'

/**
 * Log matching (paper §5.3): two entries with the same index and term are equal, and so are the terms before them. By induction the
 * logs are equal up to there.
 */
export function logsMatch(accuse: Accuse): Checker {
  const known = new Map<string, { readonly before: number; readonly fingerprint: number }>()
  return {
    ready(member, { entries }) {
      for (const entry of entries) {
        const before = member.believed.termAt(entry.index - 1)
        if (before === undefined) {
          accuse('logs have no gaps', `${member.id} has ${entry.index} and not what is before it`)
          return
        }
        const seen = { before, fingerprint: fingerprint(entry) }
        const key = `${entry.index} ${entry.term}`
        const other = known.get(key)
        if (other === undefined) known.set(key, seen)
        else if (other.before !== seen.before || other.fingerprint !== seen.fingerprint) {
          accuse(
            'logs match',
            `${member.id} has another entry ${entry.index} of term ${entry.term}`,
          )
        }
      }
    },
  }
}
