import type { Browser, Page } from '@playwright/test'
import { decodeEntry } from '../../../src-main/logic/replicated/command-codec.ts'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import { systemClock } from '../../../src-main/storage/host/system-clock.ts'
import { systemRandom } from '../../../src-main/storage/host/system-random.ts'
import { openJournal } from '../../../src-main/storage/wal/open.ts'
import {
  type Group,
  type HeadlessDevice,
  startGroup,
  until,
} from '../../support/headless-device.ts'
import { startRival } from './rival.ts'
import { type Stats, statsOf } from './stats.ts'
import { appearedOn, pressedOn, typeLetters, watchLetters } from './watch.ts'

const roundsOfEach = 3
const keysARound = 80
/** The first keys of a round warm up whatever wants to be warm. */
const warmKeys = 5

export interface Across {
  readonly quire: Stats
  readonly rival: Stats
  /** Bytes of each log entry of the typing. */
  readonly entryBytes: readonly number[]
}

/**
 * From a key in one window to its letter in another: Quire with three devices, each of which writes to its disk before it
 * agrees, and y-websocket with one server that keeps it in memory. They take turns, so that a busy moment of the machine
 * hits both.
 */
export async function measureAcross(browser: Browser): Promise<Across> {
  const group = await startGroup(['Laptop', 'Desktop', 'NAS'])
  const rival = await startRival()
  try {
    const ours = await openPair(browser, group)
    const theirs = [await rival.open(browser), await rival.open(browser)] as const
    const times = { quire: [] as number[], rival: [] as number[] }
    for (const [at, letter] of ['q', 'z', 'j'].slice(0, roundsOfEach).entries()) {
      times.quire.push(...(await typeAcross(ours, letter)))
      times.rival.push(...(await typeAcross(theirs, at === 0 ? 'q' : letter)))
    }
    await Promise.all([...ours, ...theirs].map((page) => page.context().close()))
    return {
      quire: statsOf(times.quire),
      rival: statsOf(times.rival),
      entryBytes: await entriesOf(group),
    }
  } finally {
    await rival.close()
    await group.close()
  }
}

async function openPair(browser: Browser, group: Group): Promise<readonly [Page, Page]> {
  const from = group.device(0)
  const to = group.device(1)
  const made = await from.call<{ id: string }>('POST', '/v1/notes', { body: 'Keys ' })
  await until('the other to have it', async () => {
    return (await to.call('GET', `/v1/notes/${made.body.id}`)).status === 200
  })
  return [await openNote(browser, from), await openNote(browser, to)]
}

async function openNote(browser: Browser, device: HeadlessDevice): Promise<Page> {
  const context = await browser.newContext()
  const page = await context.newPage()
  await page.goto(`${device.ready.api}/#token=${device.apiFile().token}`)
  await page.getByRole('option', { name: /Keys/ }).click()
  await page.locator('.cm-content').waitFor()
  return page
}

async function typeAcross([writer, reader]: readonly [Page, Page], letter: string) {
  await watchLetters(writer, letter)
  await watchLetters(reader, letter)
  await writer.locator('.cm-content').click()
  await writer.keyboard.press('Control+End')
  await typeLetters(writer, letter, keysARound)
  await reader.waitForFunction((expected) => window.typing.shown.length >= expected, keysARound)
  const pressed = await pressedOn(writer)
  const appeared = await appearedOn(reader)
  return appeared.map((at, n) => at - (pressed[n] ?? at)).slice(warmKeys)
}

/** The log of one device, read as the device itself would read it. */
async function entriesOf(group: Group): Promise<readonly number[]> {
  const device = group.device(0)
  await device.end('SIGTERM')
  const disk = new NodeDisk(device.dataDir)
  const opened = await openJournal(disk, { clock: systemClock, random: systemRandom })
  if (!opened.ok) throw new Error(opened.error.message)
  const bytes: number[] = []
  for (const { data } of opened.value.recovered.entries) {
    const decoded = data === null || data.length === 0 ? null : decodeEntry(data)
    const isTyped =
      decoded?.ok === true &&
      decoded.value.kind === 'command' &&
      decoded.value.command.kind === 'note.change'
    if (isTyped && data !== null) bytes.push(data.length)
  }
  await opened.value.journal.close()
  await disk.close()
  return bytes
}
