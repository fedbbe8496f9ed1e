/**
 * All intervals of the process share one timer, and intervals of whole seconds are aligned to fire together. In an idle process
 * the wake-ups cost more than the work.
 */
interface Interval {
  readonly ms: number
  readonly call: () => void
  readonly keepsAlive: boolean
  dueAt: number
}

const gridMsMax = 1_000
/** Node's timers count whole milliseconds and may fire this much too early. */
const earlyMs = 2

const intervals = new Set<Interval>()
let timer: NodeJS.Timeout | undefined

/**
 * Calls every `ms` milliseconds, the first time up to a second sooner. Calls that were missed while the machine slept are
 * dropped. `keepsAlive` false: the process may end meanwhile. Returns a function that stops the interval.
 */
export function every(ms: number, call: () => void, keepsAlive = true): () => void {
  const interval = { ms, call, keepsAlive, dueAt: dueAfter(performance.now(), ms) }
  intervals.add(interval)
  arm()
  return () => {
    intervals.delete(interval)
    arm()
  }
}

function dueAfter(now: number, ms: number): number {
  const grid = ms % gridMsMax === 0 ? gridMsMax : ms
  return Math.floor((now + earlyMs + ms) / grid) * grid
}

function arm(): void {
  clearTimeout(timer)
  if (intervals.size === 0) return
  const all = [...intervals]
  const waitMs = Math.min(...all.map(({ dueAt }) => dueAt)) - performance.now()
  timer = setTimeout(fire, Math.max(1, Math.ceil(waitMs)))
  if (!all.some(({ keepsAlive }) => keepsAlive)) timer.unref()
}

function fire(): void {
  const now = performance.now()
  const due = [...intervals].filter(({ dueAt }) => dueAt <= now + earlyMs)
  for (const interval of due) interval.dueAt = dueAfter(now, interval.ms)
  arm() // First, so that a callback that throws cannot stop the timer.
  for (const interval of due) if (intervals.has(interval)) interval.call()
}
