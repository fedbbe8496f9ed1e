/** Calls that wait together share the thread pool's wake-ups and the file system's commits. A `NodeDisk` keeps two files open for each. */
export const filesAtOnce = 16

/** Texts that are read together have at most this many UTF-16 units, unless one is longer by itself. */
export const groupLengthMax = 1024 * 1024

/** Divides the items, in their order, into groups whose files can be read at the same time. */
export function* readGroups<T>(items: Iterable<T>, lengthOf: (item: T) => number): Generator<T[]> {
  let group: T[] = []
  let length = 0
  for (const item of items) {
    length += lengthOf(item)
    if (group.length === filesAtOnce || (group.length > 0 && length > groupLengthMax)) {
      yield group
      group = []
      length = lengthOf(item)
    }
    group.push(item)
  }
  if (group.length > 0) yield group
}

/** Rejects with the first failure, after all started work has ended. */
export async function inParallel<T>(
  items: Iterable<T>,
  workers: number,
  work: (item: T) => Promise<void>,
): Promise<void> {
  const iterator = items[Symbol.iterator]()
  let failure: { readonly cause: unknown } | null = null
  const worker = async (): Promise<void> => {
    for (let next = iterator.next(); !next.done && failure === null; next = iterator.next()) {
      try {
        await work(next.value)
      } catch (cause) {
        failure ??= { cause }
      }
    }
  }
  await Promise.all(Array.from({ length: workers }, worker))
  if (failure !== null) throw (failure as { readonly cause: unknown }).cause
}
