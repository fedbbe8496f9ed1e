/** The orders of the list. Pinned notes come first in each. */
import { currentLocale, msg } from '../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../src-shared/ipc/contract.ts'
import { inListOrder } from '../../src-shared/notes/list-order.ts'

export const sortLabels = {
  edited: msg('Date edited'),
  created: msg('Date created'),
  title: msg('Title'),
} as const
export type Sort = keyof typeof sortLabels

/** Ignores case and accents, and puts "Part 2" before "Part 10". */
export const byName = new Intl.Collator(currentLocale(), { sensitivity: 'base', numeric: true })
  .compare

type Compare = (a: NoteSummary, b: NoteSummary) => number

const orders: Readonly<Record<Exclude<Sort, 'edited'>, Compare>> = {
  created: (a, b) => Number(a.createdAt < b.createdAt) - Number(a.createdAt > b.createdAt),
  title: (a, b) => Number(a.title === '') - Number(b.title === '') || byName(a.title, b.title),
}

/** The last result. Sorting again, for another filter or after many changes, is fast if it starts nearly in order. */
let previous: readonly NoteSummary[] = []

/** Turns a sorted list around. Pinned notes stay on top. */
export function reverseNotes(sorted: readonly NoteSummary[]): readonly NoteSummary[] {
  const pinned = sorted.filter((note) => note.pinned)
  return [...pinned.toReversed(), ...sorted.slice(pinned.length).reverse()]
}

/** The order of `sortNotes`, or that of `reverseNotes`. No two notes are equal in it. */
export function orderOf(sort: Sort, isReversed = false): Compare {
  const within: Compare =
    sort === 'edited' ? inListOrder : (a, b) => orders[sort](a, b) || inListOrder(a, b)
  return (a, b) => Number(b.pinned) - Number(a.pinned) || (isReversed ? within(b, a) : within(a, b))
}

export function sortNotes(notes: readonly NoteSummary[], sort: Sort): readonly NoteSummary[] {
  if (sort === 'edited') return notes.toSorted(inListOrder)
  const unplaced = new Set(notes)
  const placed = previous.filter((note) => unplaced.delete(note))
  previous = [...placed, ...unplaced].sort(orderOf(sort))
  return previous
}
