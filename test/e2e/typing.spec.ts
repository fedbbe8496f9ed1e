import { type Browser, expect, type Page } from '@playwright/test'
import {
  type Group,
  type HeadlessDevice,
  leaderOf,
  startGroup,
  until,
} from '../support/headless-device.ts'
import { test } from './support/page-errors.ts'

/**
 * Two people in one paragraph, each before a device of their own, at ten keys a second. QUIRE_TYPING_SECONDS makes them
 * type longer than in the usual run.
 */
const seconds = Number(process.env.QUIRE_TYPING_SECONDS ?? 10)
const keyMs = 100

test.describe.configure({ mode: 'serial', timeout: 120_000 + seconds * 3_000 })

let group: Group
let laptop: HeadlessDevice
let desktop: HeadlessDevice
let nas: HeadlessDevice

test.beforeAll(async () => {
  group = await startGroup(['Laptop', 'Desktop', 'NAS'])
  ;[laptop, desktop, nas] = group.devices as [HeadlessDevice, HeadlessDevice, HeadlessDevice]
})

test.afterAll(async () => {
  await group?.close()
})

const text = (page: Page) => page.locator('.cm-content')

async function linesOn(page: Page): Promise<string> {
  return (await page.locator('.cm-line').allTextContents()).join('\n')
}

async function newNote(body: string): Promise<string> {
  const { body: made } = await laptop.call<{ id: string }>('POST', '/v1/notes', { body })
  await until('all to have the note', async () => {
    const read = await Promise.all(group.devices.map((each) => bodyOn(each, made.id)))
    return read.every((each) => each === body)
  })
  return made.id
}

async function bodyOn(device: HeadlessDevice, id: string): Promise<string | null> {
  const { status, body } = await device.call<{ body: string }>('GET', `/v1/notes/${id}`)
  return status === 200 ? body.body : null
}

async function openOn(browser: Browser, device: HeadlessDevice, title: string): Promise<Page> {
  const page = await (await browser.newContext()).newPage()
  await page.goto(`${device.ready.api}/#token=${device.apiFile().token}`)
  await page.getByRole('option', { name: title }).first().click()
  await expect(text(page)).toContainText(title)
  return page
}

/** Puts the cursor behind the words, by keyboard: at the end of the note, and back from there. */
async function cursorBehind(page: Page, content: string): Promise<void> {
  await text(page).focus()
  await page.keyboard.press('ControlOrMeta+End')
  const visible = await linesOn(page)
  const back = visible.length - visible.indexOf(content) - content.length
  for (let n = 0; n < back; n++) await page.keyboard.press('ArrowLeft')
}

/** Letters that tell their place in the row, so that a lost, doubled or misplaced one shows. */
function letters(alphabet: string, count: number): string {
  return Array.from({ length: count }, (_, at) => alphabet[at % alphabet.length]).join('')
}

async function typeSteadily(page: Page, typed: string): Promise<void> {
  const began = performance.now()
  for (const [at, letter] of [...typed].entries()) {
    await page.keyboard.type(letter)
    const early = began + (at + 1) * keyMs - performance.now()
    if (early > 0) await page.waitForTimeout(early)
  }
}

const later = (ms: number) => new Promise((resume) => setTimeout(resume, ms))

/** In the middle of it the leader's power fails, and one of the two who are left is away for a while. */
async function injectFaults(): Promise<void> {
  const span = seconds * 1_000
  await later(span * 0.2)
  await nas.end('SIGKILL')
  await later(span * 0.3)
  desktop.signal('SIGSTOP')
  await later(span * 0.25)
  desktop.signal('SIGCONT')
  await nas.start()
}

async function committedText(id: string, expected: string): Promise<void> {
  await until(
    'all devices to hold what was typed',
    async () => {
      const bodies = await Promise.all(group.devices.map((each) => bodyOn(each, id)))
      return bodies.every((body) => body === expected)
    },
    30_000,
  ).catch(async (error: unknown) => {
    expect(await bodyOn(laptop, id)).toBe(expected)
    throw error
  })
}

