import { expect, test } from 'vitest'
import { createViewPages, pageRows } from '../../../src-renderer/features/views/view-pages.ts'
import { notInUse } from '../../../src-renderer/ui/held-entries.ts'
import type { ViewResult, ViewRow } from '../../../src-shared/ipc/views.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { firstSeed } from '../../support/volume.ts'

async function setUp() {
  const device = {
    names: Array.from({ length: 5 * pageRows }, (_, at) => `Note ${at}`),
    isLost: false,
    value: 0,
  }
  const rowOf = (id: string) =>
    ({ path: id, target: { kind: 'note', id }, cells: [device.value] }) as unknown as ViewRow
  const pages = createViewPages(
    async ({ offset, limit, locate = '' }) => {
      if (device.isLost) throw new Error('lost')
      return {
        columns: [],
        groups: [],
        failure: null,
        rows: device.names.slice(offset, offset + limit).map(rowOf),
        total: device.names.length,
        located: device.names.indexOf(locate),
      } as unknown as ViewResult
    },
    async ({ ids }) => ids.map(rowOf),
  )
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

test('a refresh that changes nothing keeps the same state object', async () => {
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

test('a row in use keeps its place through any changes, with its latest values, until it is left', async () => {
  const random = seededRandom(firstSeed())
  const { device, pages } = await setUp()
  const shown = () => pages.get().pages.get(0) ?? []
  for (let round = 0; round < 30; round++) {
    const at = random.below(10)
    const key = shown()[at].path
    const how = ['pointed', 'edited'][random.below(2)]
    pages.setInUse({ ...notInUse, [how]: key })
    for (let change = 0; change < 4; change++) {
      const [taken] = device.names.splice(random.below(12), 1)
      const to = random.below(2) === 0 ? random.below(12) : device.names.length
      device.names.splice(to, 0, random.below(2) === 0 ? taken : `New ${round} ${change}`)
      device.value += 1
      await pages.refresh()
      expect(shown()[at]).toMatchObject({ path: key, cells: [device.value] })
      expect(new Set(shown().map(({ path }) => path)).size).toBe(pageRows)
    }
    pages.setInUse(notInUse)
    expect(shown().map(({ path }) => path)).toEqual(device.names.slice(0, pageRows))
  }
})

test('the cursor’s row may move, and leaves only when the user removes it', async () => {
  const { device, pages, first } = await setUp()
  pages.setInUse({ ...notInUse, cursor: 'Note 0' })
  device.names.unshift('New')
  await pages.refresh()
  expect(first(0)).toBe('New')
  device.names.splice(1, 1)
  await pages.refresh()
  expect(pages.get().pages.get(0)?.[1].path).toBe('Note 0')
  pages.dismiss('Note 0')
  expect(pages.get().pages.get(0)?.[1].path).toBe('Note 1')
})

test('the pointer does not hold back the results of a new search', async () => {
  const { device, pages, first } = await setUp()
  pages.setInUse({ ...notInUse, pointed: 'Note 0' })
  device.names.shift()
  pages.show({ source: '', search: '1' })
  await pages.refresh()
  expect(first(0)).toBe('Note 1')
})
