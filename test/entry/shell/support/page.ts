/** What the specs do in a page of the app. */
import type { Page } from '@playwright/test'
import type { Unconfirmed } from '../../../../src-shared/ipc/desktop.ts'

export async function type(page: Page, text: string): Promise<void> {
  await page.locator('.cm-content').click()
  await page.keyboard.type(text)
}

export function listed(page: Page, title: string): Promise<void> {
  return page.locator('[data-pane="list"]').getByText(title).first().waitFor()
}

export function inEditor(page: Page, text: string): Promise<void> {
  return page.locator('.cm-content', { hasText: text }).waitFor()
}

/** Waits until the page's address names a note, other than the one of `before`. */
export async function noteAddress(page: Page, before = ''): Promise<string> {
  await page.waitForURL(({ hash, href }) => hash.startsWith('#note=') && href !== before)
  return page.url()
}

interface PastedFile {
  readonly name: string
  readonly type: string
  readonly content: string | Buffer
}

export const drawing: PastedFile = {
  name: 'plan.svg',
  type: 'image/svg+xml',
  content: '<svg xmlns="http://www.w3.org/2000/svg" width="50" height="40"></svg>',
}

export function pasteFiles(page: Page, files: readonly PastedFile[]): Promise<void> {
  const encoded = files.map((file) => ({
    ...file,
    content: Buffer.from(file.content).toString('base64'),
  }))
  return page.locator('.cm-content').evaluate((target, given) => {
    const clipboardData = new DataTransfer()
    for (const { name, type, content } of given) {
      clipboardData.items.add(new File([Uint8Array.fromBase64(content)], name, { type }))
    }
    const event = { clipboardData, bubbles: true, cancelable: true }
    target.dispatchEvent(new ClipboardEvent('paste', event))
  }, encoded)
}

/** Makes the page report this many unsaved notes when it is asked to close. */
export function holdNotes(page: Page, notes: number): Promise<void> {
  const left: Unconfirmed = notes === 0 ? null : { notes, why: 'The disk of this device waits.' }
  return page.evaluate((response) => void globalThis.quire.onLeaving(async () => response), left)
}
