/** Finds the header or footer that interrupts a quote over several pages. In doubt a line stays, since it may be the author's. */
import type { DrawnText } from '../../../../src-shared/files/pdf-accents.ts'
import type { Passage } from './passages.ts'

/** In font heights: from a running line to any other, and from its page number to its words. A heading's number is nearer. */
export const apartMin = { line: 1.5, number: 2 } as const

type Ink = DrawnText & { readonly index: number }

const xOf = ({ transform }: Ink): number => transform[4] ?? 0
const yOf = ({ transform }: Ink): number => transform[5] ?? 0

/** The passage without the page's first or last line, if that stands apart and has the page's `number` by itself. */
export function withoutRunningLine(
  items: readonly DrawnText[],
  passage: Passage,
  edge: 'first' | 'last',
  number: string,
): Passage {
  const inks = items.flatMap((item, index) => (item.str.trim() === '' ? [] : { ...item, index }))
  if (edge === 'last') inks.reverse()
  const [outer] = inks
  if (outer === undefined) return passage
  const distance = (ink: Ink): number => Math.abs(yOf(ink) - yOf(outer)) / outer.height
  const count = inks.findIndex((ink) => distance(ink) > 0.5)
  const inner = inks[count]
  const line = inks.slice(0, count)
  const isApart = inks.slice(count).every((ink) => distance(ink) >= apartMin.line)
  const isNumber = (ink: Ink): boolean =>
    ink.str.trim() === number &&
    line.every((other) => other === ink || gap(ink, other) >= apartMin.number * ink.height)
  if (inner === undefined || !isApart || !line.some(isNumber)) return passage
  const [first, from, last, to] = passage
  if (edge === 'first') return first < inner.index ? [inner.index, 0, last, to] : passage
  return last > inner.index ? [first, from, inner.index, inner.str.length] : passage
}

function gap(a: Ink, b: Ink): number {
  return Math.max(xOf(a) - xOf(b) - b.width, xOf(b) - xOf(a) - a.width)
}
