import { expect, test } from 'vitest'
import { backlogNotesMin } from '../../../src-main/core/derived/backlog.ts'
import { Shelf } from './shelf.ts'

function shelfOf(count: number): Shelf {
  const shelf = new Shelf()
  shelf.cache.start()
  for (let at = 0; at < count; at++) shelf.put({ id: `n${at}`, text: 'Beans' })
  return shelf
}

test.each([
  [backlogNotesMin - 1, []],
  [backlogNotesMin, [backlogNotesMin, 0]],
])('%i new notes are reported as %j while they are derived', async (count, reports) => {
  const shelf = shelfOf(count)
  expect((await shelf.index.candidates()).isCatchingUp).toBe(reports.length > 0)
  await shelf.cache.update()
  expect(shelf.backlogs).toEqual(reports)
  expect((await shelf.index.candidates()).isCatchingUp).toBe(false)
})

test('a start has a backlog only if the files lack the notes', async () => {
  const shelf = shelfOf(backlogNotesMin)
  for (const reports of [[backlogNotesMin, 0], []]) {
    shelf.backlogs.length = 0
    shelf.restart()
    await shelf.cache.update()
    expect(shelf.backlogs).toEqual(reports)
  }
})

test('notes that are purged, or gone from a replaced state, leave the backlog', async () => {
  const shelf = shelfOf(2 * backlogNotesMin)
  shelf.purge('n0')
  expect(shelf.cache.backlog.roughSize).toBe(backlogNotesMin)
  shelf.notes.clear()
  shelf.cache.reset()
  await shelf.cache.update()
  expect(shelf.cache.backlog.roughSize).toBe(0)
})
