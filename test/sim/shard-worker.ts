/** Runs the seeds that it is given in order, and reports the result of each. */
import { parentPort } from 'node:worker_threads'
import { type WorldName, worlds } from './worlds.ts'

parentPort?.on('message', async ({ world, seed }: { world: WorldName; seed: number }) => {
  parentPort?.postMessage(await worlds[world](seed))
})
