/** The app from outside: real keys, and no debugger. */
import { expect } from '@playwright/test'
import { test } from './support/fixture.ts'

test('what is typed right after the start is saved, and Ctrl+Q quits', async ({ machine }) => {
  const { display } = machine
  const app = machine.start()
  const window = await display.window('Quire')
  await display.drawn(window)
  await display.focus(window)
  await display.type('Buy milk')
  await display.window('Buy milk · Quire')
  await expect.poll(() => app.texts()).toEqual(['Buy milk'])
  await display.keys('ctrl+q')
  expect(await app.ended).toBe(0)
})
