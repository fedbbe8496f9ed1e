import { expect } from '@playwright/test'
import { addressRules, pageOf, startSite } from '../features/import/clip/site.ts'
import { test } from './support/device-fixture.ts'

test('a web page is clipped into the selected notebook; a refusal is explained, and a clip can be canceled', async ({
  page,
  device,
}) => {
  const site = await startSite()
  try {
    device.web = addressRules
    await device.restart()
    site.routes['/login'] = '<form>Sign in</form>'
    site.routes['/harbor'] = pageOf('<img src="ice.png" alt="Ice"><img src="gone.jpg">')
    const isCanceled = new Promise((resolve) => {
      site.routes['/silent'] = (_, response) => response.on('close', resolve)
    })
    await device.api.notes.create({ body: 'To read', notebook: 'Reading' }, { ms: 0 })
    await page.goto(device.open)
    await page
      .locator('[data-pane="sidebar"]')
      .getByRole('button', { name: /^Reading/ })
      .first()
      .click()
    const dialog = page.getByRole('dialog', { name: 'Clip a web page' })
    const open = async () => {
      await page.keyboard.press('ControlOrMeta+k')
      await page.keyboard.insertText('Clip a web page')
      await page.getByRole('option', { name: /Clip a web page/ }).click()
    }
    const clip = async (address: string) => {
      await dialog.getByLabel('Web address').fill(address)
      await page.keyboard.press('Enter')
    }

    await open()
    await clip('two words')
    await expect(dialog.getByRole('alert')).toHaveText('Enter the address of a web page.')
    await clip(`${site.at}/silent`)
    await expect(dialog.getByRole('status')).toContainText('Downloading')
    await expect.poll(() => site.requests).toEqual(['/silent'])
    await dialog.getByRole('button', { name: 'Cancel' }).click()
    await isCanceled

    await open()
    await clip(`${site.at}/login`)
    await expect(dialog.getByRole('alert')).toContainText('found no article')
    await clip(`${site.at}/harbor`)
    await expect(page.getByText('Clipped the page, but 1 image couldn’t be saved.')).toBeVisible({
      timeout: 60_000,
    })
    await expect(dialog).toBeHidden()
    await expect(page).toHaveTitle(/The frozen harbor/)
    await expect(page.locator('.cm-content:focus')).toBeVisible()
    await expect(page.getByRole('img', { name: 'Ice', exact: true })).toBeVisible()
    expect(await device.api.notes.all()).toMatchObject([
      { title: 'The frozen harbor', notebook: 'Reading' },
      { title: 'To read' },
    ])
  } finally {
    site.close()
  }
})
