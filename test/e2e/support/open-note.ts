import { expect, type Page } from '@playwright/test'
import { expectAccessibleInBothThemes } from './axe.ts'
import { test as base } from './device-fixture.ts'
import { showNote } from './shared-window.ts'

export interface OpenNote {
  /** Shows a new note with this text, and focuses the editor. */
  open(body: string): Promise<void>
  /** Waits until the device has this text. */
  becomes(text: string): Promise<void>
  text(): Promise<string>
  /** Another window inserts text before the first occurrence of `before`. */
  insertElsewhere(before: string, insert: string): Promise<void>
}

/** A test with one note in the editor. It fails if the page logs an error. */
export const test = base.extend<{ note: OpenNote }>({
  note: async ({ page, device, consoleErrors }, use) => {
    page.setDefaultTimeout(45_000)
    let id = ''
    const text = () => device.text(id)
    await use({
      text,
      open: async (body) => {
        id = await device.add({ body })
        await showNote(page, device, id)
        await page.locator('.cm-content[contenteditable="true"]').focus()
      },
      becomes: (expected) => expect.poll(text).toBe(expected),
      insertElsewhere: async (before, insert) => {
        const at = (await text()).indexOf(before)
        await device.changeElsewhere(id, at, at, insert)
      },
    })
    expect(consoleErrors).toEqual([])
  },
})

export async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key)
}

export async function runCommand(page: Page, label: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('dialog').getByRole('combobox').fill(label)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog', { name: 'Commands' })).toHaveCount(0)
}

/** Runs axe on the note's pane in light and dark. */
export async function expectAccessible(page: Page): Promise<void> {
  await expectAccessibleInBothThemes(page, '[data-pane="main"]')
}
