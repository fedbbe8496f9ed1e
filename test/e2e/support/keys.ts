import type { Page } from '@playwright/test'

/** The modifier that moves and deletes by words. */
export const wordKey = process.platform === 'darwin' ? 'Alt' : 'Control'

/** Moves a note to Trash after `giveTrashKey`. */
export const trashKey = 'F8'

/** Call before the page loads. “Move to Trash” has no shortcut by default. */
export async function giveTrashKey(page: Page): Promise<void> {
  const changes = JSON.stringify({ 'note.trash': trashKey })
  await page.addInitScript((stored) => localStorage.setItem('quire.shortcuts', stored), changes)
}
