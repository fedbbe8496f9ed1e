import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Groupings, placedNotesMax } from '../../../../src-main/core/notes/reading/groupings.ts'

function shelf() {
  const notes = new Map<string, number[]>()
  const read: string[] = []
  const rules = {
    rowsOf: (id: string) => {
      read.push(id)
      return notes.get(id) ?? []
    },
    keyOf: (row: number) => String(row % 3),
    compare: (a: number, b: number) => a - b,
  }
  const groupings = new Groupings(() => notes.keys())
  const set = (id: string, rows: number[] | null) => {
    if (rows === null) notes.delete(id)
    else notes.set(id, rows)
    groupings.changed(id)
  }
  const plain = () => Map.groupBy([...notes.values()].flat().sort(rules.compare), rules.keyOf)
  return {
    groupings,
    read,
    set,
    plain,
    get: (version?) => groupings.get('a', { ...rules, version }),
  }
}

const step = fc.oneof(
  fc.record({ id: fc.constantFrom(...'abcde'), rows: fc.option(fc.array(fc.nat(9))) }),
  fc.constantFrom('ask', 'ask', 'prepare', 'replace'),
)

test('the groups are those of the present notes, also after changes between two slices', async () => {
  await fc.assert(
    fc.asyncProperty(fc.array(step, { size: 'medium' }), async (steps) => {
      const { groupings, set, plain, get } = shelf()
      const preparing = []
      for (const each of [...steps, 'ask']) {
        if (each === 'ask') expect(get().groups()).toEqual(plain())
        else if (each === 'prepare') preparing.push(get().prepare(() => Promise.resolve()))
        else if (each === 'replace') groupings.replaced()
        else set(each.id, each.rows)
        await Promise.resolve()
      }
      await Promise.all(preparing)
      expect(get().groups()).toEqual(plain())
    }),
  )
})

test.each([placedNotesMax, placedNotesMax + 1, 2 * placedNotesMax])(
  'the groups are sorted after %i notes have changed at once',
  (count) => {
    const { set, plain, get } = shelf()
    for (const factor of [37, 53]) {
      for (let at = 0; at < count; at++) set(String(at), [(at * factor) % 101])
      expect(get().groups()).toEqual(plain())
    }
  },
)

test('only changed notes are read again, and all of them for another version', () => {
  const { set, read, get } = shelf()
  for (const id of 'abc') set(id, [1])
  get().groups()
  set('b', [2])
  get().groups()
  get().groups()
  expect(read.splice(0).join('')).toBe('abcb')
  get('next').groups()
  expect(read.join('')).toBe('abc')
})
