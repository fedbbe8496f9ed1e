import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Linkers } from '../../../src-main/core/link-index/linkers.ts'
import { cases } from '../../support/volume.ts'

const keyOfLink = { wPlan: 'plan', 'mWork/Plan.md': 'plan', 'wPlan (2)': 'plan', wTrip: 'trip' }

test('after any edits, a key has each note with such a link once, and no other', async () => {
  const edit = fc.tuple(fc.constantFrom('a', 'b', 'c'), fc.subarray(Object.keys(keyOfLink)))
  const property = fc.property(fc.array(edit), (edits) => {
    const linkers = new Linkers()
    const notes = new Map<string, string[]>()
    for (const [id, links] of edits) {
      linkers.update(id, notes.get(id) ?? [], links)
      notes.set(id, links)
    }
    for (const key of ['plan', 'trip']) {
      const ids = [...notes.keys()].filter((id) =>
        notes.get(id).some((it) => keyOfLink[it] === key),
      )
      expect([...linkers.ofAny([key])].toSorted()).toEqual(ids.sort())
      expect(linkers.has(key)).toBe(ids.length > 0)
    }
    expect(linkers.isEmpty).toBe([...notes.values()].flat().length === 0)
  })
  await fc.assert(property, cases(200))
})
