/** Finds where a merged text has a broken structure, or a value in a place where neither side put it. */
import type { Span } from '../../markdown/span.ts'
import type { Outline, Structure } from '../outline.ts'
import { rowOf } from '../structures/table-readings.ts'
import type { Three } from '../three.ts'
import { linesAcrossFences } from './fences.ts'
import { misplacedCells, misplacedItems } from './misplaced.ts'

export function faultsIn(merged: Outline, versions: Three<Outline>): readonly Span[] {
  const [, ...sides] = versions
  const unlessInSide = (find: (outline: Outline) => readonly Span[]) => {
    const found = find(merged)
    return found.length === 0 || sides.some((side) => find(side).length > 0) ? [] : found
  }
  return [
    ...unlessInSide(({ unclosed }) => unclosed),
    ...unlessInSide(({ tables }) => tables.filter(isRagged)),
    ...unlessInSide(({ tables }) => tables.filter(hasSecondHeader)),
    ...strayLines(merged, sides),
    ...linesAcrossFences(merged, versions),
    ...misplacedCells(merged, versions),
    ...misplacedItems(merged, versions),
  ]
}

function isRagged({ lines }: Structure): boolean {
  return new Set(lines.map((line) => rowOf(line).cells.length)).size > 1
}

function hasSecondHeader({ lines }: Structure): boolean {
  return lines.slice(2).some((line) => rowOf(line).values.every((cell) => /^:?-{3,}:?$/.test(cell)))
}

interface Line extends Span {
  readonly text: string
  readonly isRow: boolean
}

function linesOf({ text, tables }: Outline): readonly Line[] {
  const ends = new Set(tables.flatMap(({ spans }) => spans.map(({ to }) => to)))
  return [...text.matchAll(/[^\r\n]+/g)].map(({ 0: line, index: from }) => {
    const to = from + line.length
    return { from, to, text: line.replace(/^[\s>]+/, '').trimEnd(), isRow: ends.has(to) }
  })
}

/** Rows that fell out of their table, and prose that a table swallowed. */
function strayLines(merged: Outline, sides: readonly Outline[]): readonly Span[] {
  if (sides.every(({ tables }) => tables.length === 0)) return []
  const lines = sides.flatMap(linesOf)
  const textsOf = (isRow: boolean) =>
    new Set(lines.flatMap((line) => (line.isRow === isRow ? line.text : [])))
  const rows = textsOf(true)
  const others = textsOf(false)
  const haveTables = sides.every(({ tables }) => tables.length > 0)
  return linesOf(merged).filter(({ text, isRow }) =>
    isRow
      ? !text.includes('|') && others.has(text) && !rows.has(text)
      : haveTables && rows.has(text) && !others.has(text),
  )
}
