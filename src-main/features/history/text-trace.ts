/**
 * Follows a selection back through a note's versions, to the ones that added its parts.
 *
 * Each step undoes one revision. The parts that this revision inserted move from `present` to `added`. An insertion may have been a
 * move or a restore, though. So an added part stays a candidate, and returns to `present` if an older text turns out to have it.
 */

import { firstWhere } from '../../../src-shared/basics/collections.ts'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { diffWords, refineLengthMax } from '../../../src-shared/merging/diff.ts'
import type { Changes } from '../../../src-shared/notes/replicated/splice.ts'
import { replacementsOf } from './replacements.ts'

/**
 * Shorter text may equal deleted text by chance. It counts as moved only if it is a whole line that was inserted by the revision that
 * deleted it, or by the next. In UTF-16 units.
 */
export const movedLengthMin = 16
const movedLineLengthMin = 3
/** Bounds on the added parts that are still looked for in older versions: their number, and the length of their texts. */
const candidatesMax = 1_000
const comparedLengthMax = 16 * 2 ** 20
/** A longer passage that one revision replaced is not compared word by word. In UTF-16 units. */
export const rewordedLengthMax = 200_000

/** A part of the selection, at its range in the text that the walk has reached. */
export interface Part extends Span {
  /** Its start in the selection. */
  readonly offset: number
  /** The newest revision that moved or restored it. */
  readonly placedBy: number | null
}

export interface AddedPart extends Part {
  readonly rev: number
}

/** An added part that may turn out to be moved or restored text. `line` is what was inserted on its line, trimmed. */
interface Candidate {
  readonly line: Span & { readonly text: string; readonly isWhole: boolean }
  /** The note's whole text after the insertion. If an older text equals it, the revision restored that version. */
  readonly text: string
}

export class TextTrace {
  /** The parts that the text reached so far still has. */
  present: Part[]
  readonly added = new Set<AddedPart>()
  readonly #candidates = new Map<AddedPart, Candidate>()
  #text: string
  #comparedLength = 0

  constructor(text: string, selection: Span) {
    this.#text = text
    this.present = [{ ...selection, offset: 0, placedBy: null }]
  }

  /** Whether every part has its final origin, so that older versions need not be read. */
  get isDone(): boolean {
    return this.present.length === 0 && this.#candidates.size === 0
  }

  /** Steps back over the revision `rev`: `undoing` leads to the text `before`. */
  undo(rev: number, undoing: Changes, before: string): void {
    let shift = 0
    const replaced = replacementsOf(this.#text, undoing)
    const edits = replaced
      .flatMap((edit) => rewordingsIn(this.#text, edit))
      .map((edit) => {
        const shiftBefore = shift
        shift += edit.insert.length - (edit.to - edit.from)
        return { ...edit, shift: shiftBefore }
      })
    const count = this.#candidates.size
    const parts = this.present
    this.present = []
    for (const part of parts) {
      let { from } = part
      let next = firstWhere(edits, (edit) => edit.to > from)
      while (from < part.to) {
        const edit = edits[next]
        const isAdded = edit !== undefined && edit.from <= from
        const to = Math.min(part.to, isAdded ? edit.to : (edit?.from ?? part.to))
        const piece = { ...part, from, to, offset: part.offset + from - part.from }
        if (!isAdded) this.present.push(shiftPart(piece, edit?.shift ?? shift))
        else this.#recordAdded({ ...piece, rev }, edit)
        if (isAdded) next++
        from = to
      }
    }
    if (this.#candidates.size > count) this.#comparedLength += this.#text.length
    this.#resumeMovedParts(rev, edits, before)
    this.#text = before
  }

  /** Records each line of the part separately, because some lines of a moved passage may have been edited. */
  #recordAdded(part: AddedPart, edit: Span): void {
    const text = this.#text
    for (let from = part.from; from < part.to;) {
      const lineEnd = text.indexOf('\n', from) + 1 || text.length
      const lineStart = from === 0 ? 0 : text.lastIndexOf('\n', from - 1) + 1
      const start = Math.max(edit.from, lineStart)
      const end = Math.min(edit.to, lineEnd)
      const inserted = text.slice(start, end)
      const line = {
        from: end - inserted.trimStart().length,
        to: start + inserted.trimEnd().length,
      }
      const to = Math.min(part.to, lineEnd)
      const piece = { ...part, from, to, offset: part.offset + from - part.from }
      this.added.add(piece)
      const hasRoom =
        this.#candidates.size < candidatesMax && this.#comparedLength < comparedLengthMax
      if (line.to - line.from >= movedLineLengthMin && hasRoom) {
        const isWhole = text.slice(lineStart, lineEnd).trim() === inserted.trim()
        this.#candidates.set(piece, { line: { ...line, text: inserted.trim(), isWhole }, text })
      }
      from = to
    }
  }

  /** Returns a candidate to `present` if the revision `rev` deleted its text, or if `before` is the version that it restored. */
  #resumeMovedParts(
    rev: number,
    edits: readonly (Edit & { readonly shift: number })[],
    before: string,
  ): void {
    const deletions = edits.filter(({ insert }) => insert.length >= movedLineLengthMin)
    let compared: string | null = null
    let isRestored: boolean = false
    for (const [part, { line, text }] of this.#candidates) {
      if (text.length === before.length && text !== compared) {
        compared = text
        isRestored = text === before
      }
      let shift = isRestored && text === compared ? 0 : null
      for (const { from, insert, shift: by } of shift === null ? deletions : []) {
        const at = positionIn(insert, line, part.rev - rev <= 1)
        if (at >= 0) shift ??= from + by + at - line.from
      }
      const from = Math.max(part.from, line.from)
      const to = Math.min(part.to, line.to)
      if (shift === null || from >= to) continue
      this.#candidates.delete(part)
      this.added.delete(part)
      const offset = part.offset + from - part.from
      this.present.push(shiftPart({ from, to, offset, placedBy: part.placedBy ?? part.rev }, shift))
    }
  }
}

/**
 * `diff` replaces a long passage as a whole if a program has changed most of its lines, as by wrapping them anew. This finds the words
 * that really differ. If less than half of the passage is kept, it is another text, which shares words only by chance.
 */
function rewordingsIn(text: string, edit: Edit): readonly Edit[] {
  const { from, to, insert } = edit
  const longer = Math.max(to - from, insert.length)
  const shorter = Math.min(to - from, insert.length)
  if (longer <= refineLengthMax || longer > rewordedLengthMax || shorter < longer / 2) return [edit]
  const hunks = diffWords(text.slice(from, to), insert)
  const kept = hunks.reduce((rest, hunk) => rest - (hunk.to - hunk.from), to - from)
  if (kept < longer / 2) return [edit]
  return hunks.map((hunk) => ({
    from: from + hunk.from,
    to: from + hunk.to,
    insert: insert.slice(hunk.otherFrom, hunk.otherTo),
  }))
}

function shiftPart(part: Part, by: number): Part {
  return by === 0 ? part : { ...part, from: part.from + by, to: part.to + by }
}

/** The offset of an inserted line in a deleted text, or -1 if the line does not count as moved from there. */
function positionIn(
  deleted: string,
  { text, isWhole }: Candidate['line'],
  isJustDeleted: boolean,
): number {
  const at = deleted.indexOf(text)
  if (at < 0 || text.length >= movedLengthMin) return at
  return isJustDeleted && isWhole && deleted.split('\n').some((line) => line.trim() === text)
    ? at
    : -1
}
