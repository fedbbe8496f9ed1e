/** The note as one page: its title, its toolbar, and how links and icons look. */

import { expect, type Page } from '@playwright/test'
import { value } from '../app/support/devices.ts'
import { noteAction, reveal } from './state-actions.ts'
import { ownWindow, shareWindow } from './support/device-fixture.ts'
import { svgPicture, test } from './support/editor-page.ts'
import { altKey, shownKeys } from './support/keys.ts'
import { runCommand } from './support/open-note.ts'
import { whenPrepared } from './support/share-dialog.ts'

shareWindow()

const title = (page: Page) => page.getByRole('textbox', { name: 'Title', exact: true })
const menuItem = (page: Page, name: string) => page.getByRole('menuitem', { name })

test('a single title aligned with the text replaces an equal heading, and arrow keys move to it and back', async ({
  editor,
  page,
}) => {
  const body = '# Sample\nFirst words\n'
  await editor.open(body)
  await expect(title(page)).toHaveValue('Sample')
  await expect(editor.content).not.toContainText('Sample')
  for (const width of [900, 1440]) {
    await page.setViewportSize({ width, height: 800 })
    const edges = async () => {
      const parts = [title(page), page.locator('.note-edited'), editor.line('First words')]
      return new Set(await Promise.all(parts.map(async (each) => (await each.boundingBox())?.x)))
        .size
    }
    await expect.poll(edges).toBe(1)
  }
  await editor.content.focus()
  for (const key of ['ArrowDown', 'Enter']) {
    await editor.press('ArrowUp')
    await expect(title(page)).toBeFocused()
    await editor.press(key)
    await editor.expectCursor('\n|First')
  }
  // The heading can still be reached, and then takes the place of the field.
  await editor.press('ArrowLeft')
  await expect(page.locator('.title-line')).toHaveText('# Sample')
  await expect(page.locator('.title-box')).toHaveCSS('opacity', '0')
  await editor.press('ArrowDown', 'ArrowUp')
  await page.keyboard.type(' two\n')
  await expect.poll(async () => (await editor.device.note(editor.id))?.title).toBe('Sample two')
  await expect.poll(editor.saved).toBe('# Sample two\nFirst words\n')
  await expect(editor.content).not.toContainText('Sample')
  await page.locator('.notice').getByRole('button', { name: 'Undo' }).click()
  await expect(title(page)).toHaveValue('Sample')
  await expect.poll(editor.saved).toBe(body)
})

test('the title has one place and one size in every kind of note', async ({
  editor,
  page,
  device,
}) => {
  const look = () =>
    title(page).evaluate((field) => {
      const { x, y } = field.getBoundingClientRect()
      const { opacity } = getComputedStyle(field.parentElement!)
      return { x, y, opacity, font: getComputedStyle(field).font }
    })
  await editor.open('Words')
  const usual = await look()
  const matter = '---\nkind: fruit\n---\n'
  for (const [name, note] of [
    ['Figs', { title: 'Figs', body: '# All about figs\nsweet' }],
    ['Limes', { title: 'Limes', body: '# Limes' }],
    ['Dates too', { body: `${matter}# Dates *too*\nsweet` }],
    ['Plums', { body: `${matter}Plums` }],
  ] as const) {
    const id = await device.add(note)
    await page.getByRole('option', { name: new RegExp(`^${name}`) }).click()
    await expect(title(page)).toHaveValue(name)
    await expect.poll(look).toEqual(usual)
    expect(await device.text(id)).toBe(note.body)
  }
  await expect(editor.content).not.toContainText('Plums')
  await page.locator('.emptied-line').click()
  await page.keyboard.type('ripe')
  await expect.poll(() => device.text(-1)).toBe(`${matter}Plums\nripe`)
  await editor.press('Home', 'ArrowLeft')
  await expect(editor.line('Plums')).toBeVisible()
  expect(await look()).toEqual(usual)
})

test('the first line of a new note is its title, also above properties', async ({
  editor,
  page,
  device,
}) => {
  await editor.open('Words')
  const look = (element: Element) => {
    const { x, y } = element.getBoundingClientRect()
    return { x, y: Math.round(y), font: getComputedStyle(element).font }
  }
  const ofField = await title(page).evaluate(look)
  await title(page).fill('Typed last')
  await editor.press(`${altKey}+n`)
  await expect.poll(async () => (await device.note(editor.id))?.title).toBe('Typed last')
  await expect(page.locator('.title-line')).toBeVisible()
  await page.keyboard.type('Plums\nripe')
  await expect(page.locator('.note-edited')).toBeVisible()
  await expect.poll(() => page.locator('.title-line').evaluate(look)).toEqual(ofField)

  const id = await device.add({ body: '---\nkind: fruit\n---\n# Pears\nhard' })
  await page.getByRole('option', { name: /^Pears/ }).click()
  await expect(title(page)).toHaveValue('Pears')
  await title(page).fill('Quinces')
  await editor.press('Enter')
  await page.keyboard.type('very ')
  await expect.poll(() => device.text(id)).toBe('---\nkind: fruit\n---\n# Quinces\nvery hard')
  await expect(editor.content).not.toContainText('Quinces')
})

