import { expect } from '@playwright/test'
import { loseMajority } from './state-actions.ts'
import { chooseOnCard } from './support/device-cards.ts'
import { test } from './support/device-fixture.ts'

test('Recover after losing two of three devices says that it is done, and keeps the unsynced edits', async ({
  page,
  device,
}) => {
  for (const name of ['Desktop', 'ThinkPad']) await device.addDevice(name)
  await expect
    .poll(async () => (await device.api.status()).members.map(({ role }) => role))
    .toEqual(['voter', 'voter', 'voter'])
  await loseMajority(device)
  const texts = async () => {
    const ids = (await device.notes()).map(({ id }) => id).sort()
    return Promise.all(ids.map((id) => device.text(id)))
  }
  const before = await texts()
  expect(before.filter((text) => text.includes('More.'))).toHaveLength(2)

  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await chooseOnCard(page, 'Desktop', 'This device is lost…')
  await page.getByRole('radio', { name: 'It is lost too' }).check()
  await page.getByRole('dialog').getByRole('button', { name: 'Continue' }).click()
  await page.getByLabel('To confirm, type').fill('Laptop')
  await page.getByRole('button', { name: 'Recover', exact: true }).click()

  await expect(page.getByRole('dialog', { name: 'Your notes are recovered' })).toContainText(
    'now in a new group',
  )
  await expect.poll(texts).toEqual(before)
})
