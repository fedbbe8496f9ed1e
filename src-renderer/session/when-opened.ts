import { until } from '../ui/store.ts'
import type { NoteSession } from './session.ts'

/** Resolves when the session has its text, or has failed to get it. */
export function whenOpened(session: NoteSession | null): Promise<void> {
  if (session === null) return Promise.resolve()
  return until(session.status, () => {
    const { phase, isEarly, problem } = session.status.get()
    return (phase !== 'opening' && !isEarly) || problem !== null
  })
}