test('a click puts the caret into the title, which only Rename edits in the reading view', async ({
  editor,
  page,
  device,
}) => {
  await editor.open('Words')
  const id = await device.add({ body: '---\ntitle: Kyoto\n---\n## Trips\nSpring' })
  await page.getByRole('option', { name: /^Kyoto/ }).click()
  await expect(title(page)).toHaveValue('Kyoto')
  await editor.content.focus()
  await page.keyboard.type('Long ')
  await title(page).click()
  await expect(title(page)).toHaveJSProperty('selectionStart', 'Kyoto'.length)
  await page.keyboard.type('\nMy ')
  await expect.poll(() => device.text(id)).toContain('\n## My Long Trips')
  await page.getByRole('button', { name: 'Reading view' }).click()
  await expect(title(page)).not.toBeEditable()
  await page.getByRole('button', { name: 'More actions' }).click()
  await menuItem(page, 'Rename this note').click()
  await expect(title(page)).toBeFocused()
  await page.keyboard.type('Nara\n')
  await expect.poll(async () => (await device.note(id))?.title).toBe('Nara')
  await expect(title(page)).not.toBeEditable()
})

test('a selection of several lines stays out of the margins', async ({ editor, page }) => {
  await editor.open('- one\n- two\n\n## Three\nfour')
  const { x = 0, y = 0, width = 0 } = (await editor.content.boundingBox()) ?? {}
  const top = (await editor.boxOf('two')).y
  const margins = () =>
    Promise.all(
      [x + 2, x + width - 22].map((left) =>
        page.screenshot({ clip: { x: left, y: Math.max(y, top), width: 4, height: 10 } }),
      ),
    )
  const before = await margins()
  await editor.content.press('ControlOrMeta+a')
  await expect(page.locator('.cm-selectionBackground')).toHaveCount(3)
  expect(await margins()).toEqual(before)
})

test('the toolbar formats and has the note’s commands, also in a narrow window', async ({
  editor,
  page,
  device,
}) => {
  await editor.open('word')
  await editor.enter('End')
  await page.getByRole('button', { name: 'Format', exact: true }).click()
  await expect(menuItem(page, 'Bold')).toContainText(shownKeys('Ctrl+B'))
  await menuItem(page, 'Heading 2').click()
  await editor.expectCursor('## word|')
  const choosing = page.waitForEvent('filechooser')
  await page.getByRole('button', { name: 'Attach a file' }).click()
  await (await choosing).setFiles({
    name: 'a.txt',
    mimeType: 'text/plain',
    buffer: Buffer.from('a'),
  })
  await expect.poll(editor.saved).toContain('a.txt')
  await page.setViewportSize({ width: 420, height: 800 })
  await reveal(page, 'main')
  await page.getByRole('button', { name: 'More actions' }).click()
  await menuItem(page, 'Move to Trash').click()
  await expect.poll(async () => (await device.note(editor.id))?.trashed).toBe(true)
})

test('a note has four icons, and one Export… that offers each format', async ({ editor, page }) => {
  await editor.open('word')
  await expect(page.locator('.note-actions .icon-button')).toHaveCount(4)
  await page.getByRole('button', { name: 'More actions' }).press('Enter')
  await expect(page.getByRole('menuitem', { name: /Export|Save as/ })).toHaveText(['Export…'])
  await menuItem(page, 'Export…').press('Enter')
  await expect(page.getByRole('menuitem')).toHaveText([/Markdown/, /PDF/, /Word/, /HTML/])
  await expect(menuItem(page, 'Export as Markdown…')).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('button', { name: 'More actions' })).toBeFocused()
  await noteAction(page, 'Export…')
  const downloading = page.waitForEvent('download')
  await menuItem(page, 'Export as HTML…').click()
  await (await whenPrepared(page)).click()
  expect((await downloading).suggestedFilename()).toMatch(/\.html$/)
})

test('web links have an arrow, and a dark icon turns light in dark mode', async ({
  editor,
  page,
  device,
}) => {
  await device.add({ title: 'Other', body: '[inner](https://example.org) [[Sample]]' })
  const body = 'Top\n\n[web](https://example.org) [[Other]] ![[icon.svg]]\n\n![[Other]]'
  await editor.open(body, { 'icon.svg': svgPicture(24, 24) })
  await expect(editor.content).toContainText('inner')
  const marked = () =>
    page
      .locator('.md-link')
      .evaluateAll((links) =>
        links
          .filter((link) => getComputedStyle(link, '::after').content !== 'none')
          .map((link) => link.textContent),
      )
  await expect.poll(marked).toEqual(['web', 'inner'])
  await page.emulateMedia({ colorScheme: 'dark' })
  const icon = page.getByRole('img', { name: 'icon.svg' })
  await expect(icon).toHaveCSS('filter', /invert/)
  await expect(icon).toHaveCSS('background-color', 'rgba(0, 0, 0, 0)')
})

