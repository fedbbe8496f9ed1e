import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { type Group, HeadlessDevice, startGroup, until } from '../support/headless-device.ts'
import {
  canMount,
  cannotMount,
  clearDisk,
  fillDisk,
  mountSmallDisks,
} from '../support/small-disks.ts'
import { altKey } from './support/keys.ts'
import { test } from './support/page-errors.ts'

/** What the window reports as saved, and what happens to unsaved edits, on real devices that are stopped, killed and restarted. */

test.describe.configure({ mode: 'serial', timeout: 120_000 })

let group: Group
let device: HeadlessDevice

test.beforeAll(async () => {
  group = await startGroup(['Laptop', 'Desktop', 'NAS'])
  device = group.device(0)
})

test.afterAll(async () => {
  device.signal('SIGCONT')
  await group?.close()
})

const text = (page: Page) => page.locator('.cm-content')
const sentence = (page: Page) =>
  page.getByRole('region', { name: 'Your devices' }).getByRole('status')
const badge = (page: Page) => page.locator('.note-actions').getByRole('status')

async function bodyOf(id: string, on = device): Promise<string> {
  const { body } = await on.call<{ body: string; draft: string | null }>('GET', `/v1/notes/${id}`)
  return body.draft ?? body.body
}

async function openNote(page: Page, body: string, on = device): Promise<string> {
  const { body: made } = await on.call<{ id: string }>('POST', '/v1/notes', { body })
  await page.goto(`${on.ready.api}/#token=${on.apiFile().token}`)
  await page.getByRole('option', { name: body }).first().click()
  await expect(text(page)).toHaveText(body)
  await text(page).focus()
  await page.keyboard.press('ControlOrMeta+End')
  return made.id
}

/** As the person does who has just read the new address. */
async function openPrinted(page: Page, on = device): Promise<void> {
  await page.evaluate((hash) => {
    location.hash = hash
  }, new URL(on.ready.open).hash)
}

/** Reloads, and answers the question that comes with it. */
async function reloadAndConfirm(page: Page, meanwhile: () => void = () => {}): Promise<void> {
  const dialog = page.waitForEvent('dialog')
  const reloaded = page.reload()
  const question = await dialog
  expect(question.type()).toBe('beforeunload')
  await question.accept()
  meanwhile()
  await reloaded
}

/** Types for fifteen seconds; answers what the sentence and the badge said anew meanwhile. */
async function labelsWhileTyping(page: Page): Promise<{ sentence: string[]; badge: string[] }> {
  const watching = await page.evaluateHandle(() => {
    const watch = (selector: string): string[] => {
      const labels: string[] = []
      const element = document.querySelector(selector) as Element
      new MutationObserver(() => labels.push(element.textContent ?? '')).observe(element, {
        childList: true,
        characterData: true,
        subtree: true,
      })
      return labels
    }
    return { sentence: watch('.group-sentence'), badge: watch('.note-actions [role=status]') }
  })
  const end = Date.now() + 15_000
  while (Date.now() < end) await page.keyboard.type('word ', { delay: 60 })
  return watching.jsonValue()
}

test('fifteen seconds of typing on healthy devices: the sentence changes at most twice, and so does the badge', async ({
  page,
}) => {
  await openNote(page, 'Steady')
  await expect(sentence(page)).toHaveText('All notes are on all 3 devices.')
  await expect(badge(page)).toHaveText('On all 3 devices')
  // Where others work this machine hard its disks are late, and to say so is right: then it is no test of healthy ones.
  await expect(async () => {
    const labels = await labelsWhileTyping(page)
    expect(labels.sentence.length, labels.sentence.join(' | ')).toBeLessThanOrEqual(2)
    expect(labels.badge.length, labels.badge.join(' | ')).toBeLessThanOrEqual(2)
  }).toPass({ timeout: 100_000 })
})

test('a hung process is reported, closing prompts, and a reload restores the edits once', async ({
  page,
}) => {
  const id = await openNote(page, 'Hanging')
  device.signal('SIGSTOP')
  await page.keyboard.type(' by a thread')
  await expect(badge(page)).toContainText('Not saved yet')
  await expect(sentence(page)).toContainText('Not saved yet')
  await expect(sentence(page)).toContainText('Quire isn’t responding.')
  await reloadAndConfirm(page, () => device.signal('SIGCONT'))
  await expect(text(page)).toHaveText('Hanging by a thread')
  await expect.poll(() => bodyOf(id)).toBe('Hanging by a thread')
  await expect(badge(page)).toHaveText('On all 3 devices')
  const left = () =>
    page.evaluate(() => Object.keys(sessionStorage).filter((key) => /words/.test(key)))
  await expect.poll(left).toEqual([])
})

