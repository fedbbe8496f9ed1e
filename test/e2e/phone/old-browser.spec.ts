/** A phone whose browser is older than those that the app is built for. */
import { expect } from '@playwright/test'
import { test } from './support/phone-fixture.ts'

test('it says so, and keeps an unsent edit until the browser is updated', async ({
  host,
  phone,
}, info) => {
  const { page } = phone
  const id = await host.add({ body: 'Skerry\n\nBring ' })
  await phone.pair()
  await phone.row('Skerry').waitFor()
  await phone.goOffline()
  await phone.openNote('Skerry')
  await phone.type('boots')
  await expect(phone.badge).toContainText('Only on this phone')

  await page.addInitScript(`if (sessionStorage.isOld) {
    for (const name of ['drop', 'every', 'filter', 'find', 'flatMap', 'forEach', 'map', 'reduce', 'some', 'take', 'toArray'])
      delete Iterator.prototype[name]
    delete globalThis.Iterator
    delete Uint8Array.prototype.toHex
    delete RegExp.escape
  }`)
  await page.evaluate('sessionStorage.isOld = true')
  await page.reload()
  await expect(page.getByRole('heading')).toHaveText('This browser is too old for Quire')
  await expect(page.getByRole('main')).toContainText('Safari 18.4, Chrome 140')
  await page.screenshot({ path: info.outputPath('light.png') })
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.screenshot({ path: info.outputPath('dark.png') })

  await page.evaluate('sessionStorage.clear()')
  await page.reload()
  await phone.goOnline()
  await expect.poll(() => host.text(id)).toContain('Bring boots')
})
