/** The version history on a phone. `webkit.spec.ts` has the same slips in Safari's engine. */
import { expect, type Locator, type Page } from '@playwright/test'
import { addHistory } from '../support/sample-history.ts'
import { systemBack } from '../support/touch-input.ts'
import type { BrowserPhone } from './support/browser-phone.ts'
import { expectFitForPhone } from './support/fit-for-phone.ts'
import { test } from './support/phone-fixture.ts'
import { requireSnapshot, weekend } from './support/slips.ts'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const mayBeMore = 'There may be more on Laptop.'

async function openHistory({ page }: BrowserPhone): Promise<Locator> {
  await button(page, 'More actions').tap()
  await page.getByRole('menuitem', { name: 'Version history…' }).tap()
  return page.getByRole('dialog', { name: 'Version history' })
}

async function typeOverAll(phone: BrowserPhone): Promise<void> {
  await phone.text.press('ControlOrMeta+a')
  await phone.type('x')
  await expect(phone.text).toHaveText('x')
}

/** Moves a finger from the middle of the target. */
async function drag(target: Locator, dx: number, dy: number): Promise<void> {
  const { x, y, width, height } = await target.boundingBox()
  const session = await target.page().context().newCDPSession(target.page())
  const steps = 8
  for (let step = 0; step <= steps; step++) {
    const point = {
      x: x + width / 2 + (dx * step) / steps,
      y: y + height / 2 + (dy * step) / steps,
    }
    const type = step === 0 ? 'touchStart' : 'touchMove'
    await session.send('Input.dispatchTouchEvent', { type, touchPoints: [point] })
  }
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
}

test('a slip is taken back offline and online', async ({ host, phone }) => {
  const { page } = phone
  const id = await host.add({ body: weekend })
  await requireSnapshot(host)
  await page.setViewportSize({ width: 360, height: 740 })
  await phone.pair()
  await phone.openNote('Weekend')
  await phone.goOffline()

  await typeOverAll(phone)
  const dialog = await openHistory(phone)
  const entries = dialog.getByRole('option')
  await expect(dialog).toContainText(mayBeMore)
  await expect(entries).toHaveText([/^Current version.*Phone/, /^Earlier version/])
  await expect(dialog).not.toContainText('Older versions are on devices')
  await expect(button(page, 'Delete older versions…')).toHaveCount(0)
  await entries.last().tap()
  await expect(dialog.locator('.version-text')).toContainText('We walk to the lake')
  await dialog.getByText('Compare with current').tap()
  await expect(dialog.locator('.cm-deletedChunk').first()).toContainText('Weekend')
  await expectFitForPhone(page, 'comparison')
  await button(page, 'Restore this version').tap()
  await expect(page.getByText('Restored the earlier version.').first()).toBeVisible()
  await expect(phone.text).toContainText('We walk to the lake')
  await expect(phone.badge).toContainText('Only on this phone')
  await expect(page.locator('.note-footer')).toContainText('24 words')

  // The open list gets what it lacked.
  await openHistory(phone)
  await expect(entries.last()).toContainText('Earlier version')
  await phone.goOnline()
  await expect(entries.last()).toContainText('Laptop, 1 edit')
  await expect(dialog).not.toContainText(mayBeMore)
  await button(page, 'Close').tap()
  await expect(phone.badge).toContainText('Synced')
  expect(await host.text(id)).toBe(weekend)

  await phone.text.press('ControlOrMeta+End')
  await phone.type(' And back.')
  await typeOverAll(phone)
  await expect.poll(() => host.text(id)).toBe('x')
  await openHistory(phone)
  await entries.nth(1).tap()
  await expect(dialog.locator('.version-text')).toContainText('And back.')
  await button(page, 'Restore this version').tap()
  await expect.poll(() => host.text(id)).toBe(`${weekend} And back.`)
  await phone.text.press('ControlOrMeta+End')
  await phone.type(' Home.')
  await expect.poll(() => host.text(id)).toBe(`${weekend} And back. Home.`)
})

test('a finger scrolls and slides through versions, leaving restores nothing, and parts are taken back', async ({
  host,
  phone,
}) => {
  const { page } = phone
  const days = Array.from({ length: 40 }, (_, day) => `Day ${day + 1}: we walked.\n\n`)
  const diary = (count: number) => `Diary\n\n${days.slice(0, count).join('')}`
  const id = await addHistory(
    host,
    [
      ...[30, 31, 32, 33, 34, 35].map((count) => ({ age: (40 - count) * 1_440, count })),
      ...[36, 37, 38, 39, 40].map((count) => ({ age: 100 - count, count })),
    ].map(({ age, count }) => ({ age, by: 'Laptop', text: diary(count) })),
  )
  await requireSnapshot(host)
  await page.setViewportSize({ width: 360, height: 740 })
  await phone.pair()
  await phone.openNote('Diary')
  const dialog = await openHistory(phone)
  const entries = dialog.getByRole('option')
  await expect(entries).toHaveCount(7)
  await expect(dialog.locator('.version-text')).toContainText('Day 40')
  expect((await dialog.locator('.version-text').boundingBox()).height).toBeGreaterThan(740 / 3)
  await drag(dialog.getByRole('slider'), -150, 0)
  await expect(dialog).toContainText('Version 1 of 5')
  await expect(dialog.locator('.version-text')).not.toContainText('Day 37')
  for (const part of [dialog.locator('.version-text'), dialog.locator('.history-list')]) {
    await drag(part, 0, -70)
    await expect.poll(() => part.evaluate((box) => box.scrollTop)).toBeGreaterThan(0)
  }
  await expectFitForPhone(page, 'versions')
  await systemBack(page, 2)
  await expect(dialog).toBeHidden()

  await phone.goOffline()
  await openHistory(phone)
  await expect(entries).toHaveCount(7)
  await entries.nth(1).tap()
  await button(page, 'Undo this change…').tap()
  await expect(page.locator('.revert-preview .cm-deletedChunk')).toContainText('Day 35')
  await page.emulateMedia({ colorScheme: 'dark' })
  await expectFitForPhone(page, 'undoing')
  await button(page, 'Undo change').tap()
  await expect(phone.badge).toContainText('Only on this phone')
  await phone.goOnline()
  await expect.poll(() => host.text(id)).toBe(diary(40).replace(days[34], ''))

  await expect(phone.badge).toContainText('Synced')
  await openHistory(phone)
  await entries.nth(1).tap()
  await dialog.getByText('Compare with current').tap()
  await button(page, 'Restore this part').tap()
  await expect.poll(() => host.text(id)).toBe(diary(40))
})
