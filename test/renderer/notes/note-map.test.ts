import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { type Filter, rowsOf, sidebarCountsOf } from '../../../src-renderer/notes/browse.ts'
import { NoteMap, recentNotesMax } from '../../../src-renderer/notes/note-map.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { cases } from '../../support/volume.ts'
import { note } from './note-summary.ts'

const date = fc.constantFrom('2025-01-01T00:00:00.000Z', '2026-01-01T00:00:00.000Z')
const parts = fc.record({
  title: fc.constantFrom('', 'Jam', 'jam', 'Rye'),
  tags: fc.subarray(['food', 'food/bread', 'home']),
  notebook: fc.constantFrom(null, 'Home', 'Home/Kitchen'),
  pinned: fc.boolean(),
  archived: fc.constantFrom(false, false, true),
  trashed: fc.constantFrom(false, false, true),
  reviews: fc.nat(1),
  createdAt: date,
  updatedAt: date,
})
const change = fc
  .tuple(fc.constantFrom(...'abcdefgh'), fc.option(parts))
  .map(([id, part]) => [id, part === null ? undefined : note(id, part)] as const)
const filters = fc.constantFrom<Filter>(
  { kind: 'all' },
  { kind: 'trash' },
  { kind: 'tag', tag: 'food' },
  { kind: 'notebook', notebook: 'Home' },
)
const sorts = fc.constantFrom('edited' as const, 'created' as const, 'title' as const)

test('incrementally updated rows and counts equal those computed from all notes', async () => {
  const batches = fc.array(fc.array(change, { maxLength: 4 }), { maxLength: 12 })
  const property = fc.property(batches, filters, sorts, fc.boolean(), (all, filter, sort, back) => {
    const viewOf = (byId: ReadonlyMap<string, NoteSummary>) => ({
      notes: new Map(byId),
      size: byId.size,
      rows: rowsOf(byId, filter, '', [], sort, back),
      counts: sidebarCountsOf(byId),
    })
    let plain = new Map<string, NoteSummary>()
    let map = new NoteMap(new Map([['a', note('a')]])).with([['a', undefined]])
    const versions = all.map((batch) => {
      plain = new Map(plain)
      for (const [id, next] of batch) next === undefined ? plain.delete(id) : plain.set(id, next)
      map = map.with(batch)
      return { plain, map }
    })
    const visited = [...versions, ...versions.toReversed()]
    expect(visited.map(({ map }) => viewOf(map))).toEqual(visited.map(({ plain }) => viewOf(plain)))
  })
  await fc.assert(property, cases(150, 49))
})

test('an edit keeps the other rows and the counts', () => {
  const before = new NoteMap().with(['a', 'b'].map((id) => [id, note(id)]))
  const rows = rowsOf(before, { kind: 'all' }, '', [])
  const counts = sidebarCountsOf(before)
  const after = before.with([['b', note('b', { updatedAt: '2026-02-01T00:00:00.000Z' })]])
  expect(rowsOf(after, { kind: 'all' }, '', [])[1]).toBe(rows[0])
  expect(sidebarCountsOf(after)).toBe(counts)
})

test('more than `recentNotesMax` changed notes make a new base', () => {
  const empty = new NoteMap()
  const full = empty.with(Array.from({ length: recentNotesMax }, (_, n) => [`${n}`, note(`${n}`)]))
  expect(NoteMap.changes(empty, full)).toHaveLength(recentNotesMax)
  const next = full.with([['more', note('more')]])
  expect(NoteMap.changes(full, next)).toBeNull()
  expect([full.size, next.size, next.get('7')]).toEqual([
    recentNotesMax,
    recentNotesMax + 1,
    note('7'),
  ])
})
