import { expect, test } from 'vitest'
import {
  filterUnmarked,
  rescueMarksMax,
  withMarks,
} from '../../../src-main/logic/edits/parcels/rescue-marks.ts'
import { fieldLengthMax } from '../../../src-shared/notes/replicated/limits.ts'

const noteId = '1'.repeat(32)

function edit(seq: number, second: number, client = '7') {
  return { noteId, client, seq, at: new Date(Date.UTC(2026, 0, 1, 0, 0, second)).toISOString() }
}

test('a mark covers the earlier edits of its author in its note, and no others [G13]', () => {
  const value = withMarks(undefined, [edit(1, 10), edit(3, 30)])
  const others = [edit(4, 40), edit(2, 20, '8'), { ...edit(2, 20), noteId: '2'.repeat(32) }]
  expect(filterUnmarked([edit(1, 10), edit(2, 20), ...others], value)).toEqual(others)
  expect(withMarks(value, [edit(2, 20)])).toBe(value)
})

test('a mark does not cover a reused seq, but covers one from before a clock change', () => {
  const value = withMarks(undefined, [edit(3, 30)])
  const again = [edit(2, 50), edit(3, 51)]
  expect(filterUnmarked(again, value)).toEqual(again)
  expect(filterUnmarked([edit(2, 50), edit(3, 30)], value)).toEqual([])
})

test('the newest marks fit a field', () => {
  const edits = Array.from({ length: rescueMarksMax + 1 }, (_, at) =>
    edit(Number.MAX_SAFE_INTEGER, at, String(Number.MAX_SAFE_INTEGER - at)),
  )
  const value = withMarks(undefined, edits)
  expect(value.length).toBeLessThanOrEqual(fieldLengthMax)
  expect(filterUnmarked(edits, value)).toEqual([edits[0]])
})

test('a value that holds no marks covers nothing', () => {
  for (const value of [undefined, true, '', 'a/b', `${noteId}/7/x/y`]) {
    expect(filterUnmarked([edit(1, 1)], value)).toHaveLength(1)
  }
})
