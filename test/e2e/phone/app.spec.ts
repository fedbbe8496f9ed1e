/** The app around the notes. A phone takes seconds to set up, so each test has several steps. */
import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { strFromU8, unzipSync } from 'fflate'
import { value } from '../../app/support/devices.ts'
import { invitePhone, phonesOf } from '../../support/phones.ts'
import { test } from './support/phone-fixture.ts'
import type { PhoneNetwork } from './support/phone-network.ts'

const shopping = 'Shopping\n\nmilk\neggs\nmilk'

test('a phone pairs after a wrong code, and once it is revoked saves its unsent notes as files', async ({
  host,
  phone,
}) => {
  const id = await host.add({ body: shopping })
  await host.add({ body: 'Untouched\n\nNothing new.', age: 60 })
  const { page } = phone

  await test.step('a tab that asks for the home screen locks no other page out', async () => {
    const tab = await phone.context.newPage()
    await tab.goto(phone.appUrl)
    await expect(tab.getByRole('heading')).toHaveText('Add Quire to the home screen')
    await page.goto(phone.appUrl)
    await expect(page.getByRole('heading')).toHaveText('Add Quire to the home screen')
    await page.getByRole('button', { name: 'Continue in the browser' }).tap()
    await expect(page.getByRole('heading')).toHaveText('Pair with your computer')
    await tab.close()
  })

  await test.step('a wrong code', async () => {
    const { code } = await invitePhone(host.api)
    await page
      .getByLabel('Pairing code')
      .fill(code.replace(/\d/, (digit) => `${(+digit + 1) % 10}`))
    await page.getByRole('button', { name: 'Pair', exact: true }).tap()
    await expect(page.getByRole('alert')).toContainText('code')
  })

  await phone.pair('Anna’s phone')
  await test.step('the warning about eviction', async () => {
    const warning = page.getByText('The browser may erase Quire’s data')
    await expect(warning).toBeVisible()
    await page.getByRole('button', { name: 'OK' }).tap()
    await expect(warning).toBeHidden()
  })

  await phone.goOffline()
  await phone.openNote('Shopping')
  await phone.type('\neggs, more eggs\n')
  await phone.attach('list.txt', 'text/plain', Buffer.from('milk and milk'))
  await expect(phone.text).toContainText('list')
  await expect(phone.text.locator('.file-waiting')).toHaveCount(0)
  const { phones } = await phonesOf(host.api)
  expect(phones).toMatchObject([{ name: 'Anna’s phone' }])
  value(await host.api.phones.revoke(phones[0].id))
  await phone.goOnline()
  await phone.showList()
  const revoked = '1 note only on this phone Laptop no longer syncs with this phone'
  await expect(phone.syncLine).toHaveText(revoked)

  await phone.goOffline()
  await phone.restart()
  await phone.showList()
  await expect(phone.syncLine).toHaveText(revoked)
  await phone.syncLine.tap()
  await expect(phone.page.getByRole('dialog')).toContainText('To pair again')
  const [download] = await Promise.all([
    phone.page.waitForEvent('download'),
    phone.page.getByRole('button', { name: 'Save unsent notes as files' }).tap(),
  ])
  const files = unzipSync(readFileSync(await download.path()))
  const texts = Object.values(files).map((bytes) => strFromU8(bytes))
  expect(texts).toContainEqual(expect.stringContaining(`${shopping}\neggs, more eggs\n`))
  expect(texts).toContain('milk and milk')
  expect(texts.join()).not.toContain('Untouched')
  expect(await host.text(id)).toBe(shopping)
  await expect(phone.page.getByRole('dialog')).toContainText('1 note only on this phone')
})

test('a shared text becomes one note, offline too, and only by a tap', async ({ host, phone }) => {
  await host.add({ body: shopping })
  await phone.pair()
  const { page } = phone
  const manifest = await page.evaluate(async () => (await fetch('/manifest.webmanifest')).json())
  const { action, params } = manifest.share_target
  const shareUrl = (title: string, text: string) =>
    new URL(
      `${action}?${new URLSearchParams({ [params.title]: title, [params.text]: text })}`,
      phone.appUrl,
    ).href
  const dialog = page.getByRole('dialog', { name: 'Save as a new note?' })
  await phone.goOffline()

  await test.step('another page opens the address', async () => {
    await page.goto(`data:text/html,<a href="${shareUrl('Offer', 'Buy now')}">Open</a>`)
    await page.getByRole('link').tap()
    await expect(dialog).toContainText('Buy now')
    await dialog.getByRole('button', { name: 'Discard' }).tap()
    // The page takes the dialog's entry out of the history, which would end the next navigation.
    await page.waitForFunction(() => !history.state?.depth)
  })

  await page.goto(shareUrl('Soup & bread', 'So so good: https://example.org/soup?for=4'))
  await expect(dialog).toContainText('So so good')
  await page.reload()
  await dialog.getByRole('button', { name: 'Save' }).dblclick()
  await expect(phone.text).toContainText('So so good')
  await expect(phone.badge).toHaveText('Only on this phone')
  await page.reload()
  await phone.showList()
  await expect(dialog).toBeHidden()
  await phone.goOnline()
  await expect(phone.row('Soup')).toContainText('Synced')
  expect(await host.notes()).toHaveLength(2)
  expect(await host.text(1)).toBe('Soup & bread\n\nSo so good: https://example.org/soup?for=4')
})

