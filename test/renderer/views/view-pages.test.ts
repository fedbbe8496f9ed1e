import { expect, test } from 'vitest'
import { createViewPages, pageRows } from '../../../src-renderer/features/views/view-pages.ts'
import type { ViewResult } from '../../../src-shared/ipc/views.ts'

async function setUp() {
  const device = {
    names: Array.from({ length: 5 * pageRows }, (_, at) => `Note ${at}`),
    isLost: false,
  }
  const pages = createViewPages(async ({ offset, limit, locate = '' }) => {
    if (device.isLost) throw new Error('lost')
    const rows = device.names.slice(offset, offset + limit).map((path) => ({ path }))
    return {
      columns: [],
      rows,
      total: device.names.length,
      located: device.names.indexOf(locate),
    } as unknown as ViewResult
  })
  pages.show({ source: '' })
  await pages.refresh()
  const first = (page: number) => pages.get().pages.get(page)?.[0]?.path
  return { device, pages, first }
}

test('only the first page and the needed ones are loaded, and a refresh replaces them together', async () => {
  const { device, pages, first } = await setUp()
  pages.need(3 * pageRows, 4 * pageRows)
  await expect.poll(() => [...pages.get().pages.keys()]).toEqual([0, 3])
  const seen: unknown[] = []
  pages.subscribe(() => seen.push([first(0), first(3)]))
  device.names.shift()
  await pages.refresh()
  expect(seen).toEqual([['Note 1', `Note ${3 * pageRows + 1}`]])
})

test('the page of a followed note is loaded wherever it goes', async () => {
  const { device, pages } = await setUp()
  pages.follow('Note 0')
  device.names.reverse()
  await pages.refresh()
  expect(pages.get().pages.get(4)?.at(-1)?.path).toBe('Note 0')
})

test('a refresh that changes nothing tells nobody', async () => {
  const { pages } = await setUp()
  const before = pages.get()
  await pages.refresh()
  expect(pages.get()).toBe(before)
})

test('held rows stay until they are released', async () => {
  const { device, pages, first } = await setUp()
  const release = pages.hold()
  device.names.shift()
  const refreshed = pages.refresh()
  pages.need(pageRows, pageRows + 1)
  await expect.poll(() => first(1)).toBeDefined()
  expect(first(0)).toBe('Note 0')
  release()
  await refreshed
  expect(first(0)).toBe('Note 1')
})

test('the rows outlast a lost connection', async () => {
  const { device, pages, first } = await setUp()
  device.isLost = true
  await pages.refresh()
  await expect.poll(() => pages.get().error).not.toBeNull()
  expect(first(0)).toBe('Note 0')
  device.isLost = false
  await pages.refresh()
  expect(pages.get().error).toBeNull()
})
