import { expect, type Page, test } from '@playwright/test'
import { type FakeMain, startFakeMain } from './support/fake-main.ts'
import { groups } from './support/worlds.ts'

/** Files and unsaved work in states that a real device rarely reaches: slow, refused, full, very many. */

let main: FakeMain

const text = (page: Page) => page.locator('.cm-content')
const never = () => new Promise<never>(() => {})
const asksOnLeaving = (page: Page) =>
  page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })))

test.beforeEach(async ({ page }) => {
  main = await startFakeMain(groups.allHere)
  main.notes.add({ body: 'Soup\n' })
  await page.goto(main.open)
  await expect(text(page)).toContainText('Soup')
  await text(page).press('Control+End')
})

test.afterEach(() => main.close())

test('leaving asks at once when the tab has no room for unconfirmed words', async ({ page }) => {
  main.answers['notes/push'] = never
  await page.clock.setFixedTime(Date.now())
  await page.keyboard.type('a')
  expect(await asksOnLeaving(page)).toBe(false)
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError')
    }
  })
  await page.keyboard.type('b')
  expect(await asksOnLeaving(page)).toBe(true)
})