test('Find takes a regular expression, explains a bad one, and stops one that would never end', async ({
  editor,
  page,
}) => {
  const endless = `${'a'.repeat(60)}!`
  await editor.open(`Ann Lee\nBo Chen\nCy Day\n${endless}`)
  await editor.content.press('ControlOrMeta+f')
  const bar = page.locator('.find')
  const field = bar.getByLabel('Find in this note')
  await bar.getByRole('button', { name: 'Regular expression' }).click()
  await field.fill('(\\w+')
  await expect(bar.getByRole('alert')).toContainText('isn’t a valid regular expression')
  await field.fill('(a+)+$')
  await expect(bar.getByRole('alert')).toContainText('takes too long')
  await field.fill('(\\w+) (\\w+)')
  await expect(bar.getByRole('status')).toHaveText('1 of 3')
  await field.press('Enter')
  await expect(page.locator('.cm-searchMatch-selected')).toHaveText('Bo Chen')
  await bar.getByRole('button', { name: 'Replace', exact: true }).click()
  await expect(bar.getByLabel('Replace with')).toBeFocused()
  await page.keyboard.type('$2,$1')
  await bar.getByRole('button', { name: 'Replace', exact: true }).last().click()
  await expect.poll(editor.saved).toBe(`Ann Lee\nChen,Bo\nCy Day\n${endless}`)
  await bar.getByRole('button', { name: 'Replace all' }).click()
  await expect.poll(editor.saved).toBe(`Lee,Ann\nChen,Bo\nDay,Cy\n${endless}`)
  await expect(bar.getByRole('status')).toHaveText('2 replaced')
})

test('a file goes below a typed title, and a link opens a note whose title ends like a file', async ({
  editor,
  page,
  device,
}) => {
  await device.add({ body: 'Scan.pdf\nWhat it says', age: 5 })
  await editor.open('Taxes')
  value(await device.api.notes.edit(editor.id, { title: null }, { ms: 0 }))
  await expect(page.locator('.title-line')).toHaveText('Taxes')
  await editor.enter('End')
  const choosing = page.waitForEvent('filechooser')
  await page.getByRole('button', { name: 'Attach a file' }).click()
  await (await choosing).setFiles({
    name: 'a.txt',
    mimeType: 'text/plain',
    buffer: Buffer.from('a'),
  })
  await expect.poll(editor.saved).toMatch(/^Taxes\n\[a\.txt\]/)
  value(await device.api.notes.appendText(editor.id, '\nSee [[Scan.pdf|the scan]].\n', { ms: 0 }))
  await editor.enter('Home')
  const link = editor.content.getByText('the scan')
  await expect(link).toBeVisible()
  await expect(editor.content.locator('[class*="missing"]')).toHaveCount(0)
  await link.click()
  await expect(editor.content).toContainText('What it says')
})

test('Backspace in a link offers the notes again', async ({ editor, page, device }) => {
  await device.add({ title: 'Plum tart' })
  await editor.open('See [[Plums]]')
  await editor.enter('End')
  await editor.press('ArrowLeft', 'ArrowLeft', 'Backspace')
  await page.locator('.cm-tooltip-autocomplete li', { hasText: 'Plum tart' }).click()
  await expect.poll(editor.saved).toBe('See [[Plum tart]]')
})

test(
  'a note’s title is larger than its headings, and a heading is renamed with its links in one step',
  ownWindow,
  async ({ page, device }) => {
    const body = '# Our garden\n\n## Tools\nA spade, see [[#Tools]]'
    const home = await device.add({ body: 'Home\n![[garden#Tools]]', age: 5 })
    const garden = await device.add({ title: 'garden', body })
    const sizeOf = (selector: string) =>
      page.locator(selector).evaluate((each) => Number.parseFloat(getComputedStyle(each).fontSize))
    await page.goto(device.open)
    await expect(page.getByRole('textbox', { name: 'Title' })).toHaveValue('garden')
    expect(await sizeOf('.title-field')).toBeGreaterThan(await sizeOf('.md-h1'))

    await page.locator('.md-h2').click()
    await runCommand(page, 'Rename this heading')
    await expect(page.getByRole('textbox', { name: 'Heading' })).toHaveValue('Tools')
    await page.keyboard.type('The shed\n')
    await expect(page.locator('.notice')).toContainText('Updated links in 2 notes.')
    await expect(page.locator('.md-h2')).toContainText('The shed')
    await expect.poll(() => device.text(home)).toBe('Home\n![[garden#The shed]]')
    await page.locator('.notice').getByRole('button', { name: 'Undo' }).click()
    await expect.poll(() => device.text(garden)).toBe(body)
    await expect.poll(() => device.text(home)).toBe('Home\n![[garden#Tools]]')
  },
)
