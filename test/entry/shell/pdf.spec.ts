/** The PDF viewer in the desktop app, whose page has a stricter policy than a browser's. */
import { expect } from '@playwright/test'
import { samplePdf } from '../../support/sample-pdfs.ts'
import { test } from './support/fixture.ts'
import { pasteFiles, type } from './support/page.ts'
import { Shell } from './support/shell.ts'

test('a PDF that needs character maps is shown, although the page may fetch nothing', async ({
  machine,
}) => {
  const shell = Shell.start(machine)
  const page = await shell.opened()
  const requested: string[] = []
  page.context().on('request', (request) => requested.push(request.url()))
  await type(page, 'Papers ')
  await pasteFiles(page, [{ name: 'lease.pdf', type: '', content: samplePdf('reportlab-chinese') }])
  await page.getByRole('button', { name: 'Open lease.pdf' }).click()
  await page.locator('.textLayer', { hasText: '租赁合同' }).first().waitFor()
  expect(requested).not.toEqual([])
  expect(requested.filter((url) => !/^(quire|quire-file|blob|data):/.test(url))).toEqual([])
  expect(await shell.quit()).toBe(0)
})
