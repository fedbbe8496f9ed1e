/**
 * The lines that a change takes from their places, by deleting or moving them. A change names only positions, and sorting a table
 * replaces each row by another, so a moved line is recognized by its text.
 *
 * [D16] What is typed in a line stays in that line, also if another change deletes or moves the line meanwhile.
 */

import { lineEnd } from '../basics/line-break.ts'
import type { Edit } from '../markdown/edits.ts'
import type { Span } from '../markdown/span.ts'
import { lineStart } from '../merging/outline.ts'
import { type Changes, splice } from '../notes/replicated/splice.ts'
import { editsOf, type Sliceable } from './edit-pairs.ts'

export interface MovedLine extends Span {
  /** Where it starts after the change. */
  readonly newFrom: number
}

interface Line extends Span {
  readonly text: string
}

const itemNumber = /^[\s>]*\d+[.)]/

/** A cheap test, which reads only the removed text. It is false for a key that stays within its line. */
export function mayTakeLines(text: Sliceable, changes: Changes): boolean {
  const edits = editsOf(changes)
  return edits.some(
    ({ from, to }) => from < to && (edits.length > 1 || text.slice(from, to).includes('\n')),
  )
}

/** Whether `ours` edits a line that `theirs` deletes or moves. */
export function editsTakenLine(text: string, ours: Changes, theirs: Changes): boolean {
  if (!mayTakeLines(text, theirs)) return false
  const edits = editsOf(ours)
  const others = editsOf(theirs)
  if (touching(linesAround(text, edits), others).length === 0) return false
  return (
    writesInDeletedLine(text, edits, others) || touching(movedLines(text, theirs), edits).length > 0
  )
}

/** Mapping would join the new words to a neighbor. Whole lines that are added need no neighbor. */
function writesInDeletedLine(
  text: string,
  ours: readonly Edit[],
  theirs: readonly Edit[],
): boolean {
  const deleted = theirs.flatMap((removal) => {
    if (!text.slice(removal.from, removal.to).includes('\n')) return []
    const isInside = ({ from, to }: Span) => from >= removal.from && to <= removal.to
    // An empty line that starts where the removal ends is left.
    const isLeft = ({ from, to }: Span) => from === to && from === removal.to
    return linesAround(text, [removal]).filter((line) => isInside(line) && !isLeft(line))
  })
  const addsLines = ({ from, insert }: Edit) =>
    insert.endsWith('\n') && lineStart(text, from) === from
  const writings = ours.filter((edit) => edit.insert !== '' && !addsLines(edit))
  return touching(deleted, writings).length > 0
}

/** In order. Equal lines are taken to keep their order, and if some of them are gone, none counts as moved. */
export function movedLines(text: string, changes: Changes): readonly MovedLine[] {
  const edits = editsOf(changes)
  let shift = 0
  const written = edits.map(({ from, to, insert }) => {
    const span = { from: from + shift, to: from + shift + insert.length }
    shift += insert.length - (to - from)
    return span
  })
  const before = linesAround(text, edits).filter((line) => line.text.trim() !== '')
  const after = Map.groupBy(linesAround(splice(text, changes), written), (line) => line.text)
  // A line that an edit only borders on or renumbers keeps its words, and mapping follows those.
  const insides = before.map((line) => ({
    from: line.from + (itemNumber.exec(line.text)?.[0].length ?? 1),
    to: line.to - 1,
    start: line.from,
  }))
  const rewritten = new Set(touching(insides, edits).map(({ start }) => start))
  return [...Map.groupBy(before, (line) => line.text)]
    .flatMap(([words, twins]) => {
      const places = after.get(words) ?? []
      if (places.length < twins.length) return []
      return twins.map(({ from, to }, at) => ({ from, to, newFrom: (places[at] as Line).from }))
    })
    .filter(({ from }) => rewritten.has(from))
    .sort((a, b) => a.from - b.from)
}

/** Each line that one of the spans reaches, once and without its line end. The spans are in order. */
function linesAround(text: string, spans: readonly Span[]): readonly Line[] {
  const lines: Line[] = []
  let next = 0
  for (const span of spans) {
    if (span.from > next) next = lineStart(text, span.from)
    while (next <= span.to) {
      const end = lineEnd(text, next)
      const to = text[end - 1] === '\r' && end > next ? end - 1 : end
      lines.push({ from: next, to, text: text.slice(next, to) })
      next = end + 1
    }
  }
  return lines
}

/** Those of `spans` that overlap or border on one of `others`. Both are in order. */
function touching<T extends Span>(spans: readonly T[], others: readonly Span[]): readonly T[] {
  let next = 0
  return spans.filter(({ from, to }) => {
    while ((others[next]?.to ?? from) < from) next++
    return (others[next]?.from ?? Number.POSITIVE_INFINITY) <= to
  })
}
