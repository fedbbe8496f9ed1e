import { expect, test } from 'vitest'
import { mapRange } from '../../../src-main/logic/edits/map-range.ts'
import { type Changes, replacing } from '../../../src-shared/notes/replicated/splice.ts'

const length = 'one\ntwo\nthree\nfour'.length
const on = (from: number, to: number, insert = ''): Changes => replacing(length, from, to, insert)

test('insertions at the edges of a range extend it, and a replaced neighbor does not', () => {
  const position = { from: 4, to: 7 }
  expect(mapRange(position, on(4, 4, 'xx'))).toEqual({ from: 4, to: 9 })
  expect(mapRange(position, on(7, 7, 'xx'))).toEqual({ from: 4, to: 9 })
  expect(mapRange({ from: 10, to: 12 }, on(0, 2, 'x'))).toEqual({ from: 9, to: 11 })
  expect(mapRange(position, on(0, 4, 'xx'))).toEqual({ from: 2, to: 5 })
  expect(mapRange(position, on(7, 8, 'xx'))).toEqual({ from: 4, to: 7 })
  expect(mapRange(position, on(5, 6, ''))).toEqual({ from: 4, to: 6 })
  expect(mapRange(position, on(2, 9, 'xx'))).toEqual({ from: 4, to: 4 })
})
