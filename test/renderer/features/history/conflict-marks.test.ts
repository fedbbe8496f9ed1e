import { EditorState } from '@codemirror/state'
import { expect, test } from 'vitest'
import {
  conflictMarks,
  conflictMarksMax,
  highlightsIn,
  markAtCursor,
  marksFor,
  noMarks,
  setMarks,
} from '../../../../src-renderer/features/history/conflict-marks.ts'
import type { Review } from '../../../../src-shared/ipc/history.ts'

/** Conflicts at "milk" in "eggs\n- milk". */
function reviews(count = 1): readonly Review[] {
  const place = { mine: '', theirs: '', now: 'milk', before: '- ', after: '', from: 7, to: 11 }
  const common = { id: '3', rev: 3, deviceId: '1', at: '', base: 1, others: [] }
  return [{ kind: 'text', ...common, over: [2, 2], places: Array(count).fill(place) }]
}

const stateOf = (doc: string) => EditorState.create({ doc, extensions: conflictMarks })

test('a mark follows edits, and a response from before them does not move it back', () => {
  const start = stateOf('eggs\n- milk')
  const effects = setMarks.of({ ...noMarks, marks: marksFor(start, reviews()) })
  const changes = [
    { from: 0, insert: 'six ' },
    { from: 9, insert: 'XX' },
  ]
  const { state } = start.update({ effects }).state.update({ changes, selection: { anchor: 12 } })
  const mark = { review: '3', place: 0, from: 11, to: 17 }
  expect(marksFor(state, reviews())).toEqual([mark])
  expect(markAtCursor(state)).toEqual(mark)
  expect(markAtCursor(state.update({ selection: { anchor: 0 } }).state)).toBeNull()
})

test('if the text has moved before the first response, the nearest equal passage is marked, or none', () => {
  expect(marksFor(stateOf('six eggs\n- milk\n- milk'), reviews())).toMatchObject([
    { from: 11, to: 15 },
  ])
  expect(marksFor(stateOf('eggs'), reviews())).toEqual([])
})

test('indentation is not highlighted, nor are lines out of sight', () => {
  const doc = '- a\n  - b\n  \n\t- c d'
  const marks = [{ review: '3', place: 0, from: 2, to: doc.length - 2 }]
  const { state } = stateOf(doc).update({ effects: setMarks.of({ ...noMarks, marks }) })
  const shown = (end: number) =>
    highlightsIn(state, { from: 0, to: end }).map(({ from, to }) => doc.slice(from, to))
  expect(shown(doc.length)).toEqual(['a', '- b', '- c'])
  expect(shown(3)).toEqual(['a'])
})

test('the number of marks is limited', () => {
  for (const count of [conflictMarksMax, conflictMarksMax + 1]) {
    expect(marksFor(stateOf('eggs\n- milk'), reviews(count))).toHaveLength(conflictMarksMax)
  }
})
