/** Typing goes on where it stopped, without a click. Real keys, and no debugger. */
import { expect } from '@playwright/test'
import { test } from './support/fixture.ts'

test('after a quit and a start, keys go to the cursor’s old place', async ({ machine }) => {
  const { display } = machine
  const first = machine.start()
  await display.focus(await display.window('Quire'))
  await display.type('Buy milk')
  await display.window('Buy milk · Quire')
  await display.keys('ctrl+Left', 'ctrl+q')
  expect(await first.ended).toBe(0)

  const second = machine.start()
  await display.focus(await display.window(/Quire$/))
  await display.type('oat ')
  await expect.poll(() => second.texts()).toEqual(['Buy oat milk'])
})

test('keys that follow “Open in a new window” go to that window', async ({ machine }) => {
  const { display } = machine
  const app = machine.start()
  await display.focus(await display.window('Quire'))
  await display.type('Buy milk')
  await display.window('Buy milk · Quire')
  await display.keys('ctrl+k')
  await display.type('Open in a new window')
  await display.keys('Return')
  await expect.poll(async () => (await display.windows()).length).toBe(2)
  await display.type('Oh ')
  await expect.poll(() => app.texts()).toEqual(['Oh Buy milk'])
})
