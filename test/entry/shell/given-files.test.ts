/** What the shell does with the Markdown files that it is given. */
import { join, resolve } from 'node:path'
import { beforeEach, expect, test, vi } from 'vitest'
import { notesOpenedMax, openGivenFiles } from '../../../src-main/entry/shell/given-files.ts'

const { startCollection } = vi.hoisted(() => ({ startCollection: vi.fn() }))
vi.mock('electron', () => ({}))
vi.mock('../../../src-main/entry/shell/collection-processes.ts', () => ({ startCollection }))

const page = { isDestroyed: () => false, send: vi.fn() }
const windows = { showNote: vi.fn(), openNote: vi.fn(), run: vi.fn(), withPage: (use) => use(page) }
const open = (paths: readonly string[], found: (path: string) => object) =>
  openGivenFiles(paths, { mirror: { noteOfFile: async (path) => found(path) } }, windows)

beforeEach(() => void vi.clearAllMocks())

test('the first note opens in the window, and a limited number in further ones', async () => {
  const ids = Array.from({ length: notesOpenedMax + 1 }, (_, number) => String(number))
  await open(ids, (id) => ({ kind: 'note', id }))
  expect(windows.showNote.mock.calls).toEqual([['0']])
  expect(windows.openNote.mock.calls.flat()).toEqual(ids.slice(1, notesOpenedMax))
})

test('a file that the mirror has not taken in shows the mirror, and is not offered', async () => {
  await open(['Plan.md'], () => ({ kind: 'waiting' }))
  expect([windows.run.mock.calls, page.send.mock.calls]).toEqual([[['mirror.open']], []])
})

test('a file in another collection’s mirror goes there, and any other is offered', async () => {
  startCollection.mockResolvedValue({ ok: true })
  const atWork = join(resolve('work-vault'), 'Offer.md')
  await open([atWork, resolve('Loose.md')], (path) =>
    path === atWork ? { kind: 'other-collection', dataDir: 'work' } : { kind: 'outside' },
  )
  expect(startCollection.mock.calls).toEqual([['work', [atWork]]])
  await expect.poll(() => page.send.mock.lastCall?.[1]).toMatchObject([{ path: 'Loose.md' }])
})
