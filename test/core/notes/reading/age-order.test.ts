import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { AgeOrder } from '../../../../src-main/core/notes/reading/age-order.ts'
import { byAge } from '../../../../src-shared/notes/list-order.ts'

const age = fc.record({ id: fc.constantFrom(...'abcdefgh'), updatedAt: fc.constantFrom(...'123') })
const ages = fc.uniqueArray(age, { selector: ({ id }) => id })
const stateOf = (notes) => ({ notes: new Map(notes.map((note) => [note.id, note])) })

test('notes follow a cursor newest first, with edited notes in place of their applied notes', async () => {
  await fc.assert(
    fc.property(ages, ages, fc.option(age), (applied, edited, cursor) => {
      const visible = [...stateOf([...applied, ...edited]).notes.values()]
      const expected = visible
        .filter((each) => cursor === null || byAge(cursor, each) < 0)
        .sort(byAge)
      expect([...new AgeOrder().after(cursor, stateOf(applied), 1, edited)]).toEqual(expected)
    }),
  )
})

test('the notes are read once for each applied index', () => {
  const order = new AgeOrder()
  const state = stateOf([{ id: 'a', updatedAt: '1' }])
  const idsAt = (index) => Array.from(order.after(null, state, index, []), ({ id }) => id)
  expect(idsAt(1)).toEqual(['a'])
  state.notes.set('b', { id: 'b', updatedAt: '2' })
  expect([idsAt(1), idsAt(2)]).toEqual([['a'], ['b', 'a']])
})