test('typing survives a dropped storage and a second tab', async ({ host, phone }) => {
  const id = await host.add({ body: shopping })
  await phone.pair()
  await phone.openNote('Shopping')
  const first = phone.page
  const second = await phone.context.newPage()
  await second.goto(phone.appUrl)
  await expect(second.getByRole('heading', { name: 'Quire is open elsewhere' })).toBeVisible()

  // This is how a connection fails that iOS has dropped in the background.
  const worker = await phone.worker()
  const ended = new Promise((resolve) => worker.once('close', resolve))
  await phone.type('\neggs and')
  await worker.evaluate(() => {
    IDBDatabase.prototype.transaction = () => {
      throw new DOMException('The database connection is closing.', 'InvalidStateError')
    }
  })
  await phone.type(' eggs and milk')
  await ended
  await phone.type('\nmilk')
  await expect(phone.badge).toHaveText('Synced')
  expect(await host.text(id)).toBe(`${shopping}\neggs and eggs and milk\nmilk`)
  await expect(second.getByRole('heading', { name: 'Quire is open elsewhere' })).toBeVisible()

  await phone.freezeWorker()
  await phone.type(', milk')
  await first.close()
  phone.page = second
  await phone.showList()
  await expect.poll(() => host.text(id)).toBe(`${shopping}\neggs and eggs and milk\nmilk, milk`)
})

test('the whole app starts while the host hangs or its certificate has expired, and follows it to a new address', async ({
  host,
  phone,
  network,
}) => {
  const script =
    '<svg xmlns="http://www.w3.org/2000/svg" width="60" height="40"><script>localStorage.ran = 1</script></svg>'
  await host.attach('drawing.svg', script)
  const fence = '```'
  const id = await host.add({
    body: `Everything\n\n$x^2$\n\n![](drawing.svg)\n\n${fence}mermaid\ngraph LR\nHome --> Lake\n${fence}\n\n${fence}python\nreturn 1\n${fence}\n\nThe end`,
  })
  await phone.pair()
  const picture = () => phone.text.locator('img[src^="/files/"]')
  await phone.openNote('Everything')
  await expect(picture()).toHaveJSProperty('naturalWidth', 60)

  await test.step('the host hangs', async () => {
    phone.route.line.stall({ there: true, back: true })
    await phone.restart()
    await phone.openNote('Everything')
    await expect(phone.text.locator('.katex')).toBeVisible()
    await expect(picture()).toHaveJSProperty('naturalWidth', 60)
    await expect(phone.page.getByRole('img', { name: /^Diagram/ })).toBeVisible()
    await expect(phone.text.locator('.cm-line span', { hasText: /^return$/ })).toBeVisible()
  })

  await test.step('an attachment is no page', async () => {
    const tab = await phone.context.newPage()
    const address = await picture().evaluate((image: HTMLImageElement) => image.src)
    expect((await tab.goto(address))?.status()).toBe(404)
    await tab.close()
    expect(await phone.page.evaluate(() => localStorage.getItem('ran'))).toBeNull()
  })

  await test.step('the certificate has expired', async () => {
    host.wallTime = new Date(Date.now() - 2 * 365 * 86_400_000).toISOString()
    await host.restart()
    await host.api.phones.state() // the listener starts in the background
    phone.route.line.heal()
    await expect(phone.page.goto(`${phone.appUrl}setup`)).rejects.toThrow('ERR_CERT_DATE_INVALID')
    await phone.reopen()
    await phone.openNote('Everything')
    await phone.type(' of the end')
    await expect(phone.badge).toHaveText('Only on this phone')
  })

  await test.step('the host has another address', async () => {
    phone.route.line.cut()
    host.wallTime = null
    await host.restart()
    const { port } = new URL(phone.appUrl)
    const moved = await (network as PhoneNetwork).open('127.0.0.1', Number(port))
    await phone.showList()
    await phone.syncLine.tap()
    await phone.page.getByLabel('New address of Laptop').fill(`127.0.0.1:${port}`)
    await phone.page.getByRole('button', { name: 'Connect now' }).tap()
    await expect(phone.page.getByRole('dialog')).toContainText('install it again from there')
    await expect.poll(() => host.text(id)).toMatch(/\n\nThe end of the end$/)
    await moved.close()
  })
})
