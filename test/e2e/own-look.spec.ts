import { readFileSync } from 'node:fs'
import { expect, type Page } from '@playwright/test'
import { test } from './support/device-fixture.ts'

const manual = readFileSync('docs/settings.md', 'utf8')
const examples = Array.from(manual.matchAll(/```css\n([^`]*)```/g), ([, css]) => css)
const variables = Array.from(manual.matchAll(/`(--[a-z-]+)`/g), ([, name]) => name)

const field = (page: Page) => page.getByRole('textbox', { name: 'CSS snippet' })
const toggle = (page: Page) => page.getByRole('switch', { name: 'Use a CSS snippet' })
const text = (page: Page) => page.locator('.editor .cm-scroller')
const openSettings = (page: Page) => page.keyboard.press('ControlOrMeta+,')

async function setSnippet(page: Page, css: string) {
  await openSettings(page)
  await field(page).fill(css)
  await toggle(page).check()
  await page.keyboard.press('Escape')
}

test.beforeEach(async ({ page, device }) => {
  await device.add({ body: 'Milk\nand honey' })
  await page.goto(device.open)
  await text(page).click()
})

test('the variables and examples of the manual work, in every theme and after a reload', async ({
  page,
}) => {
  const styles = await page.evaluate(() =>
    [...document.styleSheets].flatMap(({ cssRules }) => [...cssRules].map((rule) => rule.cssText)),
  )
  expect(variables).toHaveLength(22)
  for (const name of variables) {
    expect(styles.join()).toContain(`${name}:`)
    expect(styles.join()).toContain(`var(${name})`)
  }

  expect(examples).toHaveLength(2)
  await setSnippet(page, examples.join('\n'))
  await expect(page.locator('body')).toHaveCSS('background-color', 'rgb(248, 240, 221)')
  await page.reload()
  await expect(page.locator('.pane.sidebar')).toHaveCSS('background-color', 'rgb(237, 226, 200)')
  await expect(text(page)).toHaveCSS('line-height', '34.2px')
  await expect(text(page)).toHaveCSS('--line-width', '50ch')

  await page.emulateMedia({ colorScheme: 'dark' })
  await expect(page.locator('body')).toHaveCSS('background-color', 'rgb(28, 27, 25)')
  await setSnippet(page, ':root { --paper: rgb(0, 0, 1) }')
  await expect(page.locator('body')).toHaveCSS('background-color', 'rgb(0, 0, 1)')
  await page.emulateMedia({ colorScheme: 'light' })
})

test('a snippet loads nothing, and has a limit', async ({ page }) => {
  const requests: string[] = []
  page.on('request', (request) => requests.push(request.url()))
  const loading = `@import "/own.css"; body { background-image: url(/own.png); color: rgb(1, 2, 3) }`
  await setSnippet(page, loading)
  await expect(page.locator('body')).toHaveCSS('color', 'rgb(1, 2, 3)')
  await expect(page.locator('body')).toHaveCSS('background-image', 'none')
  expect(requests.filter((url) => url.includes('/own.'))).toEqual([])

  await openSettings(page)
  await expect(page.getByText('A snippet can’t load files')).toBeVisible()
  const longest = `${'/* comment */'.padEnd(99, ' ')}\n`.repeat(1_000)
  await field(page).fill(longest)
  await expect(field(page)).toHaveAttribute('aria-invalid', 'false')
  await page.keyboard.type('x')
  await expect(page.getByText('Not saved. A snippet can have up to 100,000')).toBeVisible()
  const stored = await page.evaluate(() => localStorage.getItem('quire.css-snippet'))
  expect(JSON.parse(stored ?? '').css).toBe(longest)
})

test('a variable in a nested rule wins as it would in a style sheet', async ({ page }) => {
  const paper = (blue: number) => `--paper: rgb(0, 0, ${blue});`
  const body = page.locator('body')
  await setSnippet(page, `:root { ${paper(1)} @media (min-width: 1px) { ${paper(2)} } }`)
  await expect(body).toHaveCSS('background-color', 'rgb(0, 0, 2)')
  await setSnippet(page, `:root { ${paper(1)} a { color: red } ${paper(3)} }`)
  await expect(body).toHaveCSS('background-color', 'rgb(0, 0, 3)')
  await setSnippet(page, `body { animation: a 1ms forwards } @keyframes a { to { ${paper(4)} } }`)
  await expect(body).toHaveCSS('--paper', 'rgb(0, 0, 4)')
})

test('an embedded picture stays whole, and an embedded font is used', async ({ page }) => {
  const svg = `<svg xmlns='http://www.w3.org/2000/svg'><linearGradient id='g'/><rect fill='url(%23g)'/></svg>`
  const picture = `url("data:image/svg+xml,${svg}")`
  const file = 'node_modules/@fontsource-variable/inter/files/inter-greek-wght-normal.woff2'
  const font = `url(data:font/woff2;base64,${readFileSync(file, 'base64')})`
  await setSnippet(
    page,
    `@font-face { font-family: Own; src: ${font} } body { background-image: ${picture} }`,
  )
  await expect(page.locator('body')).toHaveCSS('background-image', picture)
  const load = async () => (await document.fonts.load('1em Own')).map(({ status }) => status)
  expect(await page.evaluate(load)).toEqual(['loaded'])
  await openSettings(page)
  await expect(field(page)).toBeVisible()
  await expect(page.getByText('A snippet can’t load files')).toBeHidden()
})

test('a snippet cannot hide Settings or the way there', async ({ page }) => {
  await setSnippet(page, 'dialog, .snippet { display: none !important } body { color: red }')
  await expect(page.locator('body')).toHaveCSS('color', 'rgb(255, 0, 0)')
  await page.getByRole('button', { name: 'Settings', exact: true }).click()
  await toggle(page).uncheck()
  await page.keyboard.press('Escape')

  const isOn = () =>
    page.evaluate(() => JSON.parse(localStorage.getItem('quire.css-snippet') ?? '').isOn)
  for (const css of [
    'html { display: none !important }',
    'body::after { content: ""; position: fixed; inset: 0; z-index: 9999 }',
    '.sidebar-foot { opacity: 0 }',
    '* { color: transparent !important }',
  ]) {
    await setSnippet(page, css)
    await expect.poll(isOn, css).toBe(false)
    await expect(page.getByText('Your CSS snippet was turned off').first()).toBeVisible()
  }

  await setSnippet(page, 'dialog { display: none !important }')
  await page.locator('.foot-commands').click()
  await expect(page.getByRole('dialog')).toBeVisible()
  await page.keyboard.press('Escape')

  await setSnippet(page, '@media (width < 620px) { .icon-button { visibility: hidden } }')
  await page.setViewportSize({ width: 360, height: 720 })
  await expect.poll(isOn).toBe(false)
  await expect(page.getByRole('button', { name: /^Back to/ })).toBeVisible()
})

test('a snippet comes neither with an attachment nor to another device', async ({
  page,
  device,
}) => {
  const css = 'body { color: rgb(1, 2, 3) }'
  await setSnippet(page, css)
  await expect(page.locator('body')).toHaveCSS('color', 'rgb(1, 2, 3)')
  await device.attach('snippets/own.css', css)
  const other = await device.addDevice('Desktop')
  await device.synced()
  await page.goto(other.open)
  await text(page).click()
  await expect(page.locator('body')).toHaveCSS('color', 'rgb(35, 33, 29)')
  await openSettings(page)
  await expect(field(page)).toHaveValue('')
})

test('a font is chosen by its name, and a missing one is reported', async ({ page }) => {
  await openSettings(page)
  await page.getByRole('radio', { name: 'Other' }).check()
  const name = page.getByRole('textbox', { name: 'Font name' })
  const missing = page.getByText('No font of this name')
  await name.fill('No Such 1M"; }')
  await expect(missing).toBeVisible()
  await expect(text(page)).toHaveCSS('font-family', /^"No Such 1M.*Source Serif 4/)
  // The only names that every system has are those of the app's own fonts.
  await name.fill(' "Inter Variable" ')
  await expect(missing).toBeHidden()
  await page.reload()
  await expect(text(page)).toHaveCSS('font-family', /^"Inter Variable", "Source Serif 4/)
})
