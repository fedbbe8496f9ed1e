/** The window in other languages, on a real device. Screenshots go to `screenshots/`. */
import { expect, type Page } from '@playwright/test'
import german from '../../src-shared/i18n/locales/de.json' with { type: 'json' }
import chinese from '../../src-shared/i18n/locales/zh-Hans.json' with { type: 'json' }
import { type CommandId, labelOf } from '../../src-shared/ipc/commands.ts'
import { AxeBuilder } from './support/axe.ts'
import { test } from './support/page-errors.ts'
import { Devices } from './support/real-members.ts'

const devices = new Devices()
test.afterEach(() => devices.end())

const wide = { width: 1440, height: 900 }
const narrow = { width: 420, height: 800 }

async function run(page: Page, command: CommandId, catalog = {}) {
  const label = catalog[labelOf(command)] || labelOf(command)
  await page.keyboard.press('ControlOrMeta+k')
  await page.locator('dialog[open]').getByRole('combobox').fill(label)
  await page.getByRole('option', { name: label }).first().click()
}

function settle(page: Page) {
  return page.evaluate(async () => {
    await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))
    const finite = document
      .getAnimations()
      .filter((each) => each.effect?.getTiming().iterations === 1)
    await Promise.allSettled(finite.map((each) => each.finished))
  })
}

/** Texts and labels with Latin words outside the pseudo-language's brackets. All that the user wrote is Greek. */
function untranslated(page: Page) {
  return page.evaluate(() => {
    const texts = [document.title]
    for (const element of document.body.querySelectorAll('*')) {
      if (element.closest('script, style, noscript, kbd, code, time, [translate=no]')) continue
      for (const name of ['title', 'aria-label', 'aria-description', 'placeholder', 'alt'])
        texts.push(element.getAttribute(name) ?? '')
      // A sentence with elements in it is judged as a whole.
      const textNodes = [...element.childNodes].filter((node) => node instanceof Text)
      texts.push(textNodes.map((node) => node.data).join(''))
      for (const part of ['::before', '::after'])
        texts.push(/^"(.*)"$/.exec(getComputedStyle(element, part).content)?.[1] ?? '')
    }
    // Names, keys, and what `Intl` writes: dates, times and units.
    const universal =
      /\b(Quire|Ctrl|Alt|Shift|F\d+|[AP]M|[kKMG]i?B|Aa|at(?= \d)|(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec|Mon|Tue|Wed|Thu|Fri|Sat|Sun)[a-z]*)\b|\b[\da-f]{4,}\b|\/\S+/g
    return texts.filter((text) => {
      let rest = text
      while (/⟦[^⟦⟧]*⟧/.test(rest)) rest = rest.replace(/⟦[^⟦⟧]*⟧/g, '')
      return /[a-z]{2}/i.test(rest.replace(universal, ''))
    })
  })
}

/** Controls and headings that leave the window, or whose text spills out of them. */
function overflowing(page: Page) {
  return page.evaluate(() => {
    const scrolls = (element) =>
      element !== null &&
      ((/auto|scroll/.test(getComputedStyle(element).overflowX) &&
        element.scrollHeight <= element.clientHeight + 1) ||
        scrolls(element.parentElement))
    const root = document.querySelector('dialog[open]') ?? document.body
    const found = [...root.querySelectorAll('button, label, legend, h1, h2, h3, p, [role=tab]')]
      .filter(
        (element) =>
          element.checkVisibility({ visibilityProperty: true }) &&
          !element.closest('.visually-hidden'),
      )
      .filter((element) => {
        const { left, right } = element.getBoundingClientRect()
        const isOutside = (left < -1 || right > innerWidth + 1) && !scrolls(element.parentElement)
        const isCut = getComputedStyle(element).textOverflow === 'ellipsis'
        return isOutside || (!isCut && element.scrollWidth > element.clientWidth + 2)
      })
      .map((element) => element.textContent || element.ariaLabel)
    return document.documentElement.scrollWidth > innerWidth ? ['the page', ...found] : found
  })
}

const greekNote = `---
τόπος: Αθήνα
---
# Ψωμί

Αλεύρι και [[Νερό]] #κουζίνα

- [ ] ζύμωμα

| α | β |
|---|---|
| 1 | 2 |

\`\`\`
αβγ
\`\`\`

![[φωτό.φ]]
`

