/** The quick note with real keys. */
import { expect } from '@playwright/test'
import { test } from './support/fixture.ts'

test('the quick note takes keys from the moment it shows, and Escape closes what is open in it before the window', async ({
  machine,
}) => {
  const { display } = machine
  machine.configure({ quickNoteKeys: true })
  const app = machine.start([], { showsPages: true })
  await display.focus(await display.window('Quire'))
  await display.type('Shopping')
  await display.window('Shopping · Quire')
  await app.page(0)

  // The second press comes while the window is still loading.
  await display.keys('super+alt+n', 'super+alt+n')
  const quick = await display.window('Quire')
  await display.focus(quick)
  await display.type('Call the plumber about the sink\nSee [[Sho')
  const page = await app.page(1)
  // It has no menu bar, but the keys that only the menu knows work.
  const pageHeight = () => page.evaluate(() => innerHeight)
  const { height } = await display.bounds(quick)
  expect(await pageHeight()).toBe(height)
  await display.keys('ctrl+minus')
  await expect.poll(pageHeight).toBeGreaterThan(height)
  const closeWithEscape = async (selector: string): Promise<void> => {
    await expect(page.locator(selector)).toBeVisible()
    await display.keys('Escape')
    await expect(page.locator(selector)).toBeHidden()
  }
  await closeWithEscape('.cm-tooltip-autocomplete')
  await display.keys('ctrl+k')
  await closeWithEscape('dialog[open]')
  await display.keys('ctrl+f')
  await closeWithEscape('.cm-panel')

  // Escape follows the last letter without a pause.
  await display.keys('End', 'space', 'n', 'o', 'w', 'Escape')
  await display.closed(quick)
  await expect
    .poll(() => app.texts())
    .toEqual(['Call the plumber about the sink\nSee [[Sho]] now', 'Shopping'])

  // In another window Escape closes nothing.
  await display.focus(await display.window('Shopping · Quire'))
  await display.keys('Escape')
  await display.type(' list')
  await display.window('Shopping list · Quire')
})

test('keys that are typed before the quick note shows go into it, and not into the open note', async ({
  machine,
}) => {
  const { display } = machine
  machine.configure({ quickNoteKeys: true })
  const app = machine.start()
  await display.focus(await display.window('Quire'))
  await display.type('Shopping')
  await display.window('Shopping · Quire')

  await display.keys('super+alt+n')
  await display.type('Call Ann at 10:30\nabout the sink')
  await expect.poll(() => app.texts()).toEqual(['Call Ann at 10:30\nabout the sink', 'Shopping'])
})
