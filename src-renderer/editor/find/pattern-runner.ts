import type { PatternRequest, PatternResult } from './pattern-matches.ts'
import type { PatternMessage } from './pattern-worker.ts'

/** How long a pattern may run, from the moment that the worker begins with it. */
export const patternMsMax = 2_000

export interface PatternRunner {
  /** Replaces the request before it, whose `done` is then never called. */
  run(request: PatternRequest, done: (result: PatternResult) => void): void
  stop(): void
}

function startWorker(): Worker {
  return new Worker(new URL('./pattern-worker.ts', import.meta.url), { type: 'module' })
}

export function createPatternRunner(start: () => Worker = startWorker): PatternRunner {
  let worker: Worker | null = null
  let isBusy = false
  let timer: ReturnType<typeof setTimeout> | undefined
  const stop = (): void => {
    clearTimeout(timer)
    worker?.terminate()
    worker = null
    isBusy = false
  }
  const run: PatternRunner['run'] = (request, done) => {
    if (isBusy) stop()
    const own = worker ?? start()
    worker = own
    isBusy = true
    const giveUp = (kind: 'too-slow' | 'failed'): void => {
      if (worker !== own) return
      stop()
      done({ kind })
    }
    own.onerror = (event) => {
      event.preventDefault()
      giveUp('failed')
    }
    own.onmessage = ({ data }: MessageEvent<PatternMessage>) => {
      if (worker !== own) return
      if (data.kind === 'started') {
        timer = setTimeout(() => giveUp('too-slow'), patternMsMax)
        return
      }
      clearTimeout(timer)
      isBusy = false
      done(data)
    }
    own.postMessage(request)
  }
  return { run, stop }
}
