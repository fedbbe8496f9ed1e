/** What a row of times comes to, in ms. */
export interface Stats {
  readonly p50Ms: number
  readonly p99Ms: number
  readonly maxMs: number
  readonly count: number
}

export function statsOf(times: readonly number[]): Stats {
  const sorted = [...times].sort((a, b) => a - b)
  const at = (q: number): number => sorted[Math.floor((sorted.length - 1) * q)] ?? Number.NaN
  return {
    p50Ms: rounded(at(0.5)),
    p99Ms: rounded(at(0.99)),
    maxMs: rounded(at(1)),
    count: sorted.length,
  }
}

export function rounded(value: number): number {
  return Math.round(value * 100) / 100
}
