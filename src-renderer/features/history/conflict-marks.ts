/** Marks the unresolved conflicts in the text of a note. The marks follow edits, and never change the text. */
import {
  type EditorState,
  type Extension,
  Prec,
  StateEffect,
  StateField,
  type Text,
} from '@codemirror/state'
import { Decoration, EditorView } from '@codemirror/view'
import type { ConflictExcerpt, Review } from '../../../src-shared/ipc/history.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'

export interface MarkedConflict {
  /** `Review.id`, or `carriedReview`. */
  readonly review: string
  /** The position among that review's conflicts. */
  readonly place: number
}

export interface ConflictMark extends MarkedConflict, Span {}

interface MarkState {
  readonly marks: readonly ConflictMark[]
  readonly open: (place: MarkedConflict) => void
}

/** Stands for the review id of conflicts among carried edits, which devices exchanged without a majority. They have no review yet. */
export const carriedReview = 'carried'

/** Further conflicts get no mark, and appear only in the review dialog. */
export const conflictMarksMax = 100

export const noMarks: MarkState = { marks: [], open: () => undefined }
export const setMarks = StateEffect.define<MarkState>()

const field = StateField.define<MarkState>({
  create: () => noMarks,
  update: (marked, { effects, changes }) => {
    const set = effects.findLast((effect) => effect.is(setMarks))
    if (set !== undefined) return set.value
    if (changes.empty || marked.marks.length === 0) return marked
    // Text typed at an edge belongs to the conflict, as it does when a version is chosen.
    const marks = marked.marks.map((mark) => ({
      ...mark,
      from: changes.mapPos(mark.from, -1),
      to: changes.mapPos(mark.to, 1),
    }))
    return { ...marked, marks }
  },
})

export function markStateOf(state: EditorState): MarkState {
  return state.field(field, false) ?? noMarks
}

/** The first mark of each conflict. A conflict has several if its versions lie apart. */
export function firstMarksOf(state: EditorState): readonly ConflictMark[] {
  const { marks } = markStateOf(state)
  return marks.filter(
    ({ review, place }, at) => review !== marks[at - 1]?.review || place !== marks[at - 1]?.place,
  )
}

const highlight = Decoration.mark({ class: 'conflict-text' })

/** The marked part of each line that `range` touches, without the line's indentation. */
export function highlightsIn(state: EditorState, range: Span): readonly Span[] {
  const spans: Span[] = []
  for (const mark of markStateOf(state).marks) {
    const end = Math.min(mark.to, range.to, state.doc.length)
    for (let at = Math.max(mark.from, range.from); at < end;) {
      const line = state.doc.lineAt(at)
      const from = Math.max(mark.from, line.from + line.text.search(/[^ \t]|$/))
      const to = Math.min(mark.to, line.to)
      if (from < to) spans.push({ from, to })
      at = line.to + 1
    }
  }
  return spans
}

/** The highlights are the innermost elements, so that they do not split the cells of a table. */
export const conflictMarks: Extension = [
  field,
  Prec.highest(
    EditorView.decorations.of(({ state, viewport }) =>
      Decoration.set(
        highlightsIn(state, viewport).map(({ from, to }) => highlight.range(from, to)),
        true,
      ),
    ),
  ),
]

/**
 * Places a mark for each conflict that the device reports. The device's offsets lag behind while the user types. If they do not fit,
 * an existing mark stays where the edits have moved it, and a new one goes to the nearest occurrence of its text.
 */
export function marksFor(
  state: EditorState,
  reviews: readonly Review[],
  carried: readonly ConflictExcerpt[] = [],
): readonly ConflictMark[] {
  const committed = reviews.flatMap((each) =>
    (each.kind === 'text' ? (each.places ?? []) : []).flatMap((conflict, place) => {
      const others = (conflict.elsewhere ?? []).map((part) => ({ ...part, before: '', after: '' }))
      return [conflict, ...others].map((part) => ({ review: each.id, place, conflict: part }))
    }),
  )
  const waiting = carried.map((conflict, place) => ({ review: carriedReview, place, conflict }))
  const conflicts = [...committed, ...waiting]
  const unused = new Set(markStateOf(state).marks)
  return conflicts.slice(0, conflictMarksMax).flatMap(({ review, place, conflict }) => {
    const old = [...unused].find((mark) => mark.review === review && mark.place === place)
    if (old !== undefined) unused.delete(old)
    const span = isInPlace(state.doc, conflict)
      ? conflict
      : (old ?? findNearest(state.doc, conflict))
    return span === null ? [] : { review, place, from: span.from, to: span.to }
  })
}

/** The editor has line feeds where an old file has carriage returns. */
function withLineFeeds(text: string): string {
  return text.replaceAll('\r', '\n')
}

function isInPlace(doc: Text, { from, to, before, now, after }: ConflictExcerpt): boolean {
  if (to > doc.length) return false
  const found = doc.sliceString(from - before.length, to + after.length)
  return withLineFeeds(found) === withLineFeeds(before + now + after)
}

function findNearest(doc: Text, { from, before, now, after }: ConflictExcerpt): Span | null {
  const text = withLineFeeds(doc.toString())
  const excerpt = withLineFeeds(before + now + after)
  const [start] = [text.lastIndexOf(excerpt, from), text.indexOf(excerpt, from)]
    .filter((at) => at >= 0)
    .map((at) => at + before.length)
    .sort((one, other) => Math.abs(one - from) - Math.abs(other - from))
  return start === undefined ? null : { from: start, to: start + now.length }
}

export function markAtCursor(state: EditorState): ConflictMark | null {
  const { head } = state.selection.main
  return markStateOf(state).marks.find(({ from, to }) => from <= head && head <= to) ?? null
}
