export interface Throttled<E> {
  push(event: E): void
  /** Delivers the events that wait, if any. */
  flush(): void
}

/**
 * Delivers events in order and in batches. `gapOf` is the time in ms that must have passed since the last delivery before an event
 * is delivered; it then takes along all that wait.
 */
export function throttle<E>(
  deliver: (events: readonly E[]) => void,
  gapOf: (event: E) => number,
): Throttled<E> {
  let waiting: E[] = []
  let deliveredAt = Number.NEGATIVE_INFINITY
  let dueAt = Number.POSITIVE_INFINITY
  let timer: ReturnType<typeof setTimeout> | undefined
  const flush = (): void => {
    clearTimeout(timer)
    if (waiting.length === 0) return
    const events = waiting
    waiting = []
    deliveredAt = performance.now()
    dueAt = Number.POSITIVE_INFINITY
    deliver(events)
  }
  const push = (event: E): void => {
    waiting.push(event)
    const at = deliveredAt + gapOf(event)
    if (at >= dueAt) return
    dueAt = at
    clearTimeout(timer)
    if (at <= performance.now()) flush()
    else timer = setTimeout(flush, at - performance.now())
  }
  return { push, flush }
}
