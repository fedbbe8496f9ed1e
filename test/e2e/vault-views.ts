/**
 * Imports a vault, and photographs every view of every `.base` file in it, and every note that embeds one. Fails if one shows a fault.
 * `node test/e2e/vault-views.ts FOLDER`
 */
import { mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { basename, join, relative } from 'node:path'
import { chromium } from '@playwright/test'
import { value } from '../app/support/devices.ts'
import { rawZip } from '../features/export/raw-zip.ts'
import { buildWindow } from './support/build.ts'
import { findTestBrowser } from './support/chromium.ts'
import { TestDevice } from './support/test-device.ts'

const [vault] = process.argv.slice(2)
if (vault === undefined) throw new Error('Name the folder of a vault.')
const folder = join(import.meta.dirname, '../../screenshots/vault-views')
const files = readdirSync(vault, { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile())
  .map((entry) => join(entry.parentPath, entry.name))
  .map((path) => ({ name: relative(vault, path), data: readFileSync(path) }))

mkdirSync(folder, { recursive: true })
buildWindow()
const device = await TestDevice.start()
const importing = await device.api.transfer.importing()
value(await importing.upload([rawZip(files)], { source: 'Vault', isConfirmed: true }))
const browser = await chromium.launch({ executablePath: findTestBrowser(), args: ['--no-sandbox'] })
const page = await browser.newPage({ viewport: { width: 1440, height: 800 }, locale: 'en-GB' })
const complaints: string[] = []
page.on('pageerror', (error) => complaints.push(String(error)))
page.on('console', (message) => message.type() === 'error' && complaints.push(message.text()))
const main = page.locator('[data-pane="main"]')

async function photograph(name: string): Promise<void> {
  await main.locator('.base').first().waitFor()
  await main.locator('.base[aria-busy="true"]').first().waitFor({ state: 'detached' })
  await main.screenshot({ path: join(folder, `${name.replace(/[^\p{L}\p{N} -]/gu, '_')}.png`) })
  const faults = main.locator(
    '.base-notice:is(.is-failure, .is-problem), .file-card:has-text(".base")',
  )
  for (const fault of await faults.allInnerTexts())
    complaints.push(`${name}: ${fault.replace(/\s+/g, ' ')}`)
  console.log(`${name}: ${(await main.locator('.base-count').allInnerTexts()).join(', ')}`)
}

async function photographBase(path: string): Promise<number> {
  const name = basename(path)
  await page.keyboard.press('ControlOrMeta+p')
  await page.getByRole('combobox', { name: 'Go to note' }).fill(name)
  await page
    .getByRole('option')
    .filter({ has: page.getByText(name, { exact: true }) })
    .first()
    .click()
  await main.locator(`.drawing-title[value=${JSON.stringify(basename(name, '.base'))}]`).waitFor()
  for (let at = 0; ; at++) {
    await main.locator('.base-button.is-views').click()
    const choices = await main.locator('.base-choice').allInnerTexts()
    await main.locator('.base-choice').nth(at).click()
    await photograph(`base ${basename(name, '.base')} ${at + 1} ${choices[at]}`)
    if (at + 1 === choices.length) return choices.length
  }
}

try {
  await page.goto(device.open)
  await page.locator('.cm-content').waitFor()
  const paths = (await device.call('files/openable', null)) as readonly string[]
  const bases = paths.filter((path) => /\.base$/i.test(path))
  let views = 0
  let notes = 0
  for (const path of bases) views += await photographBase(path)
  for (const { id, title } of await device.notes()) {
    if (!/^!\[\[[^\]]+\.base[#|\]]/m.test(await device.text(id))) continue
    const before = await page.$('.cm-editor')
    await page.evaluate((id) => location.assign(`#note=${id}`), id)
    await before?.waitForElementState('hidden')
    await main.locator('quire-view, .file-card').first().scrollIntoViewIfNeeded()
    await photograph(`note ${++notes} ${title}`)
  }
  for (const complaint of complaints) console.log(`complaint: ${complaint}`)
  console.log(
    `${bases.length} bases, ${views} views, ${notes} notes, ${complaints.length} complaints`,
  )
  process.exitCode = complaints.length === 0 ? 0 : 1
} finally {
  await browser.close()
  await device.close()
}
