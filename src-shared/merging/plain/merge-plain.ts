/** The plain merge by whole lines, for changes that lie apart [M3]. */
import { firstWhere, runsOf } from '../../basics/collections.ts'
import type { Span } from '../../markdown/span.ts'
import { lineStart, type Outline } from '../outline.ts'
import { applyReplacements } from '../replacements.ts'
import { mapThree, type Side, type Three } from '../three.ts'
import { itemComparisonKey } from '../tokens.ts'
import { type Lines, lineChanges, splitLines } from './line-changes.ts'

/** Replaces a span of the base. */
interface Edit extends Span {
  readonly side: Side
  readonly text: string
  /** The keys of the lines that it adds. */
  readonly added: readonly string[]
  /** Whether its first line, or a blank last one, can be read as unchanged. */
  readonly keepsFirst: boolean
  readonly keepsLast: boolean
}

/** Null unless the merge is clean and unambiguous. The caller applies the last check. */
export function mergePlain(versions: Three<Outline>): string | null {
  const [base, committed, ours] = mapThree(versions, ({ text }) => splitLines(text))
  const edits = [...editsOf(base, committed, 'committed'), ...editsOf(base, ours, 'ours')]
  edits.sort((a, b) => a.from - b.from || a.to - b.to)
  if (!edits.every((edit, at) => at === 0 || areApart(edits[at - 1] as Edit, edit))) return null
  const [old] = versions
  const nested = old.lists.filter(({ items }) => items.some(({ depth }) => depth > 0))
  const isShared = (structure: Span) => {
    const lines = wholeLines(old.text, structure)
    return haveBothSides(editsAt(lines, edits).filter((edit) => !onlyBorders(lines, edit)))
  }
  if ([...old.tables, ...old.viewSpecs, ...nested].some(isShared)) return null
  const byList = old.lists.map((list) => editsAt(wholeLines(old.text, list), edits))
  if (byList.some((group) => addSameLine(group, Infinity))) return null
  // Outside a list, additions that begin differently stay whole, whatever lines they share.
  if (neighboring(old.text, edits).some((group) => addSameLine(group, 1))) return null
  return applyReplacements(old.text, edits).text
}

function editsOf(base: Lines, changed: Lines, side: Side): readonly Edit[] {
  const starts = [0]
  for (const line of base.texts) starts.push((starts.at(-1) as number) + line.length)
  return lineChanges(base, changed).map(({ from, to, otherFrom, otherTo }) => {
    const before = base.texts.slice(from, to)
    const after = changed.texts.slice(otherFrom, otherTo)
    return {
      side,
      from: starts[from] as number,
      to: starts[to] as number,
      text: after.join(''),
      added: changed.keys.slice(otherFrom, otherTo).filter(hasWords),
      keepsFirst: before[0] === after[0],
      keepsLast: before.at(-1) === after.at(-1) && base.keys[to - 1] === '',
    }
  })
}

function hasWords(line: string): boolean {
  return /[\p{L}\p{N}\p{ExtPict}]/u.test(line)
}

/** Whether an unchanged line stands between two edits. */
function areApart(first: Edit, second: Edit): boolean {
  if (first.to !== second.from) return first.to < second.from
  return first.keepsLast || second.keepsFirst
}

function wholeLines(text: string, { from, to }: Span): Span {
  return { from: lineStart(text, from), to: text.indexOf('\n', to) + 1 || text.length }
}

/** The edits within the span and at its edges. */
function editsAt({ from, to }: Span, edits: readonly Edit[]): readonly Edit[] {
  return edits.slice(
    firstWhere(edits, (edit) => edit.to >= from),
    firstWhere(edits, (edit) => edit.from > to),
  )
}

/** Whether an edit at the edge of the span leaves the line next to it unchanged. */
function onlyBorders({ from, to }: Span, edit: Edit): boolean {
  return (edit.to === from && edit.keepsLast) || (edit.from === to && edit.keepsFirst)
}

/** Groups the edits that only blank lines separate. */
function neighboring(text: string, edits: readonly Edit[]): readonly (readonly Edit[])[] {
  return runsOf(edits, (last, edit) => text.slice(last.to, edit.from).trim() === '')
}

function haveBothSides(edits: readonly Edit[]): boolean {
  return edits.some(({ side }) => side === 'committed') && edits.some(({ side }) => side === 'ours')
}

/** Whether the other side also adds one of the first `count` lines of an edit. */
function addSameLine(edits: readonly Edit[], count: number): boolean {
  if (!haveBothSides(edits)) return false
  const additionsOf = (side: Side) =>
    new Set(edits.flatMap((edit) => (edit.side === side ? edit.added.map(itemComparisonKey) : [])))
  const byOther = { committed: additionsOf('ours'), ours: additionsOf('committed') }
  return edits.some(({ side, added }) =>
    added.slice(0, count).some((line) => byOther[side].has(itemComparisonKey(line))),
  )
}
