/** The packaged app, on any system: the executable that QUIRE_PACKAGED_APP names, or on Linux one that the test builds. */
import { execFile, spawn } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from '@playwright/test'
import { readText } from '../../../src-main/entry/launch/read-text.ts'
import { zipOf } from '../../features/import/exports.ts'
import { samplePdf } from '../../support/sample-pdfs.ts'
import { samplePicture } from '../../support/sample-pictures.ts'
import { createTestHost, prepareStart } from './support/any-system.ts'
import { App } from './support/app.ts'
import { packagedApp } from './support/packaged.ts'
import { type } from './support/page.ts'
import { desktopSkipReason, root } from './support/runtime.ts'

const named = process.env.QUIRE_PACKAGED_APP

test('the packaged app starts, saves typed text, and runs its worker thread and the readers of imports, PDFs and pictures', async () => {
  const reason = named ? null : desktopSkipReason()
  test.info().skip(reason !== null, reason ?? '')
  test.slow()
  const executable = named ? resolve(named) : await packagedApp()
  const place = await createTestHost()
  const notes = join(place.home, 'notes')
  const args = [...prepareStart(notes), '--remote-debugging-port=0']
  const app = new App(spawn(executable, args, { cwd: place.home, env: place.env }), notes)
  try {
    const page = await app.page()
    await type(page, 'Buy milk')
    await page.getByText('Saved here').first().waitFor()

    // A device whose worker cannot start does the work itself, and only its log tells.
    await page.locator('.cm-content').evaluate((target) => {
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/plain', '\n\nA line of a long note.'.repeat(50_000))
      target.dispatchEvent(
        new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
      )
    })
    const log = () => readText(join(notes, 'logs/quire.log')) ?? ''
    await app.until('the worker', () => /ran in a thread|the worker thread failed/.test(log()))
    expect(log()).not.toContain('the worker thread failed')

    // The packaged app cannot run as Node, so each reader must be a process of Electron's.
    const zip = join(place.home, 'Pages.zip')
    writeFileSync(
      zip,
      zipOf({
        'Harbor.html': '<p>A page</p>',
        'Lease.md': '![[lease.pdf]] ![[receipt.png]]',
        'receipt.png': samplePicture('receipt.png'),
        'lease.pdf': samplePdf('reportlab-chinese'),
      }),
    )
    await app.api()
    const quire = (...command: string[]) =>
      promisify(execFile)(process.execPath, [
        join(root, 'dist/quire.cjs'),
        ...command,
        '--data-dir',
        notes,
      ])
    await quire('import', zip, '--yes')
    expect(await app.texts()).toContainEqual(expect.stringContaining('A page'))

    // pdf.js and the character maps that this PDF needs lie inside the app's archive.
    const found = await app.until('the text of the PDF', async () => {
      const { stdout } = await quire('search', '--files', '房租')
      expect(log()).not.toContain('the text of PDFs')
      return stdout !== '' && stdout
    })
    expect(found).toContain('lease.pdf\t2')

    // So do Tesseract and its languages. “Copy text” reads a picture also on battery.
    await quire('pictures', 'eng')
    await page.getByRole('option', { name: /Lease/ }).click()
    await page.getByRole('img', { name: 'receipt.png' }).click()
    await page.getByRole('button', { name: 'Copy text' }).click()
    await page.getByText('Text copied.').first().waitFor()
    expect((await quire('search', '--pictures', 'loaves')).stdout).toContain('receipt.png\t1')
  } finally {
    await app.end('SIGKILL') // an orderly quit may ask a question
    await place.close()
  }
})
