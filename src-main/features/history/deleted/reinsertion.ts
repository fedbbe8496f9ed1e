/**
 * Computes the edit that puts a deleted passage back into the current text [H9]. A plain deletion whose surroundings are unchanged is
 * reversed exactly. Otherwise the whole lines or sentences are inserted where they used to be. Table rows and the texts of drawings
 * have rules of their own.
 */

import { copyBelow, isLive, typedTextOf } from '../../../../src-shared/drawings/element.ts'
import { isDrawing, layoutOf } from '../../../../src-shared/drawings/layout.ts'
import { parseDrawing, printDrawing } from '../../../../src-shared/drawings/stored.ts'
import type { Edit } from '../../../../src-shared/markdown/edits.ts'
import { countsUp } from '../../../../src-shared/markdown/list-numbers.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { changesOf, diff } from '../../../../src-shared/merging/diff.ts'
import { lineStart } from '../../../../src-shared/merging/outline.ts'
import { type Changes, splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { mapRange } from '../../../logic/edits/map-range.ts'
import { firstNumberAt, listAt, renumberLists } from '../list-numbers.ts'
import { composeChanges, replacementsOf } from '../replacements.ts'
import { reinsertRows } from './row-reinsertion.ts'

interface Insertion {
  readonly at: number
  readonly insert: string
}

export interface Reinsertion {
  readonly insert: string
  /** Inserts the passage into the current text, and renumbers its list. */
  readonly changes: Changes
  /** The passage's range after `changes`. */
  readonly range: Span
}

/** If the edited line is longer, only the sentences of the match come back, and not the whole line. In UTF-16 units. */
export const wholeLineLengthMax = 200

/** `old` has the words at `match`. `deletion` applies to `old`, and `later` leads from that result to the current text. */
export function reinsertPassage(
  old: string,
  match: Span,
  deletion: readonly Changes[],
  later: readonly Changes[],
): Reinsertion {
  const made = composeChanges(old, deletion)
  const after = splice(old, made)
  const since = composeChanges(after, later)
  const today = splice(after, since)
  const drawing = reinsertInDrawing(old, match, today)
  if (drawing !== null) {
    const { text, insert } = drawing
    const from = Math.max(0, text.indexOf(insert, layoutOf(text).sections.from))
    return { insert, changes: diff(today, text), range: { from, to: from + insert.length } }
  }
  const deletionEdits = replacementsOf(old, made)
  const laterEdits = replacementsOf(after, since)
  const positionToday = (at: number): number =>
    mapPosition(mapPosition(at, deletionEdits), laterEdits)
  const hits = editsOfPassage(old, match, deletionEdits)
  const deleted = spanWith(match, hits)
  const [hit] = hits
  const finish = (insertion: Insertion) => insertAndRenumber(old, match, today, insertion)
  const lines = hit?.insert === '' && hits.length === 1 ? wholeLines(old, hit) : null
  const passage = trimSpan(old, lines ?? deleted)
  const rows = reinsertRows(old, passage, today, positionToday(passage.from))
  if (rows !== null) return finish(rows)
  if (hit?.insert === '' && hits.length === 1) {
    // A plain deletion is reversed exactly if the text on both sides of it is unchanged.
    const at = positionToday(hit.from)
    const left = Math.max(1, hit.from - deleted.from)
    const right = Math.max(1, deleted.to - hit.to)
    const around = (text: string, from: number, to: number): string =>
      `${text.slice(Math.max(0, from - left), from)}\0${text.slice(to, to + right)}`
    if (around(old, hit.from, hit.to) === around(today, at, at)) {
      return finish({ at, insert: old.slice(hit.from, hit.to) })
    }
  }
  return finish(insertWholePassage(old, trimSpan(old, deleted), today, positionToday))
}

/**
 * The edits in the sentences of the match, and in those that these edits reach into. A version may be stored as a diff, which keeps the
 * letters that a passage happens to share with what was typed over it. The edit at the match is then only a piece of the deletion.
 */
function editsOfPassage(text: string, match: Span, edits: readonly Edit[]): readonly Edit[] {
  let found: readonly Edit[] = []
  while (true) {
    const spans = found.map((edit) => (edit.insert === '' ? wholeLines(text, edit) : null) ?? edit)
    const inner = trimSpan(text, spanWith(match, spans))
    const sentences = sentencesAround(text, inner, linesAround(text, inner))
    const touching = edits.filter(({ from, to }) => from <= sentences.to && sentences.from <= to)
    if (touching.length <= found.length) return found
    found = touching
  }
}

/** Widens the span to cover the edits, which are in order. */
function spanWith({ from, to }: Span, edits: readonly Span[]): Span {
  return { from: Math.min(from, edits[0]?.from ?? from), to: Math.max(to, edits.at(-1)?.to ?? to) }
}

/**
 * Table rows begin alike, so the diff of a deleted row may start in the middle of a line. Returns the equivalent deletion of whole
 * lines, or null if there is none.
 */
function wholeLines(text: string, { from, to }: Span): Span | null {
  const start = lineStart(text, from)
  const end = to - (from - start)
  const isSame = text[end - 1] === '\n' && text.slice(start, from) === text.slice(end, to)
  return isSame ? { from: start, to: end } : null
}

function insertAndRenumber(
  old: string,
  match: Span,
  today: string,
  insertion: Insertion,
): Reinsertion {
  const { at, insert } = insertion
  const range = { from: at, to: at + insert.length }
  const inserting = changesOf([{ from: at, to: at, insert }], today.length)
  const oldFirst = insert.includes('\n') ? firstNumberAt(old, match.from) : null
  if (oldFirst === null) return { insert, changes: inserting, range }
  const text = splice(today, inserting)
  const item = at + Math.max(insert.indexOf(old.slice(match.from, match.to)), insert.search(/\S/))
  const others = listAt(text, item)?.filter(({ from }) => from < range.from || from >= range.to)
  const [top] = others ?? []
  // The deletion may have left a gap. Otherwise the list must still count up.
  const oldNumbers = new Set(listAt(old, match.from)?.map(({ digits, words }) => digits + words))
  const isAsItWas = others?.every(({ digits, words }) => oldNumbers.has(digits + words))
  if (!isAsItWas && !countsUp(others ?? [])) return { insert, changes: inserting, range }
  const first = top !== undefined && top.from < at ? Number(top.digits) : oldFirst
  const numbering = renumberLists(text, [{ at: item, first }])
  const changes = composeChanges(today, [inserting, numbering])
  return { insert, changes, range: mapRange(range, numbering) }
}

/** Inserts the lines or sentences around the deleted range, with a separator, beside the text that is in their place now. */
function insertWholePassage(
  old: string,
  deleted: Span,
  today: string,
  positionToday: (at: number) => number,
): Insertion {
  const lines = linesAround(old, deleted)
  const isLong = lines.to - lines.from > wholeLineLengthMax
  const { from, to } = isLong ? sentencesAround(old, deleted, lines) : lines
  const passage = old.slice(from, to)
  const at = positionToday(from)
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
  if (at > lineStart(today, at)) return { at: lineEnd(today, at), insert: gap + passage }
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

/** Maps a position through the replacements. A position inside one of them goes to its start. */
function mapPosition(at: number, replacements: readonly Edit[]): number {
  let shift = 0
  for (const { from, to, insert } of replacements) {
    if (at <= from || at < to) return Math.min(at, from) + shift
    shift += insert.length - (to - from)
  }
  return at + shift
}

function trimSpan(text: string, { from, to }: Span): Span {
  const part = text.slice(from, to)
  return { from: to - part.trimStart().length, to: from + part.trimEnd().length }
}

function linesAround(text: string, { from, to }: Span): Span {
  return { from: lineStart(text, from), to: lineEnd(text, to) }
}

function lineEnd(text: string, at: number): number {
  const end = text.indexOf('\n', at)
  if (end < 0) return text.length
  return end > at && text[end - 1] === '\r' ? end - 1 : end
}

/**
 * Puts a drawing's deleted text back as an element of its scene, because a line in its Markdown sections alone would not show. Returns
 * null unless `match` lies in those sections. If no text element had the words, the current text is returned unchanged.
 */
function reinsertInDrawing(
  old: string,
  match: Span,
  today: string,
): { readonly text: string; readonly insert: string } | null {
  if (!isDrawing(old) || !isDrawing(today)) return null
  const { sections } = layoutOf(old)
  if (match.to <= sections.from || match.from >= sections.to) return null
  const unchanged = { text: today, insert: '' }
  const before = parseDrawing(old)
  const now = parseDrawing(today)
  if (!before.ok || !now.ok) return unchanged
  const words = old.slice(match.from, match.to).replace(/\r\n?/g, '\n')
  const element = before.value.elements.find(
    (each) => isLive(each) && typedTextOf(each).includes(words),
  )
  if (element === undefined) return unchanged
  const live = new Map(now.value.elements.filter(isLive).map((each) => [each.id, each]))
  const successor = live.get(element.id)
  const restored =
    successor === undefined ? { ...element, containerId: null } : copyBelow(successor, element)
  const elements = [...now.value.elements.filter((each) => each.id !== restored.id), restored]
  return { text: printDrawing({ ...now.value, elements }), insert: typedTextOf(element) }
}
