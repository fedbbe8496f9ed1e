import { expect, test } from '@playwright/test'
import { startFakeMain } from './support/fake-main.ts'
import { groups } from './support/worlds.ts'

test('the window says which notes were not deleted, until that is dismissed', async ({ page }) => {
  const main = await startFakeMain(groups.allHere)
  try {
    main.notes.add({ body: 'Chapter' })
    await page.goto(main.open)
    await expect(page.getByRole('option', { name: /Chapter/ })).toBeVisible()
    main.setStatus({ keptNotes: [{ id: 'ab'.repeat(16), title: 'Chapter', trashed: true }] })
    await expect(page.locator('.banner')).toContainText(
      '“Chapter” wasn’t deleted because it was changed on another device. It is still in Trash.',
    )
    await page.getByRole('button', { name: 'OK', exact: true }).click()
    await expect(page.locator('.banner')).toHaveCount(0)
    expect(main.received).toContainEqual({ call: 'status/dismiss', ask: 'keptNotes' })
  } finally {
    await main.close()
  }
})
