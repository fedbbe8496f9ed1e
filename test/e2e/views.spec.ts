/** Where views appear, and making and changing them by mouse. */

import { expect, type Locator } from '@playwright/test'
import { baseLengthMax } from '../../src-shared/ipc/views.ts'
import { fileText, noteAt } from '../support/data-notes.ts'
import { dragQuickly } from './support/dragging.ts'
import { test } from './support/editor-page.ts'
import { books, booksBase, fenced } from './support/sample-books.ts'
import { never } from './support/window-proxy.ts'

const button = (within: Locator, name: string | RegExp) =>
  within.getByRole('button', { name, exact: true })
const count = (view: Locator) => view.locator('.base-count')

test.beforeEach(({ device }) => device.addAll(books))

test('a view is made from the / menu without any YAML, and makes a note that it shows', async ({
  editor,
  page,
  device,
}) => {
  await editor.open('Shelf\n\n')
  await editor.enter('End')
  await page.keyboard.type('/table view')
  await page.getByRole('option', { name: 'Table view', exact: true }).click()
  const view = page.locator('.base')
  await expect(count(view)).toHaveText('5 results')
  const filter = view.getByRole('dialog', { name: 'Filter' })
  await expect(filter.getByLabel('Property')).toBeFocused()
  await filter.getByLabel('Property').selectOption('status')
  await expect(filter.locator('datalist option')).toHaveCount(3)
  await filter.getByLabel('Value').fill('read')
  await expect(count(view)).toHaveText('2 results')
  await expect(filter.getByLabel('Value')).toBeFocused()
  await expect(filter).toContainText('All views (1)')
  await button(filter, 'Next').click()
  await view.getByRole('checkbox', { name: 'author' }).check()
  await button(view, 'Add formula').click()
  await view.getByRole('textbox', { name: 'Name' }).fill('next year')
  await view.getByRole('textbox', { name: 'Formula' }).fill('year + nothing(1)')
  await expect(view.locator('.base-fault mark')).toHaveText('nothing')
  await view.getByRole('textbox', { name: 'Formula' }).fill('(year + 1).toString()')
  await button(view, 'Save').click()
  await button(view, 'Done').click()
  await expect(view).toContainText('Frank Herbert')
  await expect(view).toContainText('1966')
  await expect(editor.content).not.toContainText('views:')
  await expect.poll(editor.saved).toContain('      - formula.next year\n')
  expect(await editor.saved()).toContain(
    '    - file.ext == "md"\n    - status == "read"\nformulas:',
  )

  // The filter holds for a view that is added, and its button shows it.
  await button(view, 'Filter 1').click()
  await expect(filter.getByLabel('Value')).toHaveValue('read')
  await page.keyboard.press('Escape')
  await button(view, 'Table').click()
  await button(view, 'Add view').click()
  await page.keyboard.press('Escape')
  await expect(button(view, 'Table 2')).toBeVisible()
  await expect(button(view, 'Filter 1')).toBeVisible()
  await expect(count(view)).toHaveText('2 results')

  // A new note that is left untouched is not kept.
  await button(view, 'New').click()
  await expect(view).toHaveCount(0)
  await page.getByRole('button', { name: /^Go back/ }).click()
  await expect(count(view)).toHaveText('2 results')
  expect(device.proxy.requests('notes/create')).toEqual([])
  await button(view, 'New').click()
  await expect(view).toHaveCount(0)
  await expect(page.getByLabel('Title', { exact: true })).toBeFocused()
  await page.keyboard.type('Emma\nWitty')
  await expect.poll(() => device.text(-1)).toBe('---\nstatus: read\n---\nEmma\nWitty')
})

test('a new view of cards asks for their image', async ({ editor, page }) => {
  await editor.open('Shelf\n\n')
  await editor.enter('End')
  await page.keyboard.type('/card view')
  await page.getByRole('option', { name: 'Card view', exact: true }).click()
  const view = page.locator('.base')
  await button(view, 'Next').click()
  await view.getByLabel('Image').selectOption('author')
  await expect.poll(editor.saved).toContain('    image: note.author\n')
})

