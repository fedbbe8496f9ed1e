import { once } from 'node:events'
import { Worker } from 'node:worker_threads'

/** The binary logarithm of scrypt's cost for a new passphrase. As in `age`: about a second and 256 MiB for each guess. */
export const workFactorDefault = 18
const keyBytes = 32
/** With r = 8, scrypt needs 1 KiB for each unit of its cost, and a little more. */
const bytesPerCost = 2_048
const memoryBytesMin = 32 * 1024 * 1024

const program = `
const { parentPort, workerData: { secret, salt, bytes, cost } } = require('node:worker_threads')
parentPort.postMessage(require('node:crypto').scryptSync(secret, salt, bytes, cost))`

/** Derives a key in a thread of its own. In Electron even the asynchronous `scrypt` blocks its caller until it is done. */
export async function scryptInThread(
  secret: string,
  salt: Uint8Array,
  workFactor: number,
): Promise<Uint8Array> {
  const N = 2 ** workFactor
  const cost = { N, r: 8, p: 1, maxmem: Math.max(memoryBytesMin, N * bytesPerCost - 1) }
  const workerData = { secret, salt, bytes: keyBytes, cost }
  const [key] = await once(new Worker(program, { eval: true, execArgv: [], workerData }), 'message')
  return key
}
