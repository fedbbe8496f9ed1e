/** Going back in time on a device whose notes have all been edited since: in the window, and through the API beside the present list. */
import { setTimeout as wait } from 'node:timers/promises'
import { type Browser, chromium, type Page } from '@playwright/test'
import { findChromium } from '../e2e/support/chromium.ts'
import { type HeadlessDevice, startGroup } from '../support/headless-device.ts'
import { rounded, statsOf } from './editing/stats.ts'
import { builds, chosenParts, forEachOf, inTurns, type Named, noteCounts } from './speed/turns.ts'
import { meter, quiet, untilIdle } from './speed/usage.ts'
import { importVault, vaultFiles, vaultZip } from './speed/vault.ts'

const requests = 9
const writers = 50
const waitMsMax = 240_000

type Print = (line: object) => void

interface Edited {
  readonly device: HeadlessDevice
  readonly notes: number
  /** Times before the edits, and after half of them. */
  readonly at: string
  readonly halfway: string
}

export async function benchPast(print: Print): Promise<void> {
  const parts = chosenParts({ window: inWindow, api: throughApi })
  for (const notes of noteCounts([10_000])) {
    const zip = vaultZip(vaultFiles(notes))
    const groups = await forEachOf(builds(), (host) => startGroup(['Laptop'], host))
    try {
      const prepared = Object.entries(groups).map(async ([build, { device }]) => {
        const { body } = await device(0).call('GET', '/v1/notes?index=0')
        if ('moment' in body) return [[build, await prepare(device(0), zip, notes)]]
        print({ notes, [build]: 'cannot go back in time' })
        return []
      })
      const contenders = Object.fromEntries((await Promise.all(prepared)).flat())
      for (const part of parts) await part(contenders, (line) => print({ notes, ...line }))
    } finally {
      await forEachOf(groups, ({ close }) => close())
    }
  }
}

async function prepare(device: HeadlessDevice, zip: Buffer, notes: number): Promise<Edited> {
  await importVault(device, zip, notes)
  // The window takes whole seconds.
  await wait(1_000)
  const at = new Date().toISOString()
  const halfway = await editAll(device)
  await untilIdle(device)
  return { device, notes, at, halfway }
}

/** Makes the next use a first one. */
async function restart(device: HeadlessDevice): Promise<void> {
  await device.end('SIGTERM')
  await device.start()
}

async function inWindow(contenders: Named<Edited>, print: Print): Promise<void> {
  const browser = await chromium.launch({ executablePath: findChromium(), args: ['--no-sandbox'] })
  try {
    print(await inTurns(contenders, (edited) => goBack(browser, edited)))
  } finally {
    await browser.close()
  }
}

/** Counts from the command, and enters the time at once, so no reading is hidden behind a person's choosing. */
async function goBack(browser: Browser, { device, notes, at }: Edited) {
  await restart(device)
  const page = await browser.newPage({ timezoneId: 'UTC' })
  page.setDefaultTimeout(waitMsMax)
  // A locator looks only twice a second after a while.
  const shown = (selector: string) =>
    page.waitForFunction((wanted) => document.querySelector(wanted), selector, { polling: 20 })
  await page.goto(device.ready.open)
  await shown('.cm-line')
  await page.keyboard.press('Control+k')
  await page.getByRole('combobox', { name: 'Commands' }).fill('Go back in time')
  await quiet([device.pid], 1_000)
  const used = meter([device.pid])
  await page.keyboard.press('Enter')
  await shown('.moment-form')
  await enterTime(page, at)
  await page.keyboard.press('Enter')
  await shown('.past-row')
  const { seconds, cpuMs } = used()
  await shown(`.past-row[aria-setsize="${notes}"]`)
  const allRowsMs = 1_000 * used().seconds
  await page.close()
  await quiet([device.pid])
  return { firstRowsMs: 1_000 * seconds, firstRowsCpuMs: cpuMs, allRowsMs }
}

async function enterTime(page: Page, at: string): Promise<void> {
  // Release 0.5.0 has one field for both, which writes a whole minute without seconds.
  const both = page.locator('.moment-form [type=datetime-local]')
  if ((await both.count()) > 0) return both.fill(at.slice(0, 19).replace(/:00$/, ''))
  await page.locator('.moment-form [type=date]').fill(at.slice(0, 10))
  await page.locator('.moment-form [aria-label=Time]').fill(at.slice(11, 19))
}

async function throughApi(contenders: Named<Edited>, print: Print): Promise<void> {
  const firstUse = async ({ device, at, halfway }: Edited) => {
    await restart(device)
    await untilIdle(device)
    const firstUseMs = await msOf(device, `at=${at}`)
    return { firstUseMs, otherMomentMs: await msOf(device, `at=${halfway}`) }
  }
  print(await inTurns(contenders, firstUse))
  for (const query of ['limit=50', 'limit=1000', 'limit=10000', 'query=install&limit=50']) {
    const figures = await forEachOf(contenders, ({ device, at }) => compared(device, query, at))
    print({ query, ...figures, goal: 5 })
  }
}

/** Resolves to a time at which half of the notes were edited. */
async function editAll(device: HeadlessDevice): Promise<string> {
  const { body } = await device.call<{ notes: { id: string }[] }>('GET', '/v1/notes?limit=10000')
  let halfway = ''
  for (let from = 0; from < body.notes.length; from += writers) {
    if (from <= body.notes.length / 2) halfway = new Date().toISOString()
    const append = ({ id }: { id: string }) =>
      device.call('POST', `/v1/notes/${id}/append`, { text: 'A later line.' })
    await Promise.all(body.notes.slice(from, from + writers).map(append))
  }
  return halfway
}

async function compared(device: HeadlessDevice, query: string, at: string) {
  const firstMs = await msOf(device, `${query}&at=${at}`)
  const present: number[] = []
  const past: number[] = []
  for (let turn = 0; turn < requests; turn++) {
    present.push(await msOf(device, query))
    past.push(await msOf(device, `${query}&at=${at}`))
  }
  const presentMs = statsOf(present).p50Ms
  const pastMs = statsOf(past).p50Ms
  return { firstMs, presentMs, pastMs, timesPresent: rounded(pastMs / presentMs) }
}

async function msOf(device: HeadlessDevice, query: string): Promise<number> {
  const start = performance.now()
  await device.bytes(`/v1/notes?${query}`)
  return rounded(performance.now() - start)
}
