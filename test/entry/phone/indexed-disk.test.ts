/** The disk of a phone, in a real Chromium. */
import type { Browser, Page } from '@playwright/test'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { blockBytes } from '../../../src-main/entry/phone/indexed-disk.ts'
import type { Disk } from '../../../src-main/storage/disk/disk.ts'
import { until } from '../../app/support/devices.ts'
import { diskContract } from '../../support/contracts/disk.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { firstSeed } from '../../support/volume.ts'
import { bundle, diskIn, launch, newPage, newSite, origin } from './support/browser.ts'
import { dump } from './support/dump.ts'

let browser: Browser
let script: string
let shared: Page
let databases = 0

async function pageWithDisks(): Promise<Page> {
  const page = await newPage(await newSite(browser, script))
  await page.addScriptTag({ url: 'script.js' })
  return page
}

const lostIn = (page: Page) => page.evaluate<string[]>('lost')

beforeAll(async () => {
  browser = await launch()
  script = (await bundle('disk-in-page.ts')).code
  shared = await pageWithDisks()
})
afterAll(() => browser.close())

diskContract('IndexedDB', async () => diskIn(shared, `disk-${++databases}`))

test('any calls around the edges of blocks leave the same files as on the simulated disk, and no other blocks [V51]', async () => {
  const random = seededRandom(firstSeed())
  const name = () => 'abc'[random.below(3)]
  const offset = () => Math.max(0, random.below(3) * blockBytes + random.below(5) - 2)
  const real = diskIn(shared, 'random')
  const model = new LyingDisk()
  for (let step = 0; step < 80; step++) {
    const file = name()
    const other = name()
    const at = offset()
    const bytes = new Uint8Array(random.bytes(Math.max(1, offset())))
    const write = (disk: Disk) => disk.write(file, at, bytes)
    const read = (disk: Disk) => disk.read(file, at, at + bytes.length)
    const call = [
      write,
      write,
      read,
      (disk: Disk) => disk.truncate(file, at),
      (disk: Disk) => disk.rename(file, other === file ? 'd' : other),
      (disk: Disk) => disk.remove(file),
    ][random.below(6)]
    const outcomeOn = (disk: Disk) =>
      call(disk).then(
        (value) => (value instanceof Uint8Array ? Buffer.from(value).toString('hex') : value),
        ({ failure }) => failure,
      )
    expect(await outcomeOn(real), `step ${step}`).toBe(await outcomeOn(model))
  }
  expect(await real.list('')).toEqual(await model.list(''))
  for (const [file, bytes] of model.files()) {
    expect(bytes.equals(await real.read(file, 0, bytes.length + 1))).toBe(true)
    await real.remove(file)
  }
  expect((await dump(shared)).random).toEqual({ blocks: [], entries: [] })
})

test('outbox and log lie in a database of their own, and the directories of both are listed [V52]', async () => {
  const page = await pageWithDisks()
  const disk = diskIn(page, 'phone')
  const dirs = ['history', 'notes', 'outbox', 'set-aside', 'snap', 'wal']
  for (const dir of ['files', ...dirs.map((each) => `group-a/${each}`)]) {
    await disk.makeDir(dir)
    await disk.write(`${dir}/file`, 0, Uint8Array.of(1))
  }
  await disk.rename('group-a/snap/file', 'group-a/set-aside/other')
  expect(await disk.names('group-a')).toEqual(dirs.map((each) => `${each}/`))
  const files = (await dump(page)).quire.entries
    .map(([key]) => key.join('/'))
    .filter((path) => path.endsWith('/file'))
  expect(files).toEqual(['group-a/outbox/file', 'group-a/wal/file'])
})

test('a full quota is a full disk: the write changes nothing, and succeeds when there is space [V53]', async () => {
  const page = await pageWithDisks()
  const session = await page.context().newCDPSession(page)
  const setQuota = (quotaSize: number) =>
    session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize })
  await setQuota(100_000)
  const disk = diskIn(page, 'full')
  const bytes = new Uint8Array(seededRandom(1).bytes(200_000))
  await disk.write('a', 0, Uint8Array.of(1, 2))
  await expect(disk.write('a', 1, bytes)).rejects.toMatchObject({ failure: 'full' })
  await disk.sync('a')
  expect([...(await disk.read('a', 0, 9))]).toEqual([1, 2])
  await setQuota(10_000_000)
  expect(await disk.write('a', 1, bytes)).toBe(bytes.length)
  expect(await lostIn(page)).toEqual([])
})

test('a connection that the browser drops is reported, and its calls fail for good [V53]', async () => {
  const page = await pageWithDisks()
  const disk = diskIn(page, 'dropped')
  await disk.write('a', 0, Uint8Array.of(1))
  const session = await page.context().newCDPSession(page)
  await session.send('Storage.clearDataForOrigin', { origin, storageTypes: 'indexeddb' })
  await until('the loss is reported', async () => (await lostIn(page)).length > 0)
  await expect(disk.write('a', 1, Uint8Array.of(2))).rejects.toMatchObject({ failure: 'broken' })
})

test('a transaction that never ends is reported [V53]', async () => {
  const page = await pageWithDisks()
  await diskIn(page, 'stuck').makeDir('dir')
  await page.reload()
  await page.addScriptTag({ url: 'script.js' })
  await page.evaluate(`new Promise((resolve) => {
    indexedDB.open('stuck').onsuccess = ({ target }) => {
      const store = target.result.transaction('entries', 'readwrite').objectStore('entries')
      const hold = () => { store.count().onsuccess = hold }
      resolve(hold())
    }
  })`)
  diskIn(page, 'stuck', 60)
    .write('a', 0, Uint8Array.of(1))
    .catch(() => undefined) // it ends with the page
  await until('the stall is reported', async () => (await lostIn(page)).length > 0)
  expect(await lostIn(page)).toEqual(['stuck: it does not respond'])
  await page.close()
})
