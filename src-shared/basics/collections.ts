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
export function firstWhere<T>(
  items: ArrayLike<T>,
  holds: (item: T, at: number) => boolean,
): number {
  let low = 0
  let high = items.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (holds(items[middle] as T, middle)) high = middle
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

/** `memoize` for keys that are objects. A result is kept as long as its key lives. */
export function memoizeWeakly<K extends object, V>(compute: (key: K) => V): (key: K) => V {
  const known = new WeakMap<K, V>()
  return (key) => {
    const found = known.get(key)
    if (found !== undefined) return found
    const value = compute(key)
    known.set(key, value)
    return value
  }
}

/** Splits the items into runs of neighbors. An item joins the run before it if it `continues` that run's last item. */
export function runsOf<T>(
  items: Iterable<T>,
  continues: (last: T, item: T) => boolean,
): [T, ...T[]][] {
  const runs: [T, ...T[]][] = []
  for (const item of items) {
    const run = runs.at(-1)
    if (run !== undefined && continues(run.at(-1) as T, item)) run.push(item)
    else runs.push([item])
  }
  return runs
}

export function byId<T extends { readonly id: string }>(
  items: readonly T[],
): ReadonlyMap<string, T> {
  return new Map(items.map((item) => [item.id, item]))
}

export function isSameList<T>(one: readonly T[], other: readonly T[]): boolean {
  return one.length === other.length && one.every((each, at) => each === other[at])
}
