import { expect, test } from 'vitest'
import {
  followedRestoresMax,
  presentId,
  restoredId,
} from '../../../src-shared/notes/restored-id.ts'

test('a link by id follows its note through exactly the stated number of restores', () => {
  const ids = ['a'.repeat(32)]
  while (ids.length < followedRestoresMax + 2)
    ids.push(restoredId(ids[0], (id) => ids.includes(id)))
  const found = ids.map((now) => presentId(ids[0], (id) => id === now))
  expect(found).toEqual([...ids.slice(0, -1), ids[0]])
})
