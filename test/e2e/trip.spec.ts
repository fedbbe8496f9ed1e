/** Two of four devices, away from the other two. */
import { expect, type Page } from '@playwright/test'
import { value } from '../app/support/devices.ts'
import { run } from '../app/support/operations.ts'
import { refetchLateCode, test } from './support/device-fixture.ts'
import type { TestDevice } from './support/test-device.ts'

refetchLateCode()

/** Leaves this device and the tablet running. */
async function onTrip(device: TestDevice, body: string) {
  const id = await device.add({ body })
  const home = [await device.addDevice('Desktop'), await device.addDevice('Server')]
  const tablet = await device.addDevice('Tablet')
  await device.synced()
  for (const each of home) await each.stop()
  return { id, home, tablet }
}

async function replace(device: TestDevice, id: string, from: string, to: string): Promise<void> {
  const at = (await device.text(id)).indexOf(from)
  await device.changeElsewhere(id, at, at + from.length, to)
}

async function lineOfCaret(page: Page): Promise<string | undefined> {
  return page.evaluate(() => {
    const caret = document.querySelector('.cm-other-caret')?.getBoundingClientRect()
    const y = caret === undefined ? -1 : caret.top + caret.height / 2
    return [...document.querySelectorAll('.cm-line')].find((line) => {
      const { top, bottom } = line.getBoundingClientRect()
      return top <= y && y < bottom
    })?.textContent
  })
}

test('a conflict on a trip is marked at once, after a restart, and once when it can be reviewed', async ({
  page,
  device,
}) => {
  const { id, home, tablet } = await onTrip(device, 'Plan\n\nWe meet at noon.\n\nBring a coat.\n')
  await tablet.stop()
  await replace(device, id, 'noon', 'ten')
  await device.stop()
  await tablet.restart()
  await replace(tablet, id, 'noon', 'three')
  await device.restart()
  await page.goto(device.open)
  const strip = page.locator('.note-strip')
  const marker = page.getByRole('button', { name: /^Review conflict \d/ })
  const expectMarked = async (): Promise<void> => {
    await expect(marker).toHaveCount(1)
    await expect
      .poll(async () => (await page.locator('.conflict-text').allTextContents()).join(' '))
      .toMatch(/^We meet at (ten.*three|three.*ten)\.$/)
    await expect(page.getByRole('option').getByLabel('Has conflicts')).toHaveCount(1)
  }
  const receipts = async () => value(await run(device.api, 'GET /v1/notes/{id}/receipts', { id }))
  const waiting = '1 conflict. You can review it once your other devices are back.'
  await expect(strip).toHaveText(waiting)
  await expectMarked()
  expect(await receipts()).toEqual({
    receipts: [],
    carried: [expect.objectContaining({ from: 6, now: expect.stringContaining('three') })],
  })
  await marker.click()
  await expect(page.getByText('You can review this conflict once')).toBeVisible()
  await expect(page.getByRole('dialog')).toHaveCount(0)

  await replace(tablet, id, 'Plan', 'By train.\n\nPlan')
  await expect(page.locator('.cm-content')).toContainText('By train.')
  await expectMarked()
  await device.restart()
  await page.reload()
  await expect(strip).toHaveText(waiting)
  await expectMarked()

  await home[0].restart()
  await expect.poll(async () => (await device.note(id))?.pending).toBe(0)
  await expect(strip).toContainText('1 conflict between two devices.')
  await expect(strip).not.toContainText('are back')
  await expectMarked()
  expect(await receipts()).toEqual({ receipts: [expect.objectContaining({ kind: 'text' })] })
  await marker.click()
  await expect(page.getByRole('dialog')).toBeVisible()
})

test('on a trip, the other device’s cursor is drawn in the line where it is', async ({
  page,
  browser,
  device,
}) => {
  const { tablet } = await onTrip(device, 'Diary\n\nThe end.')
  const other = await browser.newPage()
  await Promise.all([page.goto(device.open), other.goto(tablet.open)])
  await other.locator('.cm-line', { hasText: 'Diary' }).click()
  await other.keyboard.press('End')
  await other.keyboard.type('\nDay one\nDay two\nDay three')
  await expect(page.locator('.cm-content')).toContainText('Day three')
  await expect.poll(() => lineOfCaret(page)).toBe('Day three')
  await other.keyboard.press('ArrowUp')
  await expect.poll(() => lineOfCaret(page)).toBe('Day two')

  await page.locator('.cm-line', { hasText: 'Day one' }).click()
  await page.keyboard.press('End')
  await page.keyboard.type('\nRain\nSun')
  await expect(other.locator('.cm-content')).toContainText('Sun')
  await expect.poll(() => lineOfCaret(other)).toBe('Sun')
  await expect.poll(() => lineOfCaret(page)).toBe('Day two')
  await other.close()
})
