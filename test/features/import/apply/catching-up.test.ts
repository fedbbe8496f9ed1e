import { afterAll, afterEach, expect, test, vi } from 'vitest'
import { backlogNotesMin } from '../../../../src-main/core/derived/backlog.ts'
import { tagCounts } from '../../../../src-main/core/link-index/tag-counts.ts'
import { searchBudgetMs } from '../../../../src-main/core/search/search.ts'
import { QuietTimer } from '../../../../src-main/logic/scheduling/quiet-timer.ts'
import { Household, value } from '../../../app/support/devices.ts'
import { run } from '../../../app/support/operations.ts'
import { upload, zipOf } from '../exports.ts'

const household = new Household()
afterAll(() => household.close())
afterEach(() => vi.restoreAllMocks())

test('before an import is indexed, the status says so, and search, links, tasks and tags are complete', async () => {
  // Nothing is indexed unasked.
  vi.spyOn(QuietTimer.prototype, 'start').mockReturnValue()
  const device = await household.start('Laptop')
  const days = backlogNotesMin - 1
  const text = 'Oil the hin**ges** of the [[Gate]] #garden\n\n- [ ] Sow marrows'
  const files = Object.fromEntries(Array.from({ length: days }, (_, at) => [`Day ${at}.md`, text]))
  value(await upload(device, 'Garden.zip', zipOf({ ...files, 'Gate.md': 'It squeaks' })))
  expect(await run(device, 'GET /v1/status', {})).toMatchObject({ unindexedNotes: backlogNotesMin })

  const { clock, links, derived } = await device.member()
  const search = (query: string) => device.notes.search({ query, limit: 5, isCounted: true })
  // Reading the first text takes a search's whole budget.
  const now = clock.now.bind(clock)
  const reads = vi.spyOn(derived.texts, 'inMemory')
  await links.settled()
  reads.mockClear()
  clock.now = () => now() + (reads.mock.calls.length > 0 ? searchBudgetMs : 0)
  expect(await search('hinges')).toMatchObject({ total: days, isComplete: true })

  const [gate] = (await search('squeaks')).hits
  expect(derived.backlog.roughSize).toBe(backlogNotesMin)
  const answers = await Promise.all([
    search('tag:garden'),
    run(device, 'links/backlinks', { id: gate?.id, limit: 5 }),
    run(device, 'tasks/list', { by: 'note', limit: 5 }),
    tagCounts(links, null),
  ])
  const all = { total: days }
  expect(answers).toMatchObject([all, all, all, [{ tag: 'garden', count: days }]])
  expect(await device.status()).not.toHaveProperty('unindexedNotes')
})
