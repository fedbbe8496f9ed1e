import { expect, test } from 'vitest'
import {
  namedLists,
  namedListsMax,
} from '../../../../src-renderer/features/switcher/named-lists.ts'
import { titleOf } from '../../../../src-renderer/notes/browse.ts'

const found = (typed: string) =>
  namedLists(['Seafood', 'Home/Food', 'Café'], ['food', 'food/sweet'], typed).map(titleOf)

test('notebooks and tags are found by their name or path, the exact name first', () => {
  expect(found('food')).toEqual(['Home/Food', '#food', '#food/sweet', 'Seafood'])
  expect(found('#food')).toEqual(['#food', '#food/sweet'])
  expect(found('home / fo')).toEqual(['Home/Food'])
  expect(found('cafe')).toEqual(['Café'])
  expect(found('fd')).toEqual([])
})

test('no more than the limit are offered', () => {
  const tags = Array.from({ length: namedListsMax + 1 }, (_, at) => `tag${at}`)
  expect(namedLists([], tags, 'tag')).toHaveLength(namedListsMax)
})
