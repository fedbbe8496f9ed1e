/** The Devices page: the menus of its cards, and Advanced. */
import type { Locator, Page } from '@playwright/test'

export function cardMenu(page: Page, name: string): Locator {
  return page.getByRole('button', { name: `Options for ${name}`, exact: true })
}

export async function chooseOnCard(page: Page, name: string, item: string): Promise<void> {
  await cardMenu(page, name).click()
  await page.getByRole('menuitem', { name: item }).click()
}

export async function openAdvanced(page: Page): Promise<void> {
  await page.locator('.advanced > summary').click()
}
