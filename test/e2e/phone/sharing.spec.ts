/** Chromium on Linux has no share sheet and no home screen, so the page gets what an iPhone would give it. */
import { expect } from '@playwright/test'
import { test } from './support/phone-fixture.ts'

function actAsInstalledOnIos(): void {
  const sheet = { isTapFresh: true, expiresTaps: false, taken: [] }
  addEventListener('click', () => Object.assign(sheet, { isTapFresh: !sheet.expiresTaps }), true)
  Object.assign(window, { sheet })
  Object.defineProperty(navigator, 'userActivation', {
    get: () => ({ isActive: sheet.isTapFresh }),
  })
  Object.assign(navigator, {
    standalone: true,
    canShare: () => true,
    share: async ({ text, files }: ShareData) => {
      if (!sheet.isTapFresh) throw new DOMException('', 'NotAllowedError')
      sheet.taken.push(text ?? `${files[0].name}: ${await files[0].text()}`)
    },
  })
}

test('an app on an iPhone’s home screen shares notes and files, and gets over a wrong address', async ({
  host,
  phone,
}) => {
  const { page } = phone
  const tap = (name: string | RegExp) => page.getByRole('button', { name }).tap()
  const taken = () => page.evaluate('sheet.taken')
  await host.add({ body: 'Shopping\n\nmilk' })
  await page.setViewportSize({ width: 360, height: 740 })
  await page.addInitScript(actAsInstalledOnIos)
  await page.goto(phone.appUrl)
  await expect(page.getByRole('heading')).toHaveText('Pair with your computer')
  await phone.pair()

  await test.step('a note, with its latest keys', async () => {
    await phone.openNote('Shopping')
    await phone.type(', eggs')
    await tap('More actions')
    await page.getByRole('menuitem', { name: 'Share…' }).tap()
    await expect.poll(taken).toEqual(['Shopping\n\nmilk, eggs'])
  })

  await test.step('[V27] an attachment that is ready only after the tap has expired', async () => {
    await phone.attach('list.txt', 'text/plain', Buffer.from('tea'))
    await page.evaluate('sheet.expiresTaps = true')
    await tap(/^Save\b/)
    await tap('Cancel')
    await tap(/^Save\b/)
    await expect(page.getByRole('dialog')).toContainText('list')
    await page.evaluate('sheet.expiresTaps = false')
    await tap('Continue')
    await expect
      .poll(taken)
      .toEqual([expect.any(String), expect.stringMatching(/^list.*\.txt: tea$/)])
  })

  await test.step('[V28] a wrong address', async () => {
    const { host: name, port } = new URL(phone.appUrl)
    const dialog = page.getByRole('dialog')
    await phone.showList()
    await phone.syncLine.tap()
    await dialog.getByText('Addresses of Laptop').tap()
    await dialog.getByLabel('New address of Laptop').fill('127.0.0.9')
    await tap('Connect now')
    await expect(dialog.getByRole('alert')).toContainText(`at 127.0.0.9:${port}`)
    await expect(dialog.getByRole('listitem')).toHaveText([
      `${name} Connected`,
      `127.0.0.9:${port} No answer`,
    ])
  })
})
