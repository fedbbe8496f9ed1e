import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { strFromU8, unzipSync } from 'fflate'
import { test } from './support/phone-fixture.ts'

const shopping = 'Shopping\n\nmilk\neggs\nmilk'

test('a phone saves all notes without its host, and also when its engine keeps crashing', async ({
  host,
  phone,
}) => {
  await host.add({ body: shopping })
  await host.attach('Lease.bin', Buffer.from([0, 1, 2]))
  await phone.pair()
  await phone.goOffline()
  const save = async (): Promise<void> => {
    const { page } = phone
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save all notes' }).tap(),
    ])
    expect(strFromU8(unzipSync(readFileSync(await download.path()))['Shopping.md'])).toBe(shopping)
    await expect(page.getByText('It holds 1 note.')).toBeVisible()
    await page.getByText('1 attachment is not in it').tap()
    await expect(page.getByText('Lease.bin')).toBeVisible()
  }
  await expect(phone.syncLine).toContainText('No unsent notes')
  await phone.syncLine.tap()
  await save()

  await phone.context.addInitScript(() => {
    window.Worker = class extends Worker {
      constructor(url: string, options?: WorkerOptions) {
        super(url, options)
        if (options?.name !== 'salvage') setTimeout(() => this.dispatchEvent(new Event('error')))
      }
    }
  })
  await phone.reopen()
  await save()
  await expect(phone.page.getByText('Keep Quire on this phone.')).toBeVisible()
})
