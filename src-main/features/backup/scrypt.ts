import { once } from 'node:events'
import { Worker } from 'node:worker_threads'

export interface ScryptCost {
  readonly N: number
  readonly r: number
  readonly p: number
  readonly maxmem: number
}

const program = `
const { parentPort, workerData: { secret, salt, bytes, cost } } = require('node:worker_threads')
parentPort.postMessage(require('node:crypto').scryptSync(secret, salt, bytes, cost))`

/**
 * Derives a key in a thread of its own. In Electron even the asynchronous `scrypt` blocks its caller for as long as the whole
 * derivation takes, which is about a second.
 */
export async function scryptInThread(
  secret: string,
  salt: Uint8Array,
  bytes: number,
  cost: ScryptCost,
): Promise<Uint8Array> {
  const workerData = { secret, salt, bytes, cost }
  const [key] = await once(new Worker(program, { eval: true, execArgv: [], workerData }), 'message')
  return key
}
