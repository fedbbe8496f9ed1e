import { expect, test } from 'vitest'
import { hasLongMark, needsMark } from '../../../src-renderer/notes/badge.tsx'

test.each([
  [false, { state: 'all', holders: 3, members: 3 }],
  [false, { state: 'safe', holders: 2, members: 3 }],
  [false, { state: 'safe', holders: null, members: 3 }],
  [false, { state: 'safe', holders: 2, members: 3, filesOn: 2 }],
  [false, { state: 'saved', holders: 1, members: 1 }],
  [true, { state: 'saved', holders: 0, members: 1, filesOn: 0 }],
  [true, { state: 'saved', holders: 1, members: 2 }],
  [true, { state: 'saved', holders: 1, members: 3, filesOn: 1 }],
  [true, { state: 'saved', holders: 1, members: 5, carriedBy: ['2'] }],
  [true, { state: 'unsaved', holders: 0, members: 1 }],
  [true, { state: 'unsaved', holders: 0, members: 3 }],
] as const)('whether a row is marked is %s for %o', (isMarked, durability) => {
  expect(needsMark(durability)).toBe(isMarked)
})

test.each([
  [false, { state: 'saved', holders: 1, members: 2 }],
  [false, { state: 'safe', holders: 2, members: 3, filesOn: 2 }],
  [true, { state: 'saved', holders: 1, members: 3, filesOn: 1 }],
  [true, { state: 'saved', holders: 1, members: 5, carriedBy: ['2'] }],
] as const)('whether the mark leaves no room for “Open on” is %s for %o', (isLong, durability) => {
  expect(hasLongMark(durability)).toBe(isLong)
})
