import type { Page } from '@playwright/test'
import type { Status } from '../../src-shared/ipc/status.ts'
import { until, value } from '../app/support/devices.ts'
import { membersOn } from '../app/support/operations.ts'
import { someNotes } from './support/sample-library.ts'
import type { TestDevice } from './support/test-device.ts'

/** Every state of the window that was designed, and how to get there. */
export interface State {
  readonly name: string
  /** Laptop is in no group. Otherwise it is in one with Desktop and ThinkPad. */
  readonly isAlone?: boolean
  /** Overrides fields of the status. */
  readonly status?: Partial<Status>
  /** Before the page is opened. */
  readonly set?: (device: TestDevice) => unknown
  /** With the page open. */
  readonly go?: (page: Page, device: TestDevice) => Promise<void>
  /** Shows one note where only one pane fits. */
  readonly pane?: 'sidebar' | 'list' | 'main'
  /** The editor is what is looked at: it was not opened by the state itself. */
  readonly isEmpty?: boolean
  /** It passes by itself. */
  readonly isBrief?: boolean
}

export async function fill(device: TestDevice): Promise<string[]> {
  const ids = await device.addAll(someNotes)
  await device.synced()
  return ids
}

export async function idOf(device: TestDevice, title: string): Promise<string> {
  const note = (await device.notes()).find((each) => each.title.startsWith(title))
  if (note === undefined) throw new Error(`there is no note “${title}”`)
  return note.id
}

/** The usual notes, two of them edited after both other devices went offline. */
export async function loseMajority(device: TestDevice): Promise<void> {
  const [first, , third] = await fill(device)
  for (const name of ['Desktop', 'ThinkPad']) await device.member(name).stop()
  await until('no leader', async () => (await device.api.status()).cluster.leaderId === null)
  for (const id of [first, third]) value(await device.api.notes.appendText(id, 'More.', { ms: 0 }))
}

/** Of four devices, this one and one other are left, without a majority. Each has written, and holds the other's edits. */
export async function shareEdits(device: TestDevice): Promise<void> {
  const [first, , third] = await fill(device)
  await device.addDevice('Travel laptop')
  await device.synced()
  const others = (await device.api.status()).members.filter(({ isSelf }) => !isSelf)
  const away = others.filter(({ role }) => role === 'voter').slice(0, 2)
  for (const { name } of away) await device.member(name).stop()
  await until('no leader', async () => (await device.api.status()).cluster.leaderId === null)
  const partner = device.member(others.find((each) => !away.includes(each))?.name ?? '')
  value(await device.api.notes.appendText(first, 'More.', { ms: 0 }))
  value(await partner.api.notes.appendText(third, 'More.', { ms: 0 }))
  for (const id of [first, third]) {
    await until('it is carried', async () => (await device.note(id))?.durability.carriedBy)
  }
}

/** As `loseMajority`, and Desktop has removed this device before those edits reached it. */
export async function getRemoved(device: TestDevice): Promise<void> {
  await loseMajority(device)
  const { id } = device.api
  await device.stop()
  for (const name of ['Desktop', 'ThinkPad']) await device.member(name).restart()
  await until(
    'the removal',
    async () => (await membersOn(device.member('Desktop').api).remove(id, null)).ok,
  )
  await device.restart()
  await until('the news of it', async () => (await device.api.status()).device.role === 'removed')
}

export const openNote = async (page: Page, title: string): Promise<void> => {
  const search = page.getByLabel('Search all notes')
  if (!(await search.isVisible())) await reveal(page, 'list')
  await page.getByRole('option', { name: title }).first().click()
}

/** Navigates to a pane as a user would, at any window width. */
export async function reveal(page: Page, pane: 'sidebar' | 'list' | 'main'): Promise<void> {
  const visible = page.locator(`[data-pane="${pane}"]`)
  if (await visible.isVisible()) return
  if (pane === 'list') {
    const show = page.getByRole('button', { name: 'Show the list' })
    if (await show.isVisible()) return show.click()
    const allNotes = page.getByRole('button', { name: 'All notes' })
    if (await allNotes.isVisible()) return allNotes.click()
    return page.getByRole('button', { name: 'Back to notes' }).click()
  }
  if (pane === 'main') return page.getByRole('option').first().click()
  const back = page.getByRole('button', { name: /^Back to / })
  while (!(await visible.isVisible())) {
    if (await back.first().isVisible()) await back.first().click()
    else await page.getByRole('button', { name: 'Show the sidebar' }).click()
  }
}

export const devices = async (page: Page): Promise<void> => {
  await reveal(page, 'sidebar')
  await page.getByRole('button', { name: 'Manage devices' }).click()
}

export const command = async (page: Page, name: string): Promise<void> => {
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox', { name: 'Commands' }).fill(name)
  await page.keyboard.press('Enter')
}

/** By the sidebar's button, so it also waits for a window that is still loading. */
export async function clickCommand(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: /^Commands/ }).click()
  await page.getByRole('combobox', { name: 'Commands' }).fill(name)
  await page.getByRole('dialog').getByRole('option', { name }).click()
}

/** Chooses from the open note's menu. */
export async function noteAction(page: Page, name: string): Promise<void> {
  await page.locator('.note-actions').getByRole('button', { name: 'More actions' }).click()
  await page.getByRole('menuitem', { name }).click()
}
