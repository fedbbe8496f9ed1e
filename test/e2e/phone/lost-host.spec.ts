/** What a phone shows when its host has lost notes, or its group. */
import { cpSync, rmSync } from 'node:fs'
import { expect } from '@playwright/test'
import { membersOn } from '../../app/support/operations.ts'
import { test } from './support/phone-fixture.ts'

test('a phone says that its host was put back and merges, and later that the host was removed [V23]', async ({
  host,
  phone,
}, info) => {
  const { page } = phone
  const backup = info.outputPath('backup')
  const id = await host.add({ body: '# Pills\n\nTake 10 mg\n\nCall Ann\n' })
  await page.setViewportSize({ width: 360, height: 740 })
  await phone.pair()
  await phone.row('Pills').waitFor()
  await host.stop()
  cpSync(host.dataDir, backup, { recursive: true })
  await host.restart()
  await host.changeElsewhere(id, 14, 16, '5')
  await expect(phone.row('Pills')).toContainText('Take 5 mg')

  await phone.goOffline()
  await host.stop()
  rmSync(host.dataDir, { recursive: true })
  cpSync(backup, host.dataDir, { recursive: true })
  await host.restart()
  await host.changeElsewhere(id, 26, 29, 'Bob')
  await phone.goOnline()
  const notice = page.locator('.phone-advice', { hasText: 'Laptop went back to an older copy' })
  await notice.waitFor()
  await expect.poll(() => host.text()).toBe('# Pills\n\nTake 5 mg\n\nCall Bob\n')
  await notice.getByRole('button', { name: 'OK' }).tap()
  await expect(notice).toBeHidden()

  const desktop = await host.addDevice('Desktop')
  await membersOn(desktop.api).remove(host.api.id)
  await page.getByText('Laptop was removed from its group').waitFor()
  await expect(phone.syncLine).toContainText('Not syncing with Laptop')
})