test('the sidebar and the badge drop “Not saved yet” together', async ({ page }) => {
  await openNote(page, 'Agreeing')
  const watching = await page.evaluateHandle(() => {
    const disagreements: string[] = []
    const read = (selector: string) => document.querySelector(selector)?.textContent ?? ''
    const poll = (): void => {
      const both = [read('.group-sentence'), read('.note-actions [role=status]')]
      const unsaved = both.filter((labels) => labels.includes('Not saved yet'))
      if (unsaved.length === 1) disagreements.push(both.join(' | '))
      requestAnimationFrame(poll)
    }
    poll()
    return disagreements
  })
  device.signal('SIGSTOP')
  await page.keyboard.type(' at last')
  await expect(sentence(page)).toContainText('Not saved yet')
  device.signal('SIGCONT')
  await expect(badge(page)).toHaveText('On all 3 devices')
  await expect(sentence(page)).toHaveText('All notes are on all 3 devices.')
  expect(await watching.jsonValue()).toEqual([])
})

test('after a kill and restart, opening the new address in the tab resends unconfirmed edits', async ({
  page,
}) => {
  const id = await openNote(page, 'Killed')
  device.signal('SIGSTOP')
  await page.keyboard.type(' and back')
  await expect(badge(page)).toContainText('Not saved yet')
  const { api } = device.ready
  await device.end('SIGKILL')
  await device.start()
  expect(device.ready.api).toBe(api)
  const field = page.getByLabel('Quire’s startup link')
  await expect(field).toBeVisible()
  await field.fill('http://127.0.0.1:1/#token=0123456789abcdef0123')
  await page.keyboard.press('Enter')
  await expect(page.getByText('link is for a different address')).toBeVisible()
  await openPrinted(page)
  await expect(field).toBeHidden()
  await expect.poll(() => bodyOf(id)).toBe('Killed and back')
  await expect(text(page)).toHaveText('Killed and back')
  await expect(badge(page)).toHaveText('On all 3 devices')
})

test('edits saved but not acknowledged before a kill appear once after a reload', async ({
  page,
}) => {
  let isMute = false
  await page.routeWebSocket(/window/, (socket) => {
    const server = socket.connectToServer()
    server.onMessage((message) => {
      if (!isMute) socket.send(message)
    })
  })
  const id = await openNote(page, 'Twice')
  isMute = true
  await page.keyboard.type(' told')
  // One push is on its way at a time: the first space arrived, and nobody here knows.
  await expect.poll(() => bodyOf(id)).toBe('Twice ')
  await expect(badge(page)).toContainText('Not saved yet')
  await device.end('SIGKILL')
  await device.start()
  // Somebody wrote at both ends meanwhile.
  const before = await bodyOf(id)
  await device.call('PUT', `/v1/notes/${id}`, { body: `More.\n\nNot ${before}` })
  // Only now, or the window could have its answer before the reload.
  await reloadAndConfirm(page, () => {
    isMute = false
  })
  await openPrinted(page)
  await expect(text(page)).toContainText('Not Twice told')
  await until('it is there once', async () => (await bodyOf(id)) === 'More.\n\nNot Twice told')
})

test('unconfirmed edits resent by a duplicated tab are applied once', async ({ page, context }) => {
  const id = await openNote(page, 'Copied')
  device.signal('SIGSTOP')
  await page.keyboard.type(' words')
  await expect(badge(page)).toContainText('Not saved yet')
  await expect
    .poll(() => page.evaluate(() => JSON.stringify({ ...sessionStorage })))
    .toContain(' words')
  const storage = await page.evaluate(() => ({ ...sessionStorage }))
  const copy = await context.newPage()
  await copy.addInitScript((stored) => {
    for (const [key, value] of Object.entries(stored)) sessionStorage.setItem(key, value as string)
  }, storage)
  device.signal('SIGCONT')
  await copy.goto(device.ready.api)
  await expect(text(copy)).toHaveText('Copied words')
  await expect(text(page)).toHaveText('Copied words')
  await until('it is saved once', async () => (await bodyOf(id)) === 'Copied words')
  await page.keyboard.type('!')
  await expect(text(copy)).toHaveText('Copied words!')
  await expect(badge(page)).toHaveText('On all 3 devices')
  expect(await bodyOf(id)).toBe('Copied words!')
})

test('a tentative note typed while the process hangs becomes exactly one note', async ({
  page,
}) => {
  await openNote(page, 'Another')
  await page.keyboard.press(`${altKey}+n`)
  await expect(text(page)).toHaveText('Start writing.')
  device.signal('SIGSTOP')
  await page.keyboard.type('Out of nothing')
  await expect(page.getByText('Not saved yet:')).toBeVisible()
  await reloadAndConfirm(page, () => device.signal('SIGCONT'))
  await expect(page.getByRole('option', { name: 'Out of nothing' })).toHaveCount(1)
  const { body } = await device.call<{ notes: { title: string }[] }>('GET', '/v1/notes')
  expect(body.notes.filter(({ title }) => title === 'Out of nothing' || title === '')).toHaveLength(
    1,
  )
})