test('a fence in a callout keeps its DOM and its panel while it changes, and Undo takes a change back', async ({
  editor,
  page,
  device,
}) => {
  const body = `Above\n\n> [!note]\n${fenced(booksBase, '> ')}\n\nBelow`
  await editor.open(body)
  const view = page.locator('.base')
  await expect(count(view)).toHaveText('4 results')
  const drawn = await view.elementHandle()
  await expect(view).toContainText('Piranesi')
  await editor.enter('Home')
  const mutations = await view.evaluateHandle((element) => {
    const seen: string[] = []
    const observer = new MutationObserver((all) => seen.push(...all.map(({ type }) => type)))
    observer.observe(element, { subtree: true, childList: true, attributes: true })
    return seen
  })
  await page.keyboard.type('Far ')
  await expect.poll(editor.saved).toBe(`Far ${body}`)
  expect(await mutations.jsonValue()).toEqual([])
  await button(view, 'Sort').click()
  await button(view, 'Add sort').click()
  await view.getByLabel('Sort by').selectOption('year')
  const sorted = body.replace(
    '>       - year\n',
    '$&>     sort:\n>       - property: year\n>         direction: ASC\n',
  )
  await expect.poll(editor.saved).toBe(`Far ${sorted}`)
  await device.changeElsewhere(editor.id, 0, 4, '')
  await expect(editor.line('Far')).toHaveCount(0)
  await expect(view.getByLabel('Sort by')).toBeFocused()
  expect(await drawn?.evaluate((element) => element.isConnected)).toBe(true)
  await editor.press('Escape')
  await expect(button(view, 'Sort 1')).toBeFocused()
  await editor.press('ControlOrMeta+z', 'ControlOrMeta+z')
  await expect.poll(editor.saved).toBe(body)

  await button(view, 'Edit YAML').click()
  await expect(editor.line('plugin: kept')).toBeVisible()
  await button(view, 'Properties').click()
  await expect(editor.line('plugin: kept')).toHaveCount(0)
  await expect(view.getByRole('searchbox')).toBeFocused()
})

