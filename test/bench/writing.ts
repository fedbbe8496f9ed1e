/**
 * What the editor costs the window's thread, in processor time: a key, beside a bare CodeMirror with the same text, and each frame
 * of scrolling through a note full of pictures, tables and formulas.
 */
import { fileURLToPath } from 'node:url'
import { type Browser, chromium, type Page } from '@playwright/test'
import { build, type Rolldown } from 'vite'
import { findChromium } from '../e2e/support/chromium.ts'
import { type Group, type HeadlessDevice, startGroup } from '../support/headless-device.ts'
import { statsOf } from './editing/stats.ts'
import { builds, chosenParts, forEachOf, inTurns, type Named, timesOf } from './speed/turns.ts'
import { illustrated, picture, pictureCount, proseOf } from './writing/texts.ts'
import { idle, inPage, type Meter, openNote, typing } from './writing/typing.ts'

/** Pixels for each frame: a fast turn of the wheel. */
const scrollStep = 120

type Part = (browser: Browser, devices: Named<HeadlessDevice>) => Promise<object>

const parts: Named<Part> = {
  short: keysIn('5 KB', 5_000),
  long: keysIn('1 MB', 1_000_000),
  scrolling: scrollPastPictures,
}

export async function benchWriting(print: (line: object) => void): Promise<void> {
  const chosen = chosenParts(parts)
  const browser = await chromium.launch({ executablePath: findChromium(), args: ['--no-sandbox'] })
  const groups: Group[] = []
  try {
    const devices = await forEachOf(builds(), async (host) => {
      const group = await startGroup(['Laptop'], host)
      groups.push(group)
      return group.device(0)
    })
    for (const part of chosen) print(await part(browser, devices))
  } finally {
    await browser.close()
    for (const group of groups) await group.close()
  }
}

function keysIn(note: string, length: number): Part {
  return async (browser, devices) => {
    const script = await bareEditor()
    const text = proseOf(length)
    const contenders = {
      ...(await forEachOf(devices, async (device) => (page: Page) => openNote(page, device, text))),
      bare: (page: Page) => openBare(page, script, text, true),
      plainText: (page: Page) => openBare(page, script, text, false),
    }
    const medians = await inTurns(contenders, (open) => inPage(browser, open, typing))
    const timesBare = timesOf('bare', 'keyMs', medians)
    return { note, ...medians, timesBare, timesPlainText: timesOf('plainText', 'keyMs', medians) }
  }
}

/** One turn for each build. */
async function scrollPastPictures(
  browser: Browser,
  devices: Named<HeadlessDevice>,
): Promise<object> {
  const frames = await forEachOf(devices, async (device) => {
    await addPictures(device)
    return inPage(browser, (page) => openNote(page, device, illustrated()), scrolling)
  })
  return { note: '200 pictures, 50 tables, 100 formulas', ...frames }
}

async function bareEditor(): Promise<string> {
  const entry = fileURLToPath(new URL('./writing/bare-editor.ts', import.meta.url))
  const built = (await build({
    configFile: false,
    logLevel: 'warn',
    build: { write: false, lib: { entry, formats: ['iife'], name: 'bare' } },
  })) as Rolldown.RolldownOutput[]
  return built[0]?.output[0].code ?? ''
}

async function openBare(page: Page, script: string, text: string, isMarkdown: boolean) {
  await page.addScriptTag({ content: script })
  await page.evaluate(`showEditor(${JSON.stringify(text)}, ${isMarkdown})`)
}

async function addPictures(device: HeadlessDevice): Promise<void> {
  const headers = {
    authorization: `Bearer ${device.apiFile().token}`,
    'content-type': 'application/octet-stream',
  }
  for (let at = 0; at < pictureCount; at++) {
    const body = picture(at) as BodyInit
    const response = await fetch(`${device.ready.api}/v1/files/${at}.png`, {
      method: 'PUT',
      headers,
      body,
    })
    if (!response.ok) throw new Error(`picture ${at} was refused: ${await response.text()}`)
  }
}

async function scrolling(page: Page, usedMs: Meter): Promise<object> {
  await idle(page, usedMs)
  const frame = `new Promise((drawn) => {
    const scroller = document.querySelector('.cm-scroller')
    scroller.scrollTop += ${scrollStep}
    requestAnimationFrame(() => setTimeout(() => drawn(scroller.scrollTop + scroller.clientHeight + 2 >= scroller.scrollHeight)))
  })`
  const frames: number[] = []
  for (let [isAtEnd, before] = [false, await usedMs()]; !isAtEnd;) {
    isAtEnd = await page.evaluate<boolean>(frame)
    const now = await usedMs()
    frames.push(now - before)
    before = now
  }
  const framesOver32Ms = frames.filter((ms) => ms > 32).length
  return { ...statsOf(frames), framesOver32Ms }
}
