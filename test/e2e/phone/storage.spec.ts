import { expect } from '@playwright/test'
import { test } from './support/phone-fixture.ts'

test('over its quota, a phone says so, sends what it has saved, and saves the rest when there is space [V26]', async ({
  host,
  phone,
}) => {
  const id = await host.add({ body: '# Groceries\n\ntea' })
  const bodyOnHost = async () => (await host.note(id))?.body
  await phone.pair()
  await phone.page.setViewportSize({ width: 360, height: 700 }) // TRIAL
  phone.context.on('console', (m) => console.log(m.text())) // TRIAL
  await phone.openNote('Groceries')
  await phone.goOffline()
  await phone.type(' milk')
  await phone.showList()
  await expect(phone.row('Groceries')).toContainText('tea milk')
  const session = await phone.context.newCDPSession(await phone.context.newPage())
  const { origin } = new URL(phone.appUrl)
  await phone.page.bringToFront()
  await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1 })
  await phone.page.waitForTimeout(35000) // TRIAL
  await phone.openNote('Groceries')
  await phone.type(' eggs')
  const banner = () => phone.page.locator('.banner').filter({ hasText: 'storage is full' })
  await expect(banner()).toBeVisible()
  await phone.goOnline()
  await expect.poll(bodyOnHost).toBe('# Groceries\n\ntea milk')
  await expect(phone.badge).toContainText('Not saved yet')
  await phone.page.screenshot({ path: '/tmp/store-1.png' }) // TRIAL
  await phone.reopen()
  await expect(banner()).toBeVisible()
  await phone.page.setViewportSize({ width: 360, height: 700 }) // TRIAL
  await phone.showList() // TRIAL
  await phone.page.waitForTimeout(3000) // TRIAL
  await phone.page.screenshot({ path: '/tmp/store-2.png' }) // TRIAL

  await session.send('Storage.overrideQuotaForOrigin', { origin })
  await expect.poll(bodyOnHost).toBe('# Groceries\n\ntea milk eggs')
  await expect(banner()).toBeHidden()
})
