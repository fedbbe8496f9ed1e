import { versionPauseMs } from '../../src-main/logic/edits/queue.ts'

const callsBetweenPauses = 5

/** Each call is a millisecond later. With pauses, every few calls are a minute later, so that pending edits become several versions. */
export function wallClockFrom(start: number, hasPauses: boolean): () => string {
  let calls = 0
  return () => {
    const pauses = hasPauses ? Math.floor(calls / callsBetweenPauses) : 0
    return new Date(start + ++calls + pauses * versionPauseMs).toISOString()
  }
}

/** In a long run, every other world has pauses. The named seeds were found without them. */
export function hasPausesInLongRun(seed: number): boolean {
  return seed % 2 === 0
}

/** `--pauses true` or `--pauses false` decides it for all seeds. */
export function pausesOf(options: ReadonlyMap<string, string>): (seed: number) => boolean {
  return options.has('pauses') ? () => options.get('pauses') === 'true' : hasPausesInLongRun
}
