/** Compares values, for the comparison operators and for sorting. */
import { readDate, readDuration, totalMs } from './dates.ts'
import { labelOf, readNumber } from './text.ts'
import { is, isEmpty, isList, type Value } from './values.ts'

/** Negative if `a` is less. NaN if the two have no order, so that every comparison is false. */
export function compare(a: Value, b: Value): number {
  if (typeof a === 'string' && typeof b === 'string') return a < b ? -1 : Number(a > b)
  return quantity(a, b) - quantity(b, a)
}

/** A text is read as what it is compared with. */
function quantity(value: Value, other: Value): number {
  if (typeof value === 'number') return is(other, 'date') ? Number.NaN : value
  if (typeof value === 'boolean') return Number(value)
  if (is(value, 'date')) return value.ms
  if (is(value, 'duration')) return totalMs(value)
  if (typeof value !== 'string') return Number.NaN
  if (is(other, 'date')) return readDate(value)?.ms ?? Number.NaN
  if (is(other, 'duration')) return quantity(readDuration(value), other)
  return readNumber(value) ?? Number.NaN
}

/** Null: empty. Numbers come before texts. */
export type SortKey = number | string | null

export function sortKeyOf(value: Value): SortKey {
  if (typeof value === 'number') return value
  if (typeof value === 'boolean') return Number(value)
  if (isEmpty(value)) return null
  if (isList(value) && value.length === 1) return sortKeyOf(value[0] ?? null)
  if (is(value, 'date')) return value.ms
  if (is(value, 'duration')) return totalMs(value)
  return is(value, 'file') ? value.nameKey : naturalKey(labelOf(value))
}

/** Only this much of a text decides its place. UTF-16 units. */
const sortedLengthMax = 256

/** Ignores case and accents, and puts `9` before `10`. Comparing such keys is many times faster than `Intl.Collator`. */
export function naturalKey(whole: string): string {
  const text = whole.slice(0, sortedLengthMax).toLowerCase()
  const plain = /[^ -~]/.test(text) ? text.normalize('NFKD').replace(/[\u0300-\u036f]/g, '') : text
  return plain.replace(/0*(\d+)/g, (_, digits) => `0${String.fromCharCode(digits.length)}${digits}`)
}

/** Empty values come last in both directions. */
export function compareKeys(a: SortKey, b: SortKey, isDescending = false): number {
  if (a === b) return 0
  if (a === null || b === null) return a === null ? 1 : -1
  const isLess = typeof a === typeof b ? a < b : typeof a === 'number'
  return isLess === isDescending ? 1 : -1
}

export function sortValues(list: readonly Value[]): readonly Value[] {
  const keyed = list.map((value) => ({ value, key: sortKeyOf(value) }))
  return keyed.sort((a, b) => compareKeys(a.key, b.key)).map(({ value }) => value)
}
