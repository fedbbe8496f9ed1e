import type { Page } from '@playwright/test'
import type { FakeMain } from './support/fake-main.ts'
import type { StatusNow } from './support/worlds.ts'
import { someNotes } from './support/worlds.ts'

/** Every state of the window that was designed, and how to get there. */
export interface State {
  readonly name: string
  readonly group?: StatusNow
  /** Before the page is opened. */
  readonly set?: (main: FakeMain) => void
  /** With the page open. */
  readonly go?: (page: Page, main: FakeMain) => Promise<void>
  /** Shows one note where only one pane fits. */
  readonly pane?: 'sidebar' | 'list' | 'main'
  /** The editor is what is looked at: it was not opened by the state itself. */
  readonly isEmpty?: boolean
  /** It passes by itself. */
  readonly isBrief?: boolean
}

export const fill = (main: FakeMain): void => {
  for (const note of someNotes) main.notes.add(note)
}

export const openNote = async (page: Page, title: string): Promise<void> => {
  const search = page.getByLabel('Search all notes')
  if (!(await search.isVisible())) await reveal(page, 'list')
  await page.getByRole('option', { name: title }).first().click()
}

/** Goes to a pane as a person would, whatever fits. */
export async function reveal(page: Page, pane: 'sidebar' | 'list' | 'main'): Promise<void> {
  const shown = page.locator(`[data-pane="${pane}"]`)
  if (await shown.isVisible()) return
  if (pane === 'list') {
    const show = page.getByRole('button', { name: 'Show the list' })
    if (await show.isVisible()) return show.click()
    const places = page.getByRole('button', { name: 'All notes' })
    if (await places.isVisible()) return places.click()
    return page.getByRole('button', { name: 'Back to notes' }).click()
  }
  if (pane === 'main') return page.getByRole('option').first().click()
  const back = page.getByRole('button', { name: /^Back to / })
  while (!(await shown.isVisible())) {
    if (await back.first().isVisible()) await back.first().click()
    else await page.getByRole('button', { name: 'Show the sidebar' }).click()
  }
}

export const devices = async (page: Page): Promise<void> => {
  await reveal(page, 'sidebar')
  await page.getByRole('button', { name: 'Manage devices' }).click()
}

export const command = async (page: Page, name: string): Promise<void> => {
  await page.keyboard.press('Control+k')
  await page.getByRole('combobox', { name: 'Commands' }).fill(name)
  await page.keyboard.press('Enter')
}

export function fillWith(
  main: FakeMain,
  durability: (typeof main.notes)['durabilityOfEdit'],
): void {
  for (const note of someNotes) main.notes.add({ ...note, durability })
}
