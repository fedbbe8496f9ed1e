/** The page's clock stands still unless the test moves it, so the counts are the same on a slow machine. */
import { expect, type Page } from '@playwright/test'
import { budgets } from '../budgets/budgets.ts'
import { canvasText, card, edge, nodeValues } from '../support/canvases.ts'
import { test } from './support/open-note.ts'
import type { TestDevice } from './support/test-device.ts'
import { installWorkProbe, type WorkProbe } from './support/work-probe.ts'

declare const workProbe: WorkProbe

const text = `# Rye\n\n- [ ] Weigh the **flour** for [[Loaf 1]] #kitchen\n\n${'Let it rest. '.repeat(20)}\n\nAt last `
const hourMs = 3_600_000
/** Longer than all that a key puts off. */
const aftermathMs = 3_000
/** Shorter than any wait for the device. */
const stepMs = 250

async function answered(page: Page): Promise<void> {
  await expect.poll(() => page.evaluate(() => workProbe.unanswered.size)).toBe(0)
}

async function runClock(page: Page, ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += stepMs) {
    await answered(page)
    await page.clock.runFor(stepMs)
  }
  await answered(page)
}

async function heldEvents(page: Page): Promise<object> {
  const held = await page.evaluate(() => [...workProbe.held])
  return Object.fromEntries(held.map(([name, frame]) => [name, JSON.parse(frame).event]))
}

function counted(page: Page) {
  return page.evaluate(() => ({
    components: workProbe.rendered.size,
    messages: workProbe.messages,
  }))
}

async function workOfKey(page: Page, device: TestDevice) {
  const {
    id,
    rev = 0,
    dataKind,
  } = (await device.notes()).find(({ title }) => title === 'Rye') ?? {}
  await page.evaluate(() => workProbe.start())
  await page.keyboard.press('a')
  await expect
    .poll(() => heldEvents(page))
    .toMatchObject({
      notes: {
        changed: expect.arrayContaining([
          expect.objectContaining({ id, rev: rev + 1, pending: 0 }),
        ]),
      },
      status: { outbox: { pending: 0 }, steady: { isWaiting: false } },
      links: {},
      // A canvas is also a file.
      ...(dataKind && { files: null }),
    })
  await runClock(page, stepMs)
  const atOnce = await counted(page)
  await page.evaluate(() => workProbe.release())
  await runClock(page, aftermathMs)
  return { atOnce, inAll: await counted(page) }
}

/** Types two keys, and counts the work of the second. */
async function expectKeyWithinBudgets(page: Page, device: TestDevice): Promise<void> {
  await page.waitForLoadState('networkidle')
  // On the hour, so that no displayed time changes during the test.
  await page.clock.pauseAt((Math.ceil(Date.now() / hourMs) + 1) * hourMs)
  await runClock(page, aftermathMs)
  // The first key also finishes what the start has put off.
  await workOfKey(page, device)

  const { atOnce, inAll } = await workOfKey(page, device)
  expect(atOnce.messages, 'saving waits for no timer').toContain('response to notes/push')
  expect(inAll.components, 'the probe sees renders').toBeGreaterThan(0)
  expect.soft(atOnce.components).toBeLessThanOrEqual(budgets.keyComponentsAtOnce)
  expect.soft(inAll.components).toBeLessThanOrEqual(budgets.keyComponents)
  expect
    .soft(atOnce.messages.length, atOnce.messages.join())
    .toBeLessThanOrEqual(budgets.keyMessagesAtOnce)
  expect.soft(inAll.messages.length, inAll.messages.join()).toBeLessThanOrEqual(budgets.keyMessages)
}

test('a key stays within its budgets of components and messages', async ({
  page,
  device,
  note,
}) => {
  await device.addAll(Array.from({ length: 12 }, (_, at) => ({ body: `Loaf ${at}\n\n[[Rye]]` })))
  await page.clock.install()
  await page.addInitScript(installWorkProbe)
  await note.open(text)
  await page.keyboard.press('ControlOrMeta+End')
  // By then the link index has read the notes.
  await expect(page.locator('.pane.sidebar')).toContainText('kitchen')
  await expect(page.locator('.note-footer-start')).toContainText('12')
  await expectKeyWithinBudgets(page, device)
  await note.becomes(`${text}aa`)
})

test('a key in a card of a canvas stays within the same budgets', async ({ page, device }) => {
  await device.addAll(Array.from({ length: 12 }, (_, at) => ({ body: `Loaf ${at}`, age: 60 })))
  const others = Array.from({ length: 12 }, (_, at) => card(`Crumb ${at}`, { x: 700, y: 80 * at }))
  const cards = [card('a', { text, width: 600, height: 400 }), ...others]
  const body = canvasText(cards, [edge('a', 'Crumb 0')])
  const id = await device.add({ title: 'Rye', body, dataKind: 'canvas' })
  await page.clock.install()
  await page.addInitScript(installWorkProbe)
  await page.goto(device.open)
  await page.locator('.react-flow__node').first().press('Enter')
  await expect(page.getByLabel('Card text')).toBeFocused()
  await expect(page.locator('.pane.sidebar')).toContainText('kitchen')
  await expectKeyWithinBudgets(page, device)
  expect(nodeValues(await device.text(id), 'text')[0]).toBe(`${text}aa`)
})

test('the cursor blinks only while it rests', async ({ page, note }) => {
  await page.clock.install()
  await page.addInitScript(installWorkProbe)
  await note.open(text)
  await page.clock.pauseAt(Date.now() + hourMs)
  await runClock(page, 2 * stepMs)
  // Other tests turn the blinking off.
  await page.evaluate(() => document.adoptedStyleSheets.splice(0))
  await page.keyboard.press('a')
  const cursor = page.locator('.cm-cursorLayer')
  await expect(cursor).toHaveCSS('animation-name', 'none')
  await runClock(page, 2 * stepMs)
  await expect(cursor).toHaveCSS('animation-name', /cm-blink/)
})
