import { useEffect, useState } from 'react'
import { errorMessage } from '../../bridge/bridge.ts'
import type { Job } from './shared-notes.ts'

export type Work<Result> =
  | { readonly kind: 'running'; readonly share: number }
  | { readonly kind: 'done'; readonly result: Result }
  | { readonly kind: 'failed'; readonly message: string; retry(): void }

export type Run<Result> = (job: Job) => Promise<Result>

const starting = { kind: 'running', share: 0 } as const

/** Runs `run`, and cancels it when it changes or the component goes. What an earlier one made is never returned. Null waits. */
export function useWork<Result>(run: Run<Result> | null): Work<Result> {
  const [latest, setLatest] = useState<{ run: Run<Result>; work: Work<Result> } | null>(null)
  useEffect(() => {
    if (run === null) return
    const controller = new AbortController()
    const { signal } = controller
    const report = (work: Work<Result>): void => {
      if (!signal.aborted) setLatest({ run, work })
    }
    const start = (): void => {
      report(starting)
      run({ signal, onProgress: (share) => report({ kind: 'running', share }) }).then(
        (result) => report({ kind: 'done', result }),
        (error) => report({ kind: 'failed', message: errorMessage(error), retry: start }),
      )
    }
    start()
    return () => controller.abort()
  }, [run])
  return latest !== null && latest.run === run ? latest.work : starting
}
