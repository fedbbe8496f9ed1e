import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import type { Report } from './run.ts'
import { type WorldName, worlds } from './worlds.ts'

export interface Seeds {
  readonly world: WorldName
  readonly first: number
  readonly count: number
  /** By the real clock, in ms since the epoch. */
  readonly until: number
}

/** Every nth seed is run twice, to check that a seed always gives the same run. */
const twiceEvery = 100

/** Runs seeds on several workers. A worker that is done takes the next seed, because some take a hundred times as long as others. */
export async function runShards(
  seeds: Seeds,
  onReport: (report: Report) => void,
  workers: number,
): Promise<void> {
  const end = seeds.first + seeds.count
  let next = seeds.first
  let again = Promise.resolve()
  const work = async (): Promise<void> => {
    const shard = startShard(seeds.world)
    while (Date.now() < seeds.until && next < end) {
      const report = await shard.run(next++)
      onReport(report)
      if (report.seed % twiceEvery === 0)
        again = again.then(() => compare(seeds.world, report, onReport))
    }
    await shard.stop()
  }
  await Promise.all(Array.from({ length: Math.min(workers, seeds.count) }, work))
  await again
}

/** Reruns in this thread: a failure in a worker must be reproducible. */
async function compare(
  world: WorldName,
  before: Report,
  onReport: (report: Report) => void,
): Promise<void> {
  const report = await worlds[world](before.seed)
  if (before.hash === report.hash) return
  onReport({ ...report, violations: [`the same seed is the same run: ${report.seed}`] })
}

interface Shard {
  run(seed: number): Promise<Report>
  stop(): Promise<unknown>
}

function startShard(world: WorldName): Shard {
  const worker = new Worker(new URL('./shard-worker.ts', import.meta.url))
  return {
    run: async (seed) => {
      worker.postMessage({ world, seed })
      const [report] = await once(worker, 'message') // rejects when the worker fails
      return report
    },
    stop: () => worker.terminate(),
  }
}
