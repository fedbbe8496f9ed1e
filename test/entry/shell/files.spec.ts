/** Pictures and files of notes in the desktop app: shown from a scheme of their own, saved and opened outside. */
import { readFileSync, statSync } from 'node:fs'
import { expect, test } from '@playwright/test'
import { Machine } from './shell.ts'

test.describe.configure({ timeout: 400_000 })

const machine = new Machine()
test.afterAll(async () => machine.close())

test('a picture is shown; a document is saved, and opened as a copy that cannot be written to', async () => {
  const shell = machine.start()
  await shell.opened()
  await shell.run(async ({ stand }) => {
    const text = stand.pages[0]?.locator('.cm-content')
    await text?.click()
    await text?.pressSequentially('Papers ')
    await text?.evaluate((target) => {
      const data = new DataTransfer()
      const drawing = '<svg xmlns="http://www.w3.org/2000/svg" width="50" height="40"></svg>'
      data.items.add(new File([drawing], 'plan.svg', { type: 'image/svg+xml' }))
      data.items.add(new File(['%PDF-1.7 any'], 'lease.pdf', { type: 'application/pdf' }))
      data.items.add(new File(['echo'], 'tool.sh', { type: 'text/plain' }))
      const event = { clipboardData: data, bubbles: true, cancelable: true }
      target.dispatchEvent(new ClipboardEvent('paste', event))
    })
  })
  await shell.until('the picture', ({ stand }) =>
    stand.pages[0]
      ?.getByRole('img', { name: 'plan.svg' })
      .evaluate((img: HTMLImageElement) => img.naturalWidth === 50),
  )
  await shell.run(({ stand }) =>
    stand.pages[0]?.getByRole('button', { name: 'Open lease.pdf' }).click(),
  )
  await shell.run(({ stand }) =>
    stand.pages[0]?.getByRole('button', { name: 'Open outside Quire' }).click(),
  )
  await shell.run(({ stand }) => stand.pages[0]?.getByRole('button', { name: 'Go back' }).click())
  const opened = await shell.until('it is opened', ({ stand }) => stand.opened[0])
  expect(readFileSync(opened, 'utf8')).toBe('%PDF-1.7 any')
  expect(statSync(opened).mode & 0o222).toBe(0)
  await shell.run(({ stand }) =>
    stand.pages[0]?.getByRole('button', { name: 'Save lease.pdf' }).click(),
  )
  const saved = await shell.until('it is saved', ({ stand }) =>
    stand.log.find((line) => line.startsWith('saved as '))?.slice('saved as '.length),
  )
  await expect.poll(() => readFileSync(saved, 'utf8')).toBe('%PDF-1.7 any')
  // The copy is the user's own file, with the usual permissions; the notes stay private.
  expect(statSync(saved).mode & 0o777).toBe(0o666 & ~process.umask())
  expect(statSync(machine.notes).mode & 0o777).toBe(0o700)
  // A program is only saved.
  expect(
    await shell.run(({ stand }) =>
      stand.pages[0]?.getByRole('button', { name: 'Open tool.sh' }).count(),
    ),
  ).toBe(0)
  expect(await shell.quit()).toBe(0)
  expect(() => statSync(opened)).toThrow('ENOENT')
})
