/** Computes the edit that reinserts a deleted passage into the current text [H9]. */

import { layoutOf } from '../../../../src-shared/drawings/layout.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { type Changes, splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { mapRange } from '../../../logic/edits/map-range.ts'
import { firstItemAt, firstNumberAt, numberingFrom } from '../list-numbers.ts'
import { changesOf, composed, type Replacement, replacementsOf } from '../replacements.ts'
import { returningRows } from './returning-rows.ts'
import { returningText } from './returning-texts.ts'

interface Insertion {
  readonly at: number
  readonly insert: string
}

export interface Reinsertion {
  readonly insert: string
  /** Inserts it into today's text, and renumbers its list. */
  readonly changes: Changes
  /** Where it stands afterwards. */
  readonly range: Span
}

/** Of a longer line that was edited, only the sentences of the match come back. In UTF-16 units. */
export const wholeLineLengthMax = 200

/** `old` has the words at `match`. `deletion` applies to `old`, and `later` leads from that result to the current text. */
export function reinsertion(
  old: string,
  match: Span,
  deletion: readonly Changes[],
  later: readonly Changes[],
): Reinsertion {
  const made = composed(old, deletion)
  const after = splice(old, made)
  const since = composed(after, later)
  const today = splice(after, since)
  const drawing = returningText(old, match, today)
  if (drawing !== null) {
    const { text, insert } = drawing
    const from = Math.max(0, text.indexOf(insert, layoutOf(text).sections.from))
    return { insert, changes: diff(today, text), range: { from, to: from + insert.length } }
  }
  const first = replacementsOf(old, made)
  const second = replacementsOf(after, since)
  const place = (at: number): number => mapped(mapped(at, first), second)
  const hits = first.filter(({ from, to }) => from < match.to && match.from < to)
  const gone = {
    from: Math.min(match.from, hits[0]?.from ?? match.from),
    to: Math.max(match.to, hits.at(-1)?.to ?? match.to),
  }
  const [hit] = hits
  const fitted = (insertion: Insertion) => renumbered(old, match, today, insertion)
  const lines = hit?.insert === '' && hits.length === 1 ? wholeLines(old, hit) : null
  const passage = trimmed(old, lines ?? gone)
  const rows = returningRows(old, passage, today, place(passage.from))
  if (rows !== null) return fitted(rows)
  if (hit?.insert === '' && hits.length === 1) {
    // A plain deletion is taken back exactly, if what stood on both sides of it still does.
    const at = place(hit.from)
    const left = Math.max(1, hit.from - gone.from)
    const right = Math.max(1, gone.to - hit.to)
    const around = (text: string, from: number, to: number): string =>
      `${text.slice(Math.max(0, from - left), from)}\0${text.slice(to, to + right)}`
    if (around(old, hit.from, hit.to) === around(today, at, at)) {
      return fitted({ at, insert: old.slice(hit.from, hit.to) })
    }
  }
  return fitted(asPassage(old, trimmed(old, gone), today, place))
}

/** The same deletion from the start of a line, if it can be told that way: rows begin alike. */
function wholeLines(text: string, { from, to }: Span): Span | null {
  const start = lineStart(text, from)
  const end = to - (from - start)
  const isSame = text[end - 1] === '\n' && text.slice(start, from) === text.slice(end, to)
  return isSame ? { from: start, to: end } : null
}

function renumbered(old: string, match: Span, today: string, insertion: Insertion): Reinsertion {
  const { at, insert } = insertion
  const range = { from: at, to: at + insert.length }
  const inserting = changesOf([{ from: at, to: at, insert }], today.length)
  const oldFirst = insert.includes('\n') ? firstNumberAt(old, match.from) : null
  if (oldFirst === null) return { insert, changes: inserting, range }
  const text = splice(today, inserting)
  const item = at + Math.max(insert.indexOf(old.slice(match.from, match.to)), insert.search(/\S/))
  const top = firstItemAt(text, item)
  const first = top !== undefined && top.from < at ? top.value : oldFirst
  const numbering = numberingFrom(text, [{ at: item, first }])
  const changes = composed(today, [inserting, numbering])
  return { insert, changes, range: mapRange(range, numbering) }
}

/** Whole lines or sentences, before those that stand at their place today. */
function asPassage(
  old: string,
  gone: Span,
  today: string,
  place: (at: number) => number,
): Insertion {
  const lines = { from: lineStart(old, gone.from), to: lineEnd(old, gone.to) }
  const isLong = lines.to - lines.from > wholeLineLengthMax
  const { from, to } = isLong ? sentencesAround(old, gone, lines) : lines
  const passage = old.slice(from, to)
  const at = place(from)
  const isInLine = at > lineStart(today, at) || at < lineEnd(today, at)
  if ((from > lines.from || to < lines.to) && isInLine) {
    const isAfterWord = /\S/.test(today.charAt(at - 1))
    const isBeforeWord = /\S/.test(today.charAt(at))
    return { at, insert: `${isAfterWord ? ' ' : ''}${passage}${isBeforeWord ? ' ' : ''}` }
  }
  const lineBreak = /\r?\n/.exec(today)?.[0] ?? /\r?\n/.exec(old)?.[0] ?? '\n'
  const isParagraph =
    /^\r?\n\r?\n/.test(old.slice(to, to + 4)) || /\n\r?\n$/.test(old.slice(0, from).slice(-3))
  const isItem = /^\s*(?:[-*+|>]|\d+[.)])\s/.test(passage)
  const gap = lineBreak.repeat(isParagraph && !isItem ? 2 : 1)
  if (at > lineStart(today, at) && at === lineEnd(today, at)) return { at, insert: gap + passage }
  return { at: lineStart(today, at), insert: passage + (isInLine ? gap : lineBreak) }
}

function sentencesAround(text: string, inner: Span, lines: Span): Span {
  const ends = /[.!?]\s+|[。！？]/g
  const before = [...text.slice(lines.from, inner.from).matchAll(ends)].at(-1)
  const [after] = text.slice(inner.to - 1, lines.to).matchAll(ends)
  return {
    from: lines.from + (before === undefined ? 0 : before.index + before[0].length),
    to: after === undefined ? lines.to : inner.to + after.index,
  }
}

/** A position inside a replacement goes to its start. */
function mapped(at: number, replacements: readonly Replacement[]): number {
  let shift = 0
  for (const { from, to, insert } of replacements) {
    if (at <= from || at < to) return Math.min(at, from) + shift
    shift += insert.length - (to - from)
  }
  return at + shift
}

function trimmed(text: string, { from, to }: Span): Span {
  const part = text.slice(from, to)
  return { from: to - part.trimStart().length, to: from + part.trimEnd().length }
}

function lineStart(text: string, at: number): number {
  return at === 0 ? 0 : text.lastIndexOf('\n', at - 1) + 1
}

function lineEnd(text: string, at: number): number {
  const end = text.indexOf('\n', at)
  if (end < 0) return text.length
  return end > at && text[end - 1] === '\r' ? end - 1 : end
}
