type Effort = 'short' | 'full' | 'long'

/** The options that all torture tests share. */
export interface TortureOptions {
  readonly seed: number
  /** short: seconds, as a part of the tests. full: a few minutes. long: as long as it takes. */
  readonly effort: Effort
  /** For what goes on as long as one likes, instead of the effort. */
  readonly minutes?: number
  /** How often something is killed, for each way to do it, instead of the effort. */
  readonly moments?: number
  print(line: string): void
}

export interface TortureResult {
  /** Counts of what was tried, in the order they are printed. */
  readonly counts: Readonly<Record<string, number | boolean>>
  /** What was silently wrong or lost; the first few in words. */
  readonly failures: readonly string[]
}

const failuresListedMax = 20

/** Collects failures without filling the memory with them. */
export class Failures {
  readonly shown: string[] = []
  count = 0

  add(message: string): void {
    this.count += 1
    if (this.shown.length < failuresListedMax) this.shown.push(message)
  }
}
