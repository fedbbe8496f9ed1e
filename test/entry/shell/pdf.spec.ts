/** The PDF viewer in the desktop app, whose page has a stricter policy than a browser's. */
import { expect, test } from '@playwright/test'
import { samplePdf } from '../../support/sample-pdfs.ts'
import { Machine } from './shell.ts'

test.describe.configure({ timeout: 400_000 })

const machine = new Machine()
test.afterAll(async () => machine.close())

test('a PDF that needs character maps is shown, although the page may fetch nothing', async () => {
  const shell = machine.start()
  await shell.opened()
  await shell.run(async ({ stand }, base64) => {
    const text = stand.pages[0]?.locator('.cm-content')
    await text?.click()
    await text?.pressSequentially('Papers ')
    await text?.evaluate((target, encoded) => {
      const data = new DataTransfer()
      data.items.add(new File([Uint8Array.fromBase64(encoded)], 'lease.pdf'))
      target.dispatchEvent(
        new ClipboardEvent('paste', { clipboardData: data, bubbles: true, cancelable: true }),
      )
    }, base64)
    await stand.pages[0]?.getByRole('button', { name: 'Open lease.pdf' }).click()
  }, samplePdf('reportlab-chinese').toString('base64'))
  await shell.until('the Chinese text', ({ stand }) =>
    stand.pages[0]?.locator('.textLayer', { hasText: '租赁合同' }).isVisible(),
  )
  expect(
    await shell.run(({ stand }) => stand.log.filter((line) => line.startsWith('network '))),
  ).toEqual([])
  expect(await shell.quit()).toBe(0)
})
