import { expect, type Page } from '@playwright/test'
import { endedHangMs } from '../../src-renderer/editor/hang-mark.ts'
import { test } from './support/device-fixture.ts'

/** Extreme texts that nobody writes on purpose: they must open, accept edits, and otherwise stay unchanged. */

const text = (page: Page) => page.locator('.cm-content')

const hard: readonly (readonly [string, string])[] = [
  ['a million lines', 'x\n'.repeat(1_000_000)],
  ['a megabyte on one line', 'all on one line '.repeat(65_536)],
  ['a megabyte without a space', 'x'.repeat(1_048_576)],
  ['marks all the way down', `${'> '.repeat(5_000)}${'*'.repeat(5_000)}${'['.repeat(5_000)}`],
  ['NUL, controls and a bell', 'a\u0000b\u0001c\u0007d\u001b[31me\u007f end'],
  ['text that runs the other way', 'abc \u202eevil\u202c \u2067שלום\u2069 العربية \u200f end'],
  ['line separators that are none', 'one\u2028two\u2029three\u0085four\u000bfive\u000csix'],
]

for (const [name, body] of hard) {
  test(`${name}: it opens, is typed into at both ends, and is otherwise as it was`, async ({
    page,
    device,
  }) => {
    await device.add({ title: 'Hard', body })
    await page.goto(device.open)
    await expect(text(page)).toBeVisible()
    await text(page).click()
    await page.keyboard.press('ControlOrMeta+Home')
    await page.keyboard.type('begin ')
    await expect.poll(async () => (await device.text()).startsWith('begin ')).toBe(true)
    await page.keyboard.press('ControlOrMeta+End')
    await page.keyboard.type(' end')
    await expect.poll(async () => (await device.text()).endsWith(' end')).toBe(true)
    expect((await device.text()) === `begin ${body} end`).toBe(true)
    // However slow the machine is: at most one step back for each key.
    for (let n = 0; n < 'begin  end'.length && (await device.text()) !== body; n++) {
      await page.keyboard.press('ControlOrMeta+z')
      await page.waitForTimeout(50)
    }
    await expect.poll(async () => (await device.text()) === body).toBe(true)
  })
}

test('control and bidi characters are shown as symbols, so that they hide no text', async ({
  page,
  device,
}) => {
  await device.add({ title: 'Hard', body: 'pay \u202e001\u202c now\u0000' })
  await page.goto(device.open)
  await expect(page.locator('.cm-specialChar')).toHaveCount(3)
})

test('a very long line is shortened, and expands on request or when the cursor enters', async ({
  page,
  device,
}) => {
  const words = 'all on one line '.repeat(10_000)
  await device.add({ title: 'Hard', body: `first ${words} middle ${words} last\n\nshort` })
  await page.goto(device.open)
  const visible = async () => (await text(page).innerText()).length
  await expect(text(page)).toContainText('first')
  await page.getByRole('button', { name: 'more characters' }).hover()
  await page.mouse.wheel(0, 900)
  await expect(text(page)).toContainText('short')
  const before = await visible()
  expect(before).toBeLessThan(10_000)
  await page.getByRole('button', { name: 'more characters' }).first().click()
  await expect.poll(visible).toBeGreaterThan(before + 5_000)
  await page.keyboard.press('ControlOrMeta+f')
  await page.keyboard.type('middle')
  await page.keyboard.press('Enter')
  await expect(text(page)).toContainText('middle')
  expect(await visible()).toBeLessThan(30_000)
  expect(await device.text()).toBe(`first ${words} middle ${words} last\n\nshort`)
})

test('after a hang the window opens another note than the one that it hung on', async ({
  page,
  device,
}) => {
  const heavy = await device.add({ title: 'Heavy', body: 'too much', age: 1 })
  await device.add({ title: 'Light', body: 'a few words', age: 5 })
  await page.goto(device.open)
  await expect(text(page)).toContainText('too much')
  // As a window leaves it behind that never came back from its work.
  await page.evaluate((id) => localStorage.setItem('quire.busy.gone', `1 ${id}`), heavy)
  await page.reload()
  await expect(text(page)).toContainText('a few words')
  await page.getByRole('option', { name: 'Heavy' }).click()
  await expect(text(page)).toContainText('too much')
})

test('a hang that ended counts too', async ({ page, device }) => {
  await device.add({ title: 'Heavy', body: 'too much', age: 1 })
  await device.add({ title: 'Light', body: 'a few words', age: 5 })
  await page.goto(device.open)
  await expect(text(page)).toContainText('too much')
  await page.evaluate((ms) => {
    setTimeout(() => {
      for (const began = performance.now(); performance.now() - began < ms;);
    })
  }, endedHangMs + 100)
  await page.waitForFunction(() => localStorage.getItem('quire.busy.ended') !== null)
  await page.reload()
  await expect(text(page)).toContainText('a few words')
})

test('opening, typing, moving the cursor and scrolling each leave a mark until they are done', async ({
  page,
  device,
}) => {
  const id = await device.add({ body: 'a line\n'.repeat(500) })
  await page.addInitScript(() => {
    const { setItem } = Storage.prototype
    Storage.prototype.setItem = function (key, value) {
      if (key.startsWith('quire.busy.')) setItem.call(sessionStorage, 'marked', value)
      setItem.call(this, key, value)
    }
  })
  const isCalm = () => !Object.keys(localStorage).some((key) => key.startsWith('quire.busy.'))
  const actions = [
    () => page.goto(device.open),
    () => text(page).click({ position: { x: 60, y: 200 } }),
    () => page.keyboard.type('x'),
    () => page.mouse.wheel(0, 2_000),
  ]
  for (const action of actions) {
    await action()
    await expect.poll(() => page.evaluate(() => sessionStorage.getItem('marked'))).toContain(id)
    await page.waitForFunction(isCalm)
    await page.evaluate(() => sessionStorage.removeItem('marked'))
  }
})
