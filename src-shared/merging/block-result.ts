/** The merge result for one block of the base: it is deleted, becomes one text, or is kept in two versions. */
import type { Span } from '../markdown/span.ts'
import { type Addition, additionOf } from './additions.ts'
import type { Block } from './blocks.ts'
import {
  type Fragment,
  type Range,
  type TextVersion,
  type TextVersions,
  textOfRange,
} from './fragments.ts'
import { mergeWords } from './merge-words.ts'
import type { MergeConflict } from './merged-text.ts'
import { isHeadOfTable, levelOf, type Segment } from './segments.ts'
import { rowOf } from './structures/table-readings.ts'
import { mergeCell } from './structures/tables.ts'
import { mapThree, otherSide, type Side, type Three } from './three.ts'

/** Consecutive fragments of the result. `conflict` is null if they are not a conflict. */
export interface Stretch {
  readonly fragments: readonly Fragment[]
  readonly conflict: Omit<MergeConflict, 'merged'> | null
}

/** Whether one side deleted the block and the other deleted or changed it. New segments beside it may then be versions of it. */
export function isContested(block: Block | undefined, result: Result | undefined): boolean {
  if (block === undefined) return false
  const deleters = Number(block.committed === null) + Number(block.ours === null)
  return deleters === 2 || (deleters === 1 && result?.kind === 'stands')
}

export function isMoved({ committed, ours }: Block): boolean {
  return committed?.isMoved === true || ours?.isMoved === true
}

/** The merge result of one block. */
export type Result =
  | { readonly kind: 'gone' }
  | ({ readonly kind: 'stands' } & Stretch)
  /** Both versions are kept whole. */
  | { readonly kind: 'versions' }

export function resultOf(versions: TextVersions, block: Block, isRetained: boolean): Result {
  const { committed, ours } = block
  const fragment = { base: block, committed, ours, isVersion: false }
  const stands = (text: string, conflict: Stretch['conflict'] = null): Result => ({
    kind: 'stands',
    fragments: [{ ...fragment, text }],
    conflict,
  })
  if (committed === null || ours === null) {
    const left = committed ?? ours
    if (left === null || !isRetained) return { kind: 'gone' }
    return stands(textOfRange(versions[committed === null ? 'ours' : 'committed'], left))
  }
  const before = textOfRange(versions.base, block)
  const text = textOfRange(versions.committed, committed)
  const ourText = textOfRange(versions.ours, ours)
  if (text === ourText || ourText === before) return stands(text)
  if (text === before) return stands(ourText)
  const conflict = {
    base: spanOf(versions.base, block),
    committed: spanOf(versions.committed, committed),
    ours: spanOf(versions.ours, ours),
  }
  const { segments } = versions.base
  const isNamed = isHead(segments, block)
  const isRow = block.to - block.from === 1 && segments[block.from]?.form === 'row'
  const merged = isRow
    ? mergeRows([before, text, ourText], isNamed)
    : mergeWords(before, text, ourText)
  if (merged !== null) {
    // A header is always reported, because an own column name may have replaced the committed one.
    const isOfOne = !isNamed && (merged === text || merged === ourText)
    return stands(merged, isOfOne ? null : conflict)
  }
  // Front matter keys are unique, so the later value wins.
  if (versions.base.segments[block.from]?.form === 'field') return stands(ourText, conflict)
  return { kind: 'versions' }
}

/** One side's version of a block, without the segments that it left unchanged and the other side deleted or rewrote. */
export function versionsIn(versions: TextVersions, side: Side, block: Block): readonly Addition[] {
  const rival = otherSide(side)
  const { from, to } = block[side] ?? { from: 0, to: 0 }
  const made = Array.from({ length: to - from }, (_, at) =>
    additionOf(side, versions[side], from + at, 'version'),
  )
  const other = block[rival]
  if (other === null) return made
  const textsIn = ({ segments }: TextVersion, range: Range) =>
    new Set(segments.slice(range.from, range.to).map(({ text }) => text))
  const before = textsIn(versions.base, block)
  const others = textsIn(versions[rival], other)
  return made.filter(({ fragments }) => {
    const text = fragments[0]?.text ?? ''
    return !before.has(text) || others.has(text)
  })
}

export function spanOf({ text, segments }: TextVersion, { from, to }: Range): Span {
  const start = segments[from]?.from ?? text.length
  return { from: start, to: segments[to - 1]?.to ?? start }
}

/** Whether the range is a table's header row or delimiter row. */
function isHead(segments: readonly Segment[], { from, to }: Range): boolean {
  return to - from === 1 && (isHeadOfTable(segments, from) || isHeadOfTable(segments, from - 1))
}

export function isHeading({ segments }: TextVersion, at: number): boolean {
  const segment = segments[at]
  return segment !== undefined && levelOf(segment) > 0
}

/**
 * Merges a row that is not part of a table which all three texts have, such as one that moved into another table.
 * Cell by cell; null on a conflict. A table can have only one header, so there `ours`, the later edit, wins.
 */
function mergeRows(lines: Three<string>, isHeaderRow: boolean): string | null {
  const rows = mapThree(lines, (line) => rowOf(line).cells)
  const [, , ours] = lines
  if (rows.some(({ length }) => length !== rows[2].length))
    return mergeWords(...lines) ?? (isHeaderRow ? ours : null)
  const cells = rows[2].map((cell, at) => {
    if (isHeaderRow && /^[\s:-]+$/.test(cell)) return cell
    return mergeCell(mapThree(rows, (each) => each[at])) ?? (isHeaderRow ? cell : null)
  })
  return cells.includes(null) ? null : `${/^\s*/.exec(ours)?.[0]}|${cells.join('|')}|`
}
