/**
 * Packs the arguments and results of worker threads. A change set holds an insertion as one string per line. Copying the 150,000 lines
 * of 8 MB blocks the receiver for a tenth of a second, so a long insertion is sent as one string, and split on arrival.
 */
import {
  insertedTextOf,
  isLongInsertion,
  splitInsertion,
} from '../../../src-shared/notes/replicated/splice.ts'

export interface Packed<T> {
  readonly value: T
  /** The sections in `value` whose lines are joined. A structured clone keeps them the same objects. */
  readonly joined: readonly [number, string][]
}

/** Leaves `value` as it is. It must have no cycles. */
export function pack<T>(value: T): Packed<T> {
  const joined: [number, string][] = []
  const copies = new Map<object, unknown>()
  const copyOf = (part: object): unknown => {
    if (isLongInsertion(part)) return joined[joined.push([part[0], insertedTextOf(part)]) - 1]
    if (Array.isArray(part)) return part.some(isObject) ? part.map(visit) : part
    if (Object.getPrototypeOf(part) !== Object.prototype) return part
    return Object.fromEntries(Object.entries(part).map(([key, each]) => [key, visit(each)]))
  }
  const visit = (part: unknown): unknown => {
    if (!isObject(part)) return part
    const copy = copies.get(part) ?? copyOf(part)
    if (copy !== part) copies.set(part, copy)
    return copy
  }
  return { value: visit(value) as T, joined }
}

/** Modifies its argument, which must not be used again. */
export function unpack<T>({ value, joined }: Packed<T>): T {
  for (const section of joined) splitInsertion(section)
  return value
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null
}
