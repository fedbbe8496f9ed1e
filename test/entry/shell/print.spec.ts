import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { SettingsFile } from '../../../src-main/entry/shell/desktop-settings.ts'
import { Machine } from './shell.ts'

test.describe.configure({ timeout: 400_000 })

const machine = new Machine()
test.afterAll(async () => machine.close())

test('the desktop app saves a note as PDF, and as HTML with its picture', async () => {
  const shell = machine.start()
  await shell.opened()
  await shell.run(async ({ stand }) => {
    const text = stand.pages[0]?.locator('.cm-content')
    await text?.click()
    await text?.pressSequentially('Papers\n')
    await text?.evaluate((target) => {
      const clipboardData = new DataTransfer()
      const drawing = '<svg xmlns="http://www.w3.org/2000/svg" width="50" height="40"></svg>'
      clipboardData.items.add(new File([drawing], 'plan.svg', { type: 'image/svg+xml' }))
      target.dispatchEvent(
        new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
      )
    })
  })
  await shell.until('the picture', ({ stand }) =>
    stand.pages[0]?.getByRole('img', { name: 'plan.svg' }).isVisible(),
  )
  const save = async (ending: string): Promise<string> => {
    await shell.run(
      ({ BrowserWindow }, id) =>
        BrowserWindow.getAllWindows()[0]?.webContents.send('desktop/command', id),
      `note.${ending}`,
    )
    const path = await shell.until(
      'the dialog',
      ({ stand }, end) => stand.log.find((line) => line.endsWith(end))?.slice('saved as '.length),
      `Papers.${ending}`,
    )
    await expect.poll(() => existsSync(path), { timeout: 120_000 }).toBe(true)
    return readFileSync(path, 'latin1')
  }
  expect(await save('pdf')).toMatch(/^%PDF-.*\/MediaBox \[0 0 595.*\/Count 1\b/s)
  expect(await save('html')).toMatch(
    /<title>Papers<\/title>.*<img [^>]*src="data:image\/svg\+xml;base64,/s,
  )
  expect(await shell.quit()).toBe(0)
})

test('in dark mode, two PDFs that are asked for at once each hold their note on white paper', async () => {
  test.info().skip(spawnSync('pdftoppm', ['-v']).status !== 0, 'pdftoppm is not installed')
  const dark = new Machine()
  try {
    mkdirSync(dark.profile, { recursive: true })
    new SettingsFile(dark.profile).change({ colours: 'dark' })
    const shell = dark.start()
    await shell.opened()
    await shell.run(async ({ stand, BrowserWindow }) => {
      const [page] = stand.pages
      const run = (id) => BrowserWindow.getAllWindows()[0].webContents.send('desktop/command', id)
      await page.emulateMedia({ colorScheme: 'dark' })
      stand.fileChosen = new Promise((resolve) => stand.once('chosen', resolve))
      for (const title of ['Buy milk', 'Private diary']) {
        await page.locator('.cm-content').click()
        await page.keyboard.type(`${title}\n\n==Marked words== and more`)
        await page.locator('[data-pane="list"]').getByText(title).first().waitFor()
        run('note.pdf')
        run('note.new')
        await page.locator('.cm-content', { hasText: title }).waitFor({ state: 'hidden' })
      }
      stand.emit('chosen')
    })
    for (const title of ['Buy milk', 'Private diary']) {
      const pdf = join(dark.home, 'config/documents', `${title}.pdf`)
      await expect.poll(() => existsSync(pdf), { timeout: 120_000 }).toBe(true)
      expect(String(execFileSync('pdftotext', [pdf, '-']))).toContain(title)
      const sheet = execFileSync('pdftoppm', ['-scale-to-x', '400', '-scale-to-y', '600', pdf])
      const pixels =
        sheet
          .subarray(-400 * 600 * 3)
          .toString('hex')
          .match(/.{6}/g) ?? []
      expect(pixels.filter((pixel) => pixel === 'ffffff').length / pixels.length).toBeGreaterThan(
        0.9,
      )
      // The highlight keeps its yellow.
      const colors = [...new Set(pixels)].map((pixel) => Buffer.from(pixel, 'hex'))
      expect(colors.some(([red, , blue]) => red - blue > 40)).toBe(true)
    }
  } finally {
    await dark.close()
  }
})
