/** Starts a phone's engine. This file imports no code, so that it can run before the window's script. */

export interface EngineWorker {
  readonly worker: Worker
  /** It owns the storage, and takes calls. */
  readonly ready: Promise<void>
  /** It has lost its storage or did not load, and must be replaced. */
  readonly crashed: Promise<void>
}

export function startWorker(): EngineWorker {
  const worker = new Worker('/phone-worker.js')
  // Safari freezes a page that it keeps for Back, and the worker with it, which would hold the storage against the next page.
  addEventListener('pagehide', ({ persisted }) => {
    if (!persisted) return
    worker.terminate()
    addEventListener('pageshow', () => location.reload())
  })
  /** See `WorkerSignal`. The other frames may be long, and are parsed by the bridge. */
  const signaled = (name: 'ready' | 'crashed') =>
    new Promise<void>((resolve) => {
      worker.addEventListener('message', ({ data }) => {
        if (typeof data === 'string' && data.startsWith(`{"${name}"`)) resolve()
      })
    })
  const failed = new Promise<void>((resolve) => worker.addEventListener('error', () => resolve()))
  return { worker, ready: signaled('ready'), crashed: Promise.race([signaled('crashed'), failed]) }
}
