import { longMerge } from './editing/long-merge.ts'

/** Of one turn of the process that answers all calls, on a machine with nothing else to do. */
const limitMs = 100

export async function benchMerging(print: (line: object) => void): Promise<void> {
  const { waits, mergedMs } = await longMerge(1_000_000)
  const at = (share: number) => Math.round(waits[Math.floor(share * (waits.length - 1))] ?? 0)
  const stats = { medianMs: at(0.5), p99Ms: at(0.99), longestMs: at(1), limitMs }
  print({
    figure: 'another call while 1 MB is merged',
    ...stats,
    calls: waits.length,
    mergedMs,
  })
}