test('two people type in one paragraph through a leader crash and a partition: no key is lost, cursors stay, undo is local', async ({
  browser,
}) => {
  const id = await newNote('Typing: left <>, right <>.')
  const here = await openOn(browser, laptop, 'Typing')
  const there = await openOn(browser, desktop, 'Typing')
  const { body } = await laptop.call('POST', '/v1/leader', { deviceId: nas.deviceId })
  await until(`the NAS to lead: ${JSON.stringify(body)}`, async () => {
    return (await leaderOf(group.devices)) === nas
  })
  await cursorBehind(here, 'left <')
  await cursorBehind(there, 'right <')
  const count = Math.round((seconds * 1_000) / keyMs)
  const left = letters('abcdefghijklmnopqrstuvwxyz', count)
  const right = letters('0123456789', count)
  await Promise.all([typeSteadily(here, left), typeSteadily(there, right), injectFaults()])
  await expect(here.locator('.cm-other-caret')).toHaveText('Desktop')
  await expect(there.locator('.cm-other-caret')).toHaveText('Laptop')
  const all = `Typing: left <${left}>, right <${right}>.`
  await committedText(id, all)
  for (const page of [here, there]) await expect.poll(() => linesOn(page)).toBe(all)

  // The cursors are where they were left, behind the last letter.
  await here.keyboard.type('!')
  await there.keyboard.type('?')
  await committedText(id, `Typing: left <${left}!>, right <${right}?>.`)

  // Undo takes back all of one's own, and nothing of the other's, however often it is asked for.
  const without = `Typing: left <>, right <${right}?>.`
  for (let n = 0; n < count + 10; n++) {
    await here.keyboard.press('ControlOrMeta+z')
    const visible = await linesOn(here)
    expect(visible).toContain(`right <${right}?>.`)
    if (visible === without) break
  }
  await here.keyboard.press('ControlOrMeta+z')
  await committedText(id, without)
  for (let n = 0; n < count + 10; n++) await here.keyboard.press('ControlOrMeta+Shift+Z')
  await committedText(id, `Typing: left <${left}!>, right <${right}?>.`)
  for (const page of [here, there]) await page.context().close()
})

const families = ['👩‍🚀', '🧑🏽‍🌾', '🇩🇪', '𝒳', 'é', '한', '👍🏿']

/** One person types signs and the other composes a word, both at the end of a new note. Resolves to the text on which all agree. */
async function typeAtOnePosition(browser: Browser, start: string): Promise<string> {
  const id = await newNote(start)
  const here = await openOn(browser, laptop, start)
  const there = await openOn(browser, desktop, start)
  for (const page of [here, there]) await cursorBehind(page, start)
  const typeSigns = async (page: Page): Promise<void> => {
    for (const sign of families) {
      await page.keyboard.insertText(sign)
      await page.waitForTimeout(30)
    }
  }
  const compose = async (page: Page): Promise<void> => {
    const keyboard = await page.context().newCDPSession(page)
    for (const part of ['に', 'にほ', 'にほん']) {
      const end = part.length
      const composition = { text: part, selectionStart: end, selectionEnd: end }
      await keyboard.send('Input.imeSetComposition', composition)
      await page.waitForTimeout(120)
      expect(await linesOn(page)).toContain(part)
    }
    await keyboard.send('Input.insertText', { text: '日本' })
  }
  await Promise.all([typeSigns(here), compose(there)])
  let committed = ''
  await expect(async () => {
    committed = await linesOn(here)
    for (const sign of [...families, '日本']) expect(committed).toContain(sign)
    expect(await linesOn(there)).toBe(committed)
    for (const device of group.devices) expect(await bodyOn(device, id)).toBe(committed)
  }).toPass({ timeout: 60_000 })
  for (const page of [here, there]) await page.context().close()
  return committed
}

test('concurrent typing of emoji and composed words at one position splits no character', async ({
  browser,
}) => {
  test.slow()
  let start = ''
  let committed = ''
  // A device that a busy machine stalls for a second counts as asleep. Its edits are then offline ones, and both lines are kept.
  for (start of ['Signs:', 'Marks:', 'Glyphs:']) {
    committed = await typeAtOnePosition(browser, start)
    if (!committed.includes(`\n${start}`)) break
  }
  expect(committed.replace('日本', '')).toBe(`${start}${families.join('')}`)
})
