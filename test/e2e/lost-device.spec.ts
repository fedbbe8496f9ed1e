/** Each path of "This device is lost…", on real devices. recover.spec.ts has the loss of two of three. */

import { expect, type Page } from '@playwright/test'
import { until, value } from '../app/support/devices.ts'
import { expectAccessibleInBothThemes } from './support/axe.ts'
import { cardMenu, chooseOnCard } from './support/device-cards.ts'
import { test } from './support/device-fixture.ts'
import type { TestDevice } from './support/test-device.ts'

async function openDevices(page: Page, device: TestDevice): Promise<void> {
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
}

async function switchOff(device: TestDevice, ...names: string[]): Promise<void> {
  for (const name of names) await device.member(name).stop()
  await until('no leader', async () => (await device.api.status()).cluster.leaderId === null)
}

const card = (page: Page, name: string) =>
  page.locator('.member-card').filter({ has: page.locator('.member-card-name', { hasText: name }) })
const reportLost = (page: Page, name: string) => chooseOnCard(page, name, 'This device is lost…')
const answer = (page: Page, name: string, label: string) =>
  page.getByRole('group', { name }).getByRole('radio', { name: label }).check()
const press = (page: Page, name: string) =>
  page.getByRole('dialog').getByRole('button', { name, exact: true }).click()
const recovered = (page: Page) => page.getByRole('dialog', { name: 'Your notes are recovered' })
const namesOn = async ({ api }: TestDevice) =>
  (await api.status()).members.filter(({ removed }) => !removed).map(({ name }) => name)

test('the removal of one of two leads to a recovery, which says only what applies', async ({
  page,
  device,
}, info) => {
  await device.addDevice('Desktop')
  await switchOff(device, 'Desktop')
  await openDevices(page, device)
  await chooseOnCard(page, 'Desktop', 'Remove…')
  const link = page.getByRole('dialog').getByRole('button', { name: 'Learn more' })
  expect((await link.boundingBox()).height).toBeLessThan(30)

  await press(page, 'This device is lost…')
  await expect(
    page.getByRole('dialog', { name: 'Desktop is lost' }).getByRole('listitem'),
  ).toHaveText([
    /^This device starts a new group with all its notes, without Desktop/,
    /^Nothing is known to be missing/,
    /^Edits that were only on Desktop/,
    /^Desktop was last seen/,
  ])
  await page.getByLabel('To confirm, type').fill('Laptop')
  await page.screenshot({ path: info.outputPath('lost-before.png') })
  await press(page, 'Recover')
  await expect(recovered(page).getByRole('listitem')).toHaveText([
    /^Desktop can no longer sync with this device/,
    /add a device/,
    /^If a phone/,
  ])
  await expect(recovered(page)).not.toContainText('before-recovery')
  await page.screenshot({ path: info.outputPath('lost-after.png') })
  expect(await namesOn(device)).toEqual(['Laptop'])
})

test('with a majority, the lost device is removed', async ({ page, device }) => {
  for (const name of ['Desktop', 'ThinkPad']) await device.addDevice(name)
  await device.member('ThinkPad').stop()
  await openDevices(page, device)
  await cardMenu(page, 'Laptop').click()
  await expect(page.getByRole('menu')).toContainText('Leave the group…')
  await expect(page.getByRole('menu')).not.toContainText('is lost')
  await page.keyboard.press('Escape')
  await reportLost(page, 'ThinkPad')
  const dialog = page.getByRole('dialog')
  await expect(dialog).toContainText('ThinkPad will stop syncing')
  await expect(dialog).toContainText('If a phone synced through ThinkPad')
  await expectAccessibleInBothThemes(page)
  await press(page, 'Remove device')
  await expect(page.getByRole('dialog', { name: 'Done' })).toContainText('was removed')
  await expectAccessibleInBothThemes(page)
  expect((await namesOn(device)).sort()).toEqual(['Desktop', 'Laptop'])
})

test('it waits for a device that makes a majority, also after a restart', async ({
  page,
  device,
}) => {
  for (const name of ['Desktop', 'ThinkPad']) await device.addDevice(name)
  await switchOff(device, 'Desktop', 'ThinkPad')
  await openDevices(page, device)
  const dialog = page.getByRole('dialog')
  const wait = async (): Promise<void> => {
    await reportLost(page, 'ThinkPad')
    await expect(dialog.getByRole('button', { name: 'Continue' })).toBeDisabled()
    await answer(page, 'Desktop', 'It can be online together with this device')
    await expectAccessibleInBothThemes(page)
    await press(page, 'Continue')
    await expect(dialog).toContainText('online together with Desktop')
    await expect(dialog).toContainText('goes on at the next start')
    await press(page, 'Wait and remove')
    await expect(page.getByRole('dialog', { name: 'Waiting to remove ThinkPad' })).toBeVisible()
    await expectAccessibleInBothThemes(page)
    await page.keyboard.press('Escape')
    await expect(card(page, 'ThinkPad')).toContainText('Marked as lost')
  }
  await wait()
  await expectAccessibleInBothThemes(page)
  await card(page, 'ThinkPad').getByRole('button', { name: 'Don’t remove' }).click()
  await expect(card(page, 'ThinkPad')).not.toContainText('Marked as lost')
  await wait()
  const { cluster } = await device.api.status()
  await device.restart()
  await device.member('Desktop').restart()
  await expect.poll(async () => (await namesOn(device)).sort()).toEqual(['Desktop', 'Laptop'])
  expect((await device.api.status()).cluster.id).toBe(cluster.id)
})

test('it recovers if the others never meet this one, and they follow with a code each', async ({
  page,
  device,
}) => {
  for (const name of ['Desktop', 'NAS', 'ThinkPad']) await device.addDevice(name)
  await switchOff(device, 'ThinkPad', 'Desktop', 'NAS')
  await openDevices(page, device)
  await reportLost(page, 'ThinkPad')
  for (const name of ['Desktop', 'NAS']) await answer(page, name, 'It never meets this device')
  await press(page, 'Continue')
  const dialog = page.getByRole('dialog')
  await expect(dialog).toContainText('Nothing is known to be missing')
  await expect(dialog).toContainText('Desktop and NAS are a majority without this device')
  await expect(dialog.getByRole('listitem').filter({ hasText: 'last seen' })).toHaveCount(3)
  await expectAccessibleInBothThemes(page)
  const size = page.viewportSize()
  await page.setViewportSize({ width: 420, height: 500 })
  await expect(dialog.getByRole('button', { name: 'Recover' })).toBeInViewport({ ratio: 1 })
  await page.setViewportSize(size)
  await page.getByLabel('To confirm, type').fill('Laptop')
  await press(page, 'Recover')
  await expect(recovered(page)).toContainText('On Desktop and NAS')
  await expectAccessibleInBothThemes(page)

  const others = ['Desktop', 'NAS'].map((name) => device.member(name))
  for (const other of others) await other.restart()
  await others[0].add({ body: 'Written in the old group' })
  for (const other of others) {
    await openDevices(page, other)
    await page.getByText('Advanced').click()
    await page.getByRole('button', { name: 'Show a code', exact: true }).click()
    await expect(page.getByRole('button', { name: 'Hide code' })).toBeVisible()
    const { address, code } = await other.api.pairing.state()
    value(await device.api.pairing.add({ ref: null, address, code, bring: true }))
    await expect(page.getByText('This device is now in a group with Laptop.')).toBeVisible()
  }
  await expect
    .poll(async () => (await device.notes()).map(({ title }) => title))
    .toEqual(['Written in the old group'])
})
