/** How often each item occurs, in the order of first occurrence. */
export function countsOf<T>(items: Iterable<T>): Map<T, number> {
  const counts = new Map<T, number>()
  for (const item of items) counts.set(item, (counts.get(item) ?? 0) + 1)
  return counts
}

/** Appends to the list under `key`, in place. */
export function pushTo<K, V>(lists: Map<K, V[]>, key: K, value: V): void {
  const list = lists.get(key)
  if (list === undefined) lists.set(key, [value])
  else list.push(value)
}

/** Binary search: `holds` must be false for a beginning of `items` and true for the rest. The length, if it never holds. */
export function firstWhere<T>(items: readonly T[], holds: (item: T) => boolean): number {
  let low = 0
  let high = items.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (holds(items[middle] as T)) high = middle
    else low = middle + 1
  }
  return low
}

/** Computes once for each key, and keeps the results as long as the returned function lives. */
export function memoize<K, V>(compute: (key: K) => V): (key: K) => V {
  const known = new Map<K, V>()
  return (key) => {
    if (!known.has(key)) known.set(key, compute(key))
    return known.get(key) as V
  }
}

/** `flatMap` for any iterable. It holds only the results, so the items may be too many for an array. */
export function collect<T, R>(items: Iterable<T>, resultsOf: (item: T) => R | readonly R[]): R[] {
  const results: R[] = []
  for (const item of items) {
    const result = resultsOf(item)
    if (Array.isArray(result)) results.push(...result)
    else results.push(result as R)
  }
  return results
}

/** The distinct values of `keyOf`, in the order of first occurrence. */
export function distinctOf<T, K>(items: Iterable<T>, keyOf: (item: T) => K | null): K[] {
  const keys = new Set<K>()
  for (const item of items) {
    const key = keyOf(item)
    if (key !== null) keys.add(key)
  }
  return [...keys]
}

export function firstOf<T>(items: Iterable<T>, count: number): T[] {
  const first: T[] = []
  for (const item of items) if (first.push(item) >= count) break
  return first
}

export function someOf<T>(items: Iterable<T>, holds: (item: T) => boolean): boolean {
  for (const item of items) if (holds(item)) return true
  return false
}
