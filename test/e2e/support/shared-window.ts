/**
 * One device and one loaded window for the editor tests of a file, and a new note for each test. A test that leaves more behind
 * than its notes, or fails, ends the sharing, and the next test starts with a new device.
 */
import { expect, type Page } from '@playwright/test'
import { freshPage, noteHash } from '../../../src-shared/ipc/note-address.ts'
import type { SharedPage } from './shared-page.ts'
import type { TestDevice } from './test-device.ts'

export interface OpenWindow {
  readonly device: TestDevice
  readonly shared: SharedPage
}

let kept: OpenWindow | null = null

/** The window that the last test has left, if any. */
export function takeKeptWindow(): OpenWindow | null {
  const taken = kept
  kept = null
  return taken
}

export async function closeWindow({ device, shared }: OpenWindow, hasPassed = true): Promise<void> {
  await shared.release(hasPassed)
  await device.close()
}

export async function closeKeptWindow(): Promise<void> {
  const window = takeKeptWindow()
  if (window !== null) await closeWindow(window)
}

/** Deletes the notes and keeps the window for the next test, or else closes it. */
export async function keepWindow(window: OpenWindow): Promise<void> {
  const { device, shared } = window
  const { page } = shared
  if (!shared.canStayLoaded || !(await device.hasOnlyNotes())) return closeWindow(window)
  await expect.poll(() => page.evaluate(mayLeave), 'all edits are confirmed').toBe(true)
  if (!(await page.evaluate(showsOnlyNote))) return closeWindow(window)
  await shared.resetLoaded()
  await switchEditor(page, freshPage)
  for (const { id } of await device.notes()) await device.purge(id)
  // Only the row of the new, empty note is left.
  await expect(page.locator('[data-pane="list"] [role="option"]')).toHaveCount(1)
  kept = window
}

/** Shows the device's newest note, whose id this is, without the focus. It loads the window only if that is not loaded. */
export async function showNote(page: Page, device: TestDevice, id: string): Promise<void> {
  if (page.url() === 'about:blank') return void (await page.goto(device.open))
  await switchEditor(page, noteHash(id))
  await page.locator('.cm-content[contenteditable="true"]:focus').blur()
}

async function switchEditor(page: Page, hash: string): Promise<void> {
  const before = await page.locator('.cm-content').elementHandle()
  await page.evaluate((hash) => location.assign(hash), hash)
  await before?.waitForElementState('hidden')
}

/** Runs in the page. The window objects while the device has not confirmed an edit. */
function mayLeave(): boolean {
  return dispatchEvent(new Event('beforeunload', { cancelable: true }))
}

/** Runs in the page. Whether it shows a note beside all notes, with nothing else open and no setting changed. */
function showsOnlyNote(): boolean {
  const everyWindowStores =
    /^quire\.(?:busy\.(?!ended)|folds|places|tabs|token|window-role|extra-notes)/
  const keys = [...Object.keys(localStorage), ...Object.keys(sessionStorage)]
  const extras = 'dialog[open], [role="menu"], [role="tab"], .notice, .cm-panel'
  return (
    location.hash.startsWith('#note=') &&
    keys.every((key) => everyWindowStores.test(key)) &&
    document.querySelectorAll('.cm-content').length === 1 &&
    document.querySelector(extras) === null &&
    document.querySelector<HTMLInputElement>('input[type="search"]')?.value === '' &&
    /^All notes/.test(document.querySelector('nav [aria-current]')?.textContent ?? '')
  )
}
