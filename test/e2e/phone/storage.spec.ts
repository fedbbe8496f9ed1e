import { expect } from '@playwright/test'
import { test } from './support/phone-fixture.ts'

const refusesWrite = `new Promise((resolve) => {
  const request = indexedDB.open('probe')
  request.onerror = () => resolve(true)
  request.onupgradeneeded = () => request.result.createObjectStore('bytes')
  request.onsuccess = () => {
    const transaction = request.result.transaction('bytes', 'readwrite')
    transaction.objectStore('bytes').put('x', 0)
    transaction.onabort = transaction.oncomplete = ({ type }) => resolve(type === 'abort')
  }
})`

test('over its quota, a phone says so, sends what it has saved, and saves the rest when there is space [V26]', async ({
  host,
  phone,
}) => {
  test.slow()
  const id = await host.add({ body: '# Groceries\n\ntea' })
  const bodyOnHost = () => host.text(id)
  await phone.pair()
  await phone.openNote('Groceries')
  await phone.goOffline()
  await phone.type(' milk')
  await phone.showList()
  await expect(phone.row('Groceries')).toContainText('tea milk')
  const session = await phone.context.newCDPSession(await phone.context.newPage())
  const { origin } = new URL(phone.appUrl)
  await phone.page.bringToFront()
  await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1 })
  // Chromium asks for the quota again only after half a minute.
  await expect.poll(() => phone.page.evaluate(refusesWrite), { timeout: 90_000 }).toBe(true)
  await phone.openNote('Groceries')
  await phone.type(' eggs')
  const banner = () => phone.page.getByText('storage is full').filter({ visible: true })
  await expect(banner()).toBeVisible()
  await phone.goOnline()
  await expect.poll(bodyOnHost).toBe('# Groceries\n\ntea milk')
  await expect(phone.badge).toContainText('Not saved yet')
  await phone.reopen()
  await expect(banner()).toBeVisible()

  await session.send('Storage.overrideQuotaForOrigin', { origin })
  await expect.poll(bodyOnHost).toBe('# Groceries\n\ntea milk eggs')
  await expect(banner()).toBeHidden()
})

test('text that is held or offered when the page ends is offered by the next page [V36]', async ({
  host,
  phone,
}) => {
  await host.add({ title: 'Attic', body: 'Tiles' })
  await phone.pair()
  const typeWhileOpening = async (text: string): Promise<void> => {
    await expect(phone.row('Attic')).toBeVisible()
    await phone.page.getByRole('button', { name: 'Show the sidebar' }).tap()
    await phone.freezeWorker()
    await phone.page.getByRole('button', { name: 'Today', exact: true }).tap()
    await phone.type(text)
    await expect(phone.page.locator('body')).toHaveAttribute('data-holds-keys')
  }
  await typeWhileOpening('call Bo')
  await phone.reopen()
  await expect(phone.page.getByText('Unsaved draft: “call Bo”')).toBeVisible()

  await typeWhileOpening('buy')
  await phone.page.touchscreen.tap(200, 400)
  await expect(phone.page.getByRole('textbox', { name: 'Typed text' })).toBeFocused()
  await phone.type(' tea')
  await phone.reopen()
  await phone.page.locator('.offer').getByRole('button', { name: 'Show' }).tap()
  await expect(phone.page.locator('.offered-text').filter({ hasText: 'buy tea' })).toBeVisible()
})
