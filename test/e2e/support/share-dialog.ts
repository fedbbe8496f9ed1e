/** Works the Share dialog as a user does. */
import { readFileSync } from 'node:fs'
import { expect, type Locator, type Page } from '@playwright/test'
import { runCommand } from './open-note.ts'

export function shareDialog(page: Page): Locator {
  return page.getByRole('dialog', { name: 'Share' })
}

export function shareButton(page: Page, name: string): Locator {
  return shareDialog(page).getByRole('button', { name, exact: true })
}

/** The button that saves or prints, once all is prepared and listed. */
export async function whenPrepared(page: Page): Promise<Locator> {
  const button = shareDialog(page).locator('.button.main')
  await expect(button).toBeEnabled({ timeout: 120_000 })
  return button
}

/** The rows of each of the dialog's lists, by its heading. */
export async function listsOf(page: Page): Promise<Record<string, string[]>> {
  await whenPrepared(page)
  const lists = await shareDialog(page)
    .locator('.share-list')
    .evaluateAll((all) =>
      all.map((section) => [
        section.querySelector('h3').textContent,
        Array.from(section.querySelectorAll('li bdi'), (row) => row.textContent),
      ]),
    )
  return Object.fromEntries(lists)
}

export async function saveShared(page: Page): Promise<Buffer> {
  const button = await whenPrepared(page)
  const downloading = page.waitForEvent('download')
  await button.click()
  const file = readFileSync(await (await downloading).path())
  await expect(shareDialog(page)).toHaveCount(0)
  return file
}

export async function saveAsHtml(page: Page): Promise<string> {
  await runCommand(page, 'Export as HTML')
  return String(await saveShared(page))
}
