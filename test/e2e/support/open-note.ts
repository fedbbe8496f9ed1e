import AxeBuilder from '@axe-core/playwright'
import { test as base, expect, type Page } from '@playwright/test'
import { type FakeMain, startFakeMain } from './fake-main.ts'
import { groups } from './worlds.ts'

export interface OpenNote {
  readonly main: FakeMain
  /** Shows a new note with this text, and focuses the editor. */
  open(body: string): Promise<void>
  /** Waits until the device has this text. */
  becomes(text: string): Promise<void>
  text(): string
  /** Another device inserts text before the first occurrence of `before`. */
  insertElsewhere(before: string, insert: string): void
}

/** A test with one note in the editor. It fails if the page logs an error. */
export const test = base.extend<{ note: OpenNote }>({
  note: async ({ page }, use) => {
    const main = await startFakeMain(groups.allHere)
    page.setDefaultTimeout(45_000)
    const errors: string[] = []
    page.on('pageerror', (error) => errors.push(String(error)))
    page.on('console', (message) => {
      if (message.type() === 'error') errors.push(message.text())
    })
    let id = ''
    const text = () => String(main.notes.all.get(id)?.text)
    await use({
      main,
      text,
      open: async (body) => {
        const isFirst = id === ''
        const before = isFirst ? null : await page.locator('.cm-content').elementHandle()
        id = main.notes.add({ body })
        if (isFirst) await page.goto(main.open)
        else await page.evaluate((hash) => location.assign(hash), `#note=${id}`)
        await before?.waitForElementState('hidden')
        await page.locator('.cm-content[contenteditable="true"]').focus()
      },
      becomes: (expected) => expect.poll(text).toBe(expected),
      insertElsewhere: (before, insert) => {
        const at = text().indexOf(before)
        main.notes.changeElsewhere(id, '22', at, at, insert)
      },
    })
    await page.close()
    await main.close()
    expect(errors).toEqual([])
  },
})

export async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key)
}

export async function runCommand(page: Page, label: string): Promise<void> {
  await page.keyboard.press('Control+k')
  await page.getByRole('dialog').getByRole('combobox').fill(label)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog', { name: 'Commands' })).toHaveCount(0)
}

/** Runs axe on the note's pane in light and dark. */
export async function expectAccessible(page: Page): Promise<void> {
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme)
    const { violations } = await new AxeBuilder({ page }).include('[data-pane="main"]').analyze()
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([])
  }
}
