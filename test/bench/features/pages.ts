/** The cells that use the real page. Each ends when what the user waits for is in it. */
import type { Page } from '@playwright/test'
import { noteHash } from '../../../src-shared/ipc/note-address.ts'
import { firstFolder } from './copies.ts'
import type { Cell, Note } from './row.ts'

/** A phone closes a page by going back in its history, which would undo the next change of the address. */
const goingBackMs = 300

/** A locator looks only twice a second after a while. */
export function shown(page: Page, selector: string): Promise<unknown> {
  return page.waitForFunction((wanted) => document.querySelector(wanted), selector, { polling: 10 })
}

async function showNote(page: Page, { id, title }: Note): Promise<void> {
  await page.evaluate((hash) => location.assign(hash), noteHash(id))
  await page.waitForFunction((wanted) => document.title.includes(wanted), title, { polling: 10 })
  await shown(page, '.cm-line')
}

/** The clock starts with Enter. */
async function runCommand(page: Page, label: string, begin = () => {}): Promise<void> {
  await page.keyboard.press('Control+k')
  await shown(page, 'dialog [role=combobox]:focus')
  await page.keyboard.insertText(label)
  begin()
  await page.keyboard.press('Enter')
}

async function closeDialog(page: Page): Promise<void> {
  await page.keyboard.press('Escape')
}

/** Leaves what the last cell has opened. */
export async function leave(page: Page, scratch: Note): Promise<void> {
  await closeDialog(page)
  await page.waitForTimeout(goingBackMs)
  await showNote(page, scratch)
}

/** A command for the most linked note. */
function ofHub(label: string, selector: string): Cell<Page> {
  return async (page, { hub }, begin) => {
    await showNote(page, hub)
    await runCommand(page, label, begin)
    await shown(page, selector)
  }
}

const prepared = 'dialog .button.main:not([aria-disabled=true])'

async function download(page: Page): Promise<void> {
  await shown(page, prepared)
  await Promise.all([page.waitForEvent('download'), page.locator(prepared).click()])
}

export const pages = {
  open: async (page) => {
    await page.reload({ waitUntil: 'commit' })
    await shown(page, '.cm-line')
  },
  switchNote: (page, { hub }) => showNote(page, hub),
  search: async (page, { hub }, begin) => {
    await runCommand(page, 'Search all notes')
    await shown(page, '.search-field:focus')
    begin()
    await page.keyboard.insertText(hub.title)
    await shown(page, '.search-summary')
  },
  switcher: async (page, { hub }) => {
    await page.keyboard.press('Control+p')
    await shown(page, 'dialog [role=option]')
    await page.keyboard.insertText(hub.title)
    await page.getByRole('dialog').getByRole('option', { name: hub.title }).first().waitFor()
  },
  backlinks: ofHub('Show or hide backlinks', '.backlink-title'),
  tasks: ofHub('Show tasks', '.task-text'),
  view: async (page, { view }) => {
    await showNote(page, view)
    await shown(page, '[role=gridcell]')
  },
  localGraph: ofHub('Graph of this note', 'canvas[aria-busy=false]'),
  graph: ofHub('Graph of all notes', 'canvas[aria-busy=false]'),
  history: ofHub('Version history', '.version-text'),
  attachments: ofHub('Show attachments', '.file-thumbnail'),
  past: async (page, { at }, begin) => {
    await runCommand(page, 'Go back in time', begin)
    await page.locator('.moment-form [type=date]').fill(at.slice(0, 10))
    await page.locator('.moment-form [aria-label=Time]').fill(at.slice(11, 19))
    await page.keyboard.press('Enter')
    await shown(page, '.past-row')
  },
  word: async (page, subjects, begin) => {
    await ofHub('Export as Word', prepared)(page, subjects, begin)
    await download(page)
  },
  website: async (page, _, begin) => {
    await runCommand(page, 'Search all notes')
    await shown(page, '.search-field:focus')
    await page.keyboard.press('Control+a')
    await page.keyboard.insertText(`notebook:"${firstFolder}"`)
    await shown(page, '.search-summary')
    await runCommand(page, 'Share notes in this list', begin)
    await page.getByRole('button', { name: 'Website', exact: true }).click()
    await download(page)
  },
} satisfies Record<string, Cell<Page>>