test('unconfirmed edits are not sent to another device at the same address, and reach their own later', async ({
  page,
}) => {
  const id = await openNote(page, 'Faithful')
  device.signal('SIGSTOP')
  await page.keyboard.type(' words')
  await expect(badge(page)).toContainText('Not saved yet')
  const port = new URL(device.ready.api).port
  await device.end('SIGKILL')
  const otherDir = `${device.dataDir}-other`
  const other = await new HeadlessDevice('Stranger', otherDir, ['--api-port', port]).start()
  const unsavedNotice = page.getByText('This tab has unsaved edits for Laptop')
  try {
    await page.evaluate((hash) => {
      location.hash = hash
    }, new URL(other.ready.open).hash)
    await expect(unsavedNotice).toBeVisible()
    const { body } = await other.call<{ notes: unknown[] }>('GET', '/v1/notes')
    expect(body.notes).toEqual([])
  } finally {
    await other.end('SIGKILL')
    await device.start()
  }
  await openPrinted(page)
  await expect.poll(() => bodyOf(id)).toBe('Faithful words')
  await expect(unsavedNotice).toBeHidden()
})

test('reloading the page during IME composition keeps the composed text, once', async ({
  page,
}) => {
  const id = await openNote(page, 'Composed:')
  const compose = async (word: string): Promise<void> => {
    const keyboard = await page.context().newCDPSession(page)
    for (let end = 1; end <= word.length; end++) {
      const part = { text: word.slice(0, end), selectionStart: end, selectionEnd: end }
      await keyboard.send('Input.imeSetComposition', part)
    }
  }
  await compose('にほ')
  await page.reload()
  await expect(text(page)).toHaveText('Composed:にほ')
  // Otherwise the badge below may still speak of the first word.
  await expect.poll(() => bodyOf(id)).toBe('Composed:にほ')
  await expect(badge(page)).toHaveText('On all 3 devices')
  await text(page).focus()
  await page.keyboard.press('ControlOrMeta+End')
  device.signal('SIGSTOP')
  await compose('へん')
  await expect(badge(page)).toContainText('Not saved yet')
  await reloadAndConfirm(page, () => device.signal('SIGCONT'))
  await expect(text(page)).toHaveText('Composed:にほへん')
  await expect.poll(() => bodyOf(id)).toBe('Composed:にほへん')
})

test('purging a note elsewhere during typing shows a notice and keeps the text once', async ({
  page,
}) => {
  const other = group.device(1)
  const titles = async (): Promise<readonly string[]> => {
    const { body } = await other.call<{ notes: { title: string }[] }>('GET', '/v1/notes')
    return body.notes.map(({ title }) => title).filter((title) => title.includes('saved'))
  }
  const id = await openNote(page, 'Doomed')
  device.signal('SIGSTOP')
  await page.keyboard.type(' and saved')
  await expect(badge(page)).toContainText('Not saved yet')
  await until('the other one to have deleted it', async () => {
    return (await other.call('DELETE', `/v1/notes/${id}?purge=true&wait=5000`)).status === 200
  })
  device.signal('SIGCONT')
  await expect(page.getByText('This note was permanently deleted.')).toBeVisible()
  await expect.poll(titles).toEqual(['Doomed and saved'])
  await page.getByRole('option', { name: 'Doomed and saved' }).click()
  await expect(text(page)).toHaveText('Doomed and saved')
  await expect(badge(page)).toHaveText('On all 3 devices')
  expect(await titles()).toEqual(['Doomed and saved'])
})

test('a full disk during typing is reported, closing prompts, and the edits are saved once when there is space', async ({
  page,
}) => {
  test.info().skip(!canMount(), cannotMount)
  const folder = mkdtempSync(join(tmpdir(), 'quire-full-'))
  const disk = mountSmallDisks([folder])
  const alone = new HeadlessDevice('Shoebox', join(folder, 'data'))
  try {
    await alone.start()
    const id = await openNote(page, 'Crammed', alone)
    fillDisk(folder)
    // More than what is left of the last block of its files.
    const words = ' in'.repeat(5_000)
    await page.keyboard.insertText(words)
    await expect(badge(page)).toContainText('Not saved yet: the disk is full')
    await expect(sentence(page)).toContainText('The disk is full')
    await reloadAndConfirm(page)
    await expect(text(page)).toContainText('Crammed in in')
    await expect(badge(page)).toContainText('Not saved yet')
    // What is in memory only goes with the process; the page still has it.
    await alone.end('SIGKILL')
    clearDisk(folder)
    await alone.start()
    await openPrinted(page, alone)
    await expect.poll(() => bodyOf(id, alone)).toBe(`Crammed${words}`)
    await expect(text(page)).toContainText('Crammed in in')
    await expect(badge(page)).not.toContainText('Not saved yet')
  } finally {
    await alone.end('SIGKILL')
    disk.unmount()
    rmSync(folder, { recursive: true, force: true })
  }
})