test('changes to a base that is an attachment are saved after a pause, keep its other bytes, and can be undone', async ({
  editor,
  page,
  device,
}) => {
  await device.holdConversion()
  await editor.open('Shelf\n\n![[Books.base#Read]]\n\n![all](Books.base)\n', {
    'Books.base': booksBase,
  })
  const stored = () => device.call('files/text', { path: 'Books.base' })
  const view = page.locator('.base').first()
  const other = page.locator('.base').last()
  await expect(count(view)).toHaveText('2 results')
  await expect(count(other)).toHaveText('4 results')
  await button(view, 'Sort 1').click()
  await view.getByLabel('Direction').selectOption('Ascending')
  await button(view, 'Read').click()
  await button(view, 'Settings of “Read”').click()
  await view.getByLabel('Limit').fill('1')
  await editor.press('Escape')
  await expect(count(view)).toHaveText('Not saved yet')
  await expect(count(view)).toHaveText('1 of 2 results')
  const changed = booksBase.replace('DESC', 'ASC')
  expect(await stored()).toMatchObject({ text: `${changed}    limit: 1\n` })
  expect(await device.call('files/list', null)).toHaveLength(
    1 + device.proxy.requests('files/replace-text').length,
  )
  await button(view, 'Undo').click()

  await editor.press('ControlOrMeta+p')
  await page.getByRole('combobox', { name: 'Go to note' }).fill('books')
  await page.getByRole('option', { name: 'Books.base' }).click()
  const tab = page.locator('.base-page')
  await expect(count(tab)).toHaveText('4 results')
  await expect.poll(stored).toMatchObject({ text: changed })
  await button(tab, 'Search this view').click()
  await page.keyboard.type('lem')
  await expect(count(tab)).toHaveText('1 result')

  // Another writer is first, and loses nothing.
  await button(tab, 'All').click()
  await button(tab, 'Edit YAML').click()
  const yaml = page.getByRole('textbox', { name: 'YAML' })
  await yaml.fill('a: 1\nb: c: d\n')
  await button(page.getByRole('dialog'), 'Go to line 2').click()
  await expect(yaml).toHaveJSProperty('selectionStart', 5)
  await yaml.fill('filters: year > 2000')
  const { file } = await device.call('files/info', { path: 'Books.base' })
  const { responses } = device.proxy
  responses['files/info'] = () => ({ file: file && { ...file, isHere: false } })
  responses['files/text'] = () => ({ kind: 'not-here' })
  const { hash } = (await stored()) as { hash: string }
  await device.call('files/replace-text', { path: 'Books.base', text: '# theirs', baseHash: hash })
  await expect(count(tab)).toHaveText('Waiting to sync.')
  await expect(page.getByRole('button', { name: 'Save…' })).toHaveCount(0)
  await expect(yaml).toBeFocused()
  delete responses['files/info']
  delete responses['files/text']
  await button(page.getByRole('dialog'), 'Save').click()
  await expect.poll(stored).toMatchObject({ text: 'filters: year > 2000' })
  await expect
    .poll(() => device.call('files/openable', null))
    .toContainEqual(expect.stringContaining('conflict'))
  await button(tab.locator('.base-notice', { hasText: 'Books (conflict' }), 'Open').click()
  await expect(page.getByRole('heading', { name: /^Books \(conflict/ })).toBeVisible()
})

test('an embedded base edits its note, which shows a former version as a view', async ({
  editor,
  page,
  device,
}) => {
  await editor.open('Shelf\n\n![[Books.base#Read]]\n', { 'Books.base': booksBase })
  const stored = () => fileText(device.api, 'Books.base')
  const view = page.locator('.base')
  await button(view, 'Sort 1').click()
  await view.getByLabel('Direction').selectOption('Ascending')
  await editor.press('Escape')
  await expect.poll(stored).toBe(booksBase.replace('DESC', 'ASC'))
  await button(view, 'Open Books.base').click()
  await expect(page.getByLabel('Title', { exact: true })).toHaveValue('Books')
  await expect(count(view)).toHaveText('2 results')
  await button(view, 'Undo').click()
  await expect.poll(stored).toBe(booksBase)
  expect(device.proxy.requests('files/replace-text')).toEqual([])

  await device.changeElsewhere(await noteAt(device.api, 'Books.base'), 0, 0, 'a: b: [\n')
  await button(
    page.locator('.note-strip', { hasText: 'isn’t valid YAML' }),
    'Version history…',
  ).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('option').last().click()
  await expect(dialog.locator('.rows')).toContainText('Frank Herbert')
})

test('the YAML that is being edited outlasts the deletion of its file, and a renamed view keeps its embeds and its tab', async ({
  editor,
  page,
  device,
}) => {
  await editor.open('Shelf\n\n![[Books.base#Read]]\n', { 'Books.base': booksBase })
  const stored = () => device.call('files/text', { path: 'Books.base' })
  const view = page.locator('.base')
  await button(view, 'Read').click()
  await button(view, 'Edit YAML').click()
  const text = booksBase.replace('# My shelf', '# Our shelf')
  await page.getByRole('textbox', { name: 'YAML' }).fill(text)
  await device.call('files/mark', { path: 'Books.base', as: 'trashed' })
  await expect(view).toHaveCount(0)
  device.proxy.responses['files/replace-text'] = () => ({
    ok: false,
    error: { kind: 'stopped', message: 'The disk is full.' },
  })
  const dialog = page.getByRole('dialog')
  await button(dialog, 'Save').click()
  await expect(dialog).toContainText('The disk is full.')
  delete device.proxy.responses['files/replace-text']
  await dialog.getByRole('button', { name: 'Save' }).click()
  await expect(dialog).toHaveCount(0)
  expect(await stored()).toMatchObject({ text })

  await button(view, 'Open Books.base').click()
  const tab = page.locator('.base-page')
  await button(tab, 'Read').click()
  await button(tab, 'Settings of “Read”').click()
  await page.keyboard.type('Done\n')
  await expect(button(tab, 'Done')).toBeVisible()
  await expect(tab.getByRole('textbox', { name: 'Name' })).toBeFocused()
  await editor.press('Escape')
  await expect(count(tab)).toHaveText('2 results')
  await page.reload()
  await button(tab, 'Done').click()
  await button(tab, 'All').click()
  await expect(count(tab)).toHaveText('4 results')
  await page.reload()
  await expect(count(tab)).toHaveText('4 results')
  await page.getByRole('button', { name: /^Go back/ }).click()
  await expect(button(page.locator('quire-view'), 'Done')).toBeVisible()
  await button(view, 'Show as link').click()
  await expect.poll(editor.saved).toBe('Shelf\n\n[[Books.base#Read]]\n')
})

test('a cell that is being edited outlasts another device’s save of the file, and its conversion', async ({
  editor,
  page,
  device,
}) => {
  await device.holdConversion()
  await editor.open('Shelf\n\n![[Books.base]]\n', { 'Books.base': booksBase })
  const view = page.locator('.base')
  await view.getByText('Frank Herbert').click()
  const field = page.locator('.cell-editor .property-input')
  await field.fill('F. Her')
  const { file } = await device.call('files/info', { path: 'Books.base' })
  if (file === null) throw new Error('The base is missing.')
  const { responses } = device.proxy
  responses['files/look'] = ({ links }) => links.map(() => ({ ...file, isHere: false }))
  responses['files/text'] = () => ({ kind: 'not-here' })
  const text = booksBase.replace('      - year\n', '')
  await device.call('files/replace-text', { path: file.path, text, baseHash: file.hash })
  await expect(count(view)).toHaveText('Waiting to sync.')
  delete responses['files/look']
  delete responses['files/text']
  await device.attach('other.txt', 'Its event stands for the arrival of the bytes.')
  await expect(view.getByRole('columnheader')).toHaveCount(2)
  await device.releaseConversion()
  await device.changeElsewhere(await noteAt(device.api, file.path), 0, text.length, booksBase)
  await expect(view.getByRole('columnheader')).toHaveCount(3)
  await expect(field).toBeFocused()
  await page.keyboard.type('bert')
  await editor.press('Enter')
  await expect(view).toContainText('F. Herbert')
})

for (const place of ['a fence', 'the reading view', 'a file’s tab'])
  test(`in ${place}, Ctrl+Z takes back changes of the view and of cells in their order`, async ({
    editor,
    page,
    device,
  }) => {
    await editor.open(`Shelf\n\n${fenced(booksBase)}\n`, { 'Books.base': booksBase })
    if (place === 'the reading view') await editor.press('ControlOrMeta+e')
    if (place === 'a file’s tab') {
      await editor.press('ControlOrMeta+p')
      await page.getByRole('combobox', { name: 'Go to note' }).fill('books')
      await page.getByRole('option', { name: 'Books.base' }).click()
      await expect(page.locator('.base-page')).toBeVisible()
    }
    const view = page.locator('.base')
    await view.getByText('Frank Herbert').click()
    await page.locator('.cell-editor .property-input').fill('Frank Herbert Jr')
    await editor.press('Enter')
    await expect.poll(() => device.text(0)).toContain(' Jr')
    const year = view.getByRole('columnheader', { name: 'year' })
    await year.click()
    await page.getByRole('menuitem', { name: 'Hide column' }).click()
    await expect(year).toHaveCount(0)
    await editor.press('ControlOrMeta+z')
    await expect(year).toBeVisible()
    expect(await device.text(0)).toContain(' Jr')
    await editor.press('ControlOrMeta+z')
    await expect.poll(() => device.text(0)).toBe(books[0].body)
  })

test('a search that ends without a match leaves no YAML selected', async ({ editor, page }) => {
  const body = `Shelf\n\n${fenced(booksBase)}\n`
  await editor.open(body)
  await editor.enter('Home')
  await editor.press('ControlOrMeta+f')
  await page.keyboard.type('task')
  await expect(page.locator('.find-count')).toHaveText('No matches')
  await editor.press('Escape')
  await page.keyboard.type('X')
  await expect.poll(editor.saved).toBe(`X${body}`)
  await expect(count(page.locator('.base'))).toHaveText('4 results')
})

test('the keys beside a view treat it as one block', async ({ editor, page }) => {
  const fence = fenced(booksBase)
  await editor.open(`above\n${fence}\nbelow\n${fence}`)
  const first = page.locator('quire-view').first()
  const last = page.locator('quire-view').last()
  await expect(count(last)).toHaveText('4 results')
  await editor.enter('Home')
  await editor.press('ArrowDown')
  await expect(first).toHaveClass('is-selected')
  await page.keyboard.type('X')
  await editor.press('Home', 'Backspace')
  await expect(first).toHaveClass('is-selected')
  await editor.press('ArrowUp', 'Delete')
  await expect(first).toHaveClass('is-selected')
  const box = await last.boundingBox()
  await page.mouse.click((box?.x ?? 0) + 200, (box?.y ?? 0) + (box?.height ?? 0) + 20)
  await page.keyboard.type('hi')
  await expect.poll(editor.saved).toBe(`above\n${fence}\nX\nbelow\n${fence}\nhi`)
  await expect(editor.content).not.toContainText('views:')
  await editor.press('ArrowUp', 'Enter')
  await expect(editor.line('plugin: kept')).toBeVisible()
  await editor.press('ControlOrMeta+End', 'Home', 'Backspace', 'Backspace')
  await expect.poll(editor.saved).toBe(`above\n${fence}\nX\nbelow\n\nhi`)
})

test('an error shows its position and affects no other view, and `this` is the note that has the view', async ({
  editor,
  page,
  device,
}) => {
  await device.add({
    age: 5,
    body: `---\nstatus: wanted\n---\n# Wishes\n\n${fenced('filters: status == this.status')}`,
  })
  const parts = [
    fenced('filters: year > nothing(3)'),
    '![[Wishes]]',
    '![[Latin.base]] ![[Long.base]]',
    fenced('views:\n  - type: map\n    limit: 1'),
  ]
  await device.attach('Latin.base', Buffer.from([0xe9]))
  await editor.open(`Top\n\n${parts.join('\n\n')}\n`, {
    'Long.base': '#'.repeat(baseLengthMax + 1),
  })
  await expect(page.locator('.base-notice mark')).toHaveText('nothing')
  await expect(count(page.locator('.note-embed'))).toHaveText('2 results')
  await expect(editor.content).toContainText('isn’t UTF-8')
  await expect(editor.content).toContainText('too large')
  await expect(editor.content).toContainText('no “map” layout')
  await button(editor.content, 'Line 1, column 17').click()
  await editor.expectCursor('year > |nothing')
  await editor.enter('Home')

  // After a reload, a view has its room before it has its rows.
  const last = page.locator('quire-view').last()
  const height = (await last.boundingBox())?.height
  device.proxy.responses['views/query'] = never
  await page.reload()
  await expect(last.locator('.base')).toHaveAttribute('aria-busy', 'true')
  expect((await last.boundingBox())?.height).toBeCloseTo(height ?? 0, 0)
})

test('views are added, renamed, duplicated and deleted, and filters nest', async ({
  editor,
  page,
}) => {
  const body = `Shelf\n\n${fenced(booksBase)}\n`
  await editor.open(body)
  const view = page.locator('.base')
  const name = view.getByRole('textbox', { name: 'Name' })
  await button(view, 'All').click()
  await button(view, 'Add view').click()
  await expect(name).toBeFocused()
  await page.keyboard.type('Old: #1')
  await button(view, 'List').click()
  await button(view, 'Duplicate').click()
  await expect(name).toHaveValue('Old: #1 2')
  await button(view, 'Delete').click()

  await button(view, 'Filter 1').click()
  await button(view, 'Add filter group').click()
  const group = view.getByRole('group', { name: 'Any of these is true' })
  await group.getByLabel('Property').selectOption('year')
  await group.getByLabel('Condition').selectOption('is less than')
  await group.getByLabel('Value').fill('1962')
  await button(group, 'Add filter').click()
  await button(group, 'Edit as an expression').last().click()
  await group.getByRole('textbox', { name: 'Expression' }).fill('year % 10 == 0')
  await editor.press('Escape')
  await expect(count(view)).toHaveText('2 results')
  const added = `  - type: list
    name: "Old: #1"
    filters:
      and:
        - or:
            - year < 1962
            - year % 10 == 0
    order:
      - file.name
      - author
      - year`
  await expect.poll(editor.saved).toBe(body.replace('DESC', `DESC\n${added}`))
  await page.reload()
  await expect(view).toHaveAccessibleName('View: Old: #1')
})

test('a property is dragged to another place in the list of columns', async ({ editor, page }) => {
  await editor.open(`Shelf\n\n${fenced(booksBase)}\n`)
  const view = page.locator('.base')
  await button(view, 'Properties').click()
  const item = (hasText: string) => view.locator('.base-item', { hasText })
  await dragQuickly(item('year'), item('author'))
  await expect.poll(editor.saved).toMatch(/- year\n +- author/)
})
