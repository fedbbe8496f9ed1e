import { expect, test } from 'vitest'
import { choosePart } from './sweep-parts.ts'

test.each([
  [[], '1\n', { part: 1, next: 2 }],
  [[], '4\r\n', { part: 4, next: 1 }],
  [[], '5\n', { part: 1, next: 2 }],
  [[], '<<<<<<< ours', { part: 1, next: 2 }],
  [['4'], '2\n', { part: 4, next: null }],
  [['all'], '2\n', { part: 'all', next: null }],
])('with the arguments %j and %j stored, a sweep of four parts runs %o', (args, stored, choice) => {
  expect(choosePart(args, stored, 4)).toEqual(choice)
})

test.each(['0', '5', '1.5', 'mirror', '1 2'])('the part %s of four is an error', (text) => {
  expect(() => choosePart(text.split(' '), '1', 4)).toThrow(`from 1 to 4, not “${text}”`)
})
