import { existsSync, readFileSync } from 'node:fs'
import { expect, test } from '@playwright/test'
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
