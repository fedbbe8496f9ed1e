/** Injected so that tests control time. The real clock is in src-main/storage/host. */
export interface Clock {
  /** Monotonic milliseconds since some fixed moment. */
  now(): number
  /** Wall time, ISO 8601 UTC with milliseconds: shown, carried as data, never compared. */
  wall(): string
  /** Calls once after at least `ms` milliseconds. Returns a function that cancels the timer. */
  after(ms: number, call: () => void): () => void
  /**
   * Calls every `ms` milliseconds; the first call may come sooner. Calls missed while the machine sleeps are dropped. Returns a
   * function that stops the timer.
   */
  every(ms: number, call: () => void): () => void
}
