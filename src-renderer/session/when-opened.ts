import type { NoteSession } from './session.ts'

/** Resolves when the session has its text, or has failed to get it. */
export function whenOpened(session: NoteSession | null): Promise<void> {
  if (session === null) return Promise.resolve()
  return new Promise((resolve) => {
    const check = (): void => {
      const { phase, isEarly, problem } = session.status.get()
      if ((phase === 'opening' || isEarly) && problem === null) return
      stop()
      resolve()
    }
    const stop = session.status.subscribe(check)
    check()
  })
}
