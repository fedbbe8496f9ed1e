/** Starts a phone's engine. This file imports no code, so that it can run before the window's script. */

import type { SalvageWorkerName, SavedNotes } from '../../src-shared/ipc/guest.ts'

const script = '/phone-worker.js'

export interface EngineWorker {
  readonly worker: Worker
  /** It owns the storage, and takes calls. */
  readonly ready: Promise<void>
  /** It has lost its storage or did not load, and must be replaced. */
  readonly crashed: Promise<void>
}

/** Why the last worker has asked to be replaced. */
let crashReason = ''

export function startWorker(): EngineWorker {
  const worker = new Worker(script, { type: 'module', name: crashReason })
  crashReason = ''
  // Safari freezes a page that it keeps for Back, and the worker with it, which would hold the storage against the next page.
  addEventListener('pagehide', ({ persisted }) => {
    if (!persisted) return
    worker.terminate()
    addEventListener('pageshow', () => location.reload())
  })
  /** See `WorkerSignal`. The other frames may be long, and are parsed by the bridge. */
  const waitForSignal = (name: 'ready' | 'crashed') =>
    new Promise<void>((resolve) => {
      worker.addEventListener('message', ({ data }) => {
        if (typeof data !== 'string' || !data.startsWith(`{"${name}"`)) return
        if (name === 'crashed') crashReason = JSON.parse(data).crashed
        resolve()
      })
    })
  const failed = new Promise<void>((resolve) => worker.addEventListener('error', () => resolve()))
  return {
    worker,
    ready: waitForSignal('ready'),
    crashed: Promise.race([waitForSignal('crashed'), failed]),
  }
}

/** Reads what it can of a storage on which the engine crashes. The worker stays, since a blob may not outlive its maker. */
export function salvageNotes(): Promise<SavedNotes | null> {
  const worker = new Worker(script, { type: 'module', name: 'salvage' satisfies SalvageWorkerName })
  return new Promise((resolve, reject) => {
    worker.addEventListener('error', ({ message }) => reject(new Error(message)))
    worker.addEventListener('message', ({ data }) => {
      if (typeof data !== 'string') resolve(data)
      else if (data.startsWith('{"crashed"')) reject(new Error(JSON.parse(data).crashed))
    })
  })
}
