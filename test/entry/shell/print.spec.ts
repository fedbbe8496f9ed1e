import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { test } from './support/fixture.ts'
import { drawing, listed, pasteFiles, type } from './support/page.ts'
import { isOnPath } from './support/runtime.ts'
import { Shell } from './support/shell.ts'

const documents = (shell: Shell): Promise<string> =>
  shell.run(({ app }) => app.getPath('documents'))

test('the desktop app saves a note as PDF, and as HTML and Word with its picture', async ({
  machine,
}) => {
  const shell = Shell.start(machine)
  const page = await shell.opened()
  await type(page, 'Papers\n')
  await pasteFiles(page, [drawing])
  await page.getByRole('img', { name: 'plan.svg' }).waitFor()
  await listed(page, 'Papers')
  const save = async (ending: string): Promise<string> => {
    await shell.choose('app', ending === 'docx' ? 'note.word' : `note.${ending}`)
    await page.getByRole('button', { name: 'Save', exact: true }).click()
    await machine.display.acceptFileDialog()
    const path = join(await documents(shell), `Papers.${ending}`)
    await shell.app.until(path, () => existsSync(path))
    await expect(page.getByRole('dialog')).toContainText(`Saved as Papers.${ending}.`)
    await page.getByRole('button', { name: 'Open', exact: true }).click()
    await shell.app.until('its program', () => machine.opened().includes(path))
    return readFileSync(path, 'latin1')
  }
  const pdf = await save('pdf')
  expect(pdf).toContain('/Title (Papers)\n/Creator')
  expect(pdf).toContain('/Outlines')
  expect(pdf).toMatch(/^%PDF-.*\/MediaBox \[0 0 595.*\/Count 1\b/s)
  expect(await save('html')).toMatch(
    /<title>Papers<\/title>.*<img [^>]*src="data:image\/svg\+xml;base64,/s,
  )
  expect(await save('docx')).toMatch(/^PK.*word\/media\/\w+\.png/s)
  expect(await shell.quit()).toBe(0)
})

test('in dark mode, two PDFs in a row each hold their note on white paper', async ({ machine }) => {
  test.info().skip(!isOnPath('pdftoppm'), 'pdftoppm is not installed')
  const titles = ['Buy milk', 'Private diary']
  const shell = Shell.start(machine)
  const page = await shell.opened()
  await page.evaluate(() => globalThis.quire.choose('dark'))
  await page.waitForFunction(() => matchMedia('(prefers-color-scheme: dark)').matches)
  for (const title of titles) {
    await type(page, `${title}\n\n==Marked words== and more`)
    await listed(page, title)
    await shell.choose('app', 'note.pdf')
    await page.getByRole('button', { name: 'Save', exact: true }).click()
    // The window moves on while the system's dialog is open.
    await shell.run(({ windows }) => windows()[0].webContents.send('desktop/command', 'note.new'))
    await page.locator('.cm-content', { hasText: title }).waitFor({ state: 'hidden' })
    await machine.display.acceptFileDialog()
    await page.getByRole('button', { name: 'Done' }).click()
    await page.locator('.cm-content').focus()
  }
  for (const title of titles) {
    const pdf = join(await documents(shell), `${title}.pdf`)
    await shell.app.until(pdf, () => existsSync(pdf))
    expect(String(execFileSync('pdftotext', [pdf, '-']))).toContain(title)
    const sheet = execFileSync('pdftoppm', ['-scale-to-x', '400', '-scale-to-y', '600', pdf])
    const pixels =
      sheet
        .subarray(-400 * 600 * 3)
        .toString('hex')
        .match(/.{6}/g) ?? []
    expect(pixels.filter((pixel) => pixel === 'ffffff').length / pixels.length).toBeGreaterThan(0.9)
    // The highlight keeps its yellow.
    const colors = [...new Set(pixels)].map((pixel) => Buffer.from(pixel, 'hex'))
    expect(colors.some(([red, , blue]) => red - blue > 40)).toBe(true)
  }
})

test('without a printer, Print hands a PDF of the note to the viewer, and says so', async ({
  machine,
}) => {
  test.info().skip(!isOnPath('pdftoppm'), 'pdftoppm is not installed')
  machine.env.CUPS_SERVER = join(machine.home, 'no-cups.sock')
  const shell = Shell.start(machine)
  const page = await shell.opened()
  await type(page, 'Papers\nBring the passport')
  await listed(page, 'Papers')
  await shell.choose('app', 'note.print')
  await page.locator('dialog .button.main', { hasText: 'Print' }).click()
  await page.getByText('Opening a PDF in your viewer').first().waitFor()
  await shell.app.until('the viewer', () => machine.opened().length > 0)
  const [path] = machine.opened()
  expect(path).toMatch(/Papers\.pdf$/)
  expect(String(execFileSync('pdftotext', [path, '-'])).trim()).toMatch(
    /^(Papers\s+)+Bring the passport\s+1$/,
  )
  await expect(page.locator('.paper')).toHaveCount(0)
})