test('no text bypasses the catalog, and no layout breaks with text that is 40 % longer', async ({
  page,
}) => {
  test.slow()
  const device = await devices.start('Φορητός')
  await page.addInitScript("localStorage.setItem('quire.language', 'en-XA')")
  await page.setViewportSize(wide)
  await page.goto(device.open)
  const problems = new Map<string, string>()
  const check = async (state: string) => {
    const note = (problem: string) => problems.has(problem) || problems.set(problem, state)
    for (const size of [narrow, wide]) {
      await page.setViewportSize(size)
      await settle(page)
      for (const text of await untranslated(page)) note(`not translated: ${text}`)
      for (const text of await overflowing(page)) note(`too long at ${size.width}: ${text}`)
    }
  }
  await expect(page.locator('.first-run')).toContainText('⟦Import notes')
  await check('first run')
  await page.locator('.cm-content').focus()
  await page.keyboard.insertText(greekNote)
  await expect(page.getByRole('option', { name: 'Ψωμί' })).toBeVisible()
  await check('a note')

  await page.keyboard.press('ControlOrMeta+,')
  await page.locator('.settings-page').waitFor()
  for (const tab of await page.locator('.settings-tabs [role=tab]').all()) {
    await tab.click()
    await expect(page.locator('.settings-page:not([inert])')).not.toHaveText(/^$|Loading/)
    await check(`Settings: ${await tab.textContent()}`)
  }
  await page.keyboard.press('Escape')

  const commands = {
    'note.saved': '.workspace',
    'find.here': '.cm-panel',
    'view.outline': '.workspace',
    'go.backlinks': '.backlinks',
    'note.history': 'dialog[open], .history',
    'find.deleted': '.deleted-search',
    'note.notebook': 'dialog[open]',
    'notebook.new': 'dialog[open]',
    'note.switch': 'dialog[open]',
    'template.insert': 'dialog[open]',
    'files.import': 'dialog[open]',
    'go.tasks': '.tasks',
    'files.list': '.file-filters',
    'go.graph': '.graph',
    'show.trash': '.panes',
    'devices.open': '.by-address',
  }
  for (const [command, selector] of Object.entries(commands)) {
    await run(page, command as CommandId)
    await page.locator(selector).first().waitFor({ state: 'attached' })
    await check(command)
    await page.keyboard.press('Escape')
  }
  await page.keyboard.press('ControlOrMeta+k')
  await check('the palette')
  expect([...problems].map(([problem, state]) => `${state}: ${problem}`)).toEqual([])
})

for (const [locale, language, catalog] of [
  ['en-GB', 'en', {}],
  ['de-AT', 'de', german],
  ['zh-CN', 'zh-Hans', chinese],
] as const) {
  test.describe(() => {
    test.use({ locale, viewport: wide })

    test(`a view’s settings show each layout’s name whole in ${language}`, async ({ page }) => {
      const translated = (english: string) => (language === 'en' ? english : catalog[english])
      const device = await devices.start('Laptop')
      await page.goto(device.open)
      await expect(page.locator('.cm-content')).toBeFocused()
      await page.keyboard.insertText(
        'Shelf\n\n```base\nviews:\n  - type: table\n    name: All\n```\n\n',
      )
      for (const name of ['All', translated('Settings of “{name}”').replace('{name}', 'All')])
        await page.locator('.base').getByRole('button', { name, exact: true }).first().click()
      const layouts = page.getByRole('group', { name: translated('Layout') }).getByRole('button')
      await expect(layouts).toHaveCount(5)
      const cutOff = await layouts.evaluateAll((buttons) =>
        buttons
          .filter((each) => each.scrollWidth > each.clientWidth)
          .map((each) => each.textContent),
      )
      expect(cutOff).toEqual([])
    })

    test(`the system’s language ${locale} shows the first run, Settings and Devices in ${language}`, async ({
      page,
    }) => {
      const checkState = async (state: string) => {
        for (const size of [narrow, wide]) {
          await page.setViewportSize(size)
          await settle(page)
          await page.screenshot({ path: `screenshots/${state}-${size.width}-${language}.png` })
          expect.soft(await overflowing(page), `${state} at ${size.width}`).toEqual([])
          const { violations } = await new AxeBuilder({ page }).analyze()
          expect
            .soft(
              violations.map(({ id }) => id),
              `${state} at ${size.width}`,
            )
            .toEqual([])
        }
      }
      const translated = (english: string) => (language === 'en' ? english : catalog[english])
      const device = await devices.start('Laptop')
      await page.goto(device.open)
      await expect(page.getByRole('button', { name: translated('Import notes') })).toBeVisible()
      await expect(page.locator('html')).toHaveAttribute('lang', language)
      await checkState('first-run')
      await page.keyboard.press('ControlOrMeta+,')
      await expect(page.getByRole('dialog', { name: translated('Settings') })).toBeVisible()
      await checkState('settings')
      await page.keyboard.press('Escape')
      await run(page, 'devices.open', catalog)
      await page.locator('.by-address').waitFor({ state: 'attached' })
      await checkState('devices')
    })
  })
}
