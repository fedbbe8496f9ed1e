/** Canvases: shown, printed, and edited by mouse and keyboard. */

import { expect, type Locator, type Page } from '@playwright/test'
import { readText, replaceText } from '../../src-main/core/attachments/text-files.ts'
import { readCanvas, writeCanvas } from '../../src-shared/canvas/canvas.ts'
import { adding } from '../../src-shared/canvas/edits.ts'
import { canvasText, card, edge, fileCard, nodeValues } from '../support/canvases.ts'
import { noteAt } from '../support/data-notes.ts'
import { dragQuickly } from './support/dragging.ts'
import { svgPicture, test } from './support/editor-page.ts'
import { expectAccessible, runCommand } from './support/open-note.ts'
import { saveAsHtml } from './support/share-dialog.ts'
import type { TestDevice } from './support/test-device.ts'

const cardWith = (page: Page, text: string) => page.locator('.react-flow__node', { hasText: text })

async function stored(device: TestDevice, path: string) {
  const file = await readText(await device.api.member(), path)
  return file.kind === 'text' ? file : { text: '', hash: '' }
}

async function cardTexts(device: TestDevice, path = 'Ideas.canvas') {
  return nodeValues((await stored(device, path)).text, 'text')
}

async function drag(from: Locator, x: number, y: number): Promise<void> {
  const { mouse } = from.page()
  await from.hover()
  const box = await from.boundingBox()
  await mouse.down()
  await mouse.move(box.x + box.width / 2 + x, box.y + box.height / 2 + y, { steps: 4 })
  await mouse.up()
}

test('a canvas shows in a note, in HTML and in a tab, and is found, without a change to its bytes', async ({
  editor,
  page,
  device,
}) => {
  await device.add({
    title: 'Rome',
    body: '# Day 1\n\nForum\n\n# Day 2\n\nVatican\n\n![[Trip.canvas]]',
  })
  const nodes = [
    { id: 'g', type: 'group', label: 'Italy', x: -20, y: -20, width: 700, height: 250, color: '4' },
    card('text', {
      text: 'Take **plums** to [[Rome]] <img src="https://example.org/a.png">',
      color: '#aa00ff',
    }),
    fileCard('note', 'Rome.md', { subpath: '#Day 2', x: 360 }),
    fileCard('picture', 'map.svg', { y: 300 }),
    fileCard('itself', 'Trip.canvas', { x: 360, y: 300 }),
  ]
  const edges = [edge('text', 'note', { label: 'by train' }), edge('text', 'gone')]
  const text = JSON.stringify({ nodes, edges }, null, 2)
  await editor.open('Plans\n\n![[Trip.canvas]]\n\n![[Bad.canvas]]\n', {
    'map.svg': svgPicture(60, 40),
    'Trip.canvas': text,
    'Bad.canvas': '{"nodes":[',
  })
  const sheet = editor.content.locator('.canvas-sheet')
  for (const words of ['Italy', 'Take plums', 'Vatican', 'by train'])
    await expect(sheet).toContainText(words)
  await expect(sheet).not.toContainText('Forum')
  await expect(sheet.locator('img')).toHaveJSProperty('naturalWidth', 60)
  await expect(editor.content).toContainText('isn’t valid JSON Canvas')

  const html = await saveAsHtml(page)
  expect(html.match(/class="canvas-(?:sheet|line)|Vatican|src="data:image/g)).toHaveLength(4)

  await page.getByRole('searchbox').fill('plums')
  await page.getByRole('option', { name: /^Canvas Trip/ }).click()
  const found = page.locator('.react-flow__node.selected')
  await expect(found.locator('strong')).toHaveText('plums')
  await expect(found.locator('.canvas-card')).toHaveCSS('border-top-color', 'rgb(170, 0, 255)')
  await expect(page.locator('.react-flow__edge')).toHaveCount(1)
  await expectAccessible(page)
  await found.getByRole('link', { name: 'Rome' }).click()
  await expect(editor.content).toContainText('Forum')
  expect((await stored(device, 'Trip.canvas')).text).toBe(text)
})

test('a canvas is made and edited by keyboard and mouse, while another device adds to it', async ({
  editor,
  page,
  device,
}) => {
  await device.add({ title: 'Rome', body: 'Forum', notebook: 'Trip' })
  await editor.open('Plans')
  const saved = async () => readCanvas((await stored(device, 'Ideas.canvas')).text)
  const write = async (name: string, text: string): Promise<void> => {
    await expect(page.getByRole('textbox', { name, exact: true })).toBeFocused()
    await page.keyboard.type(text)
    await editor.press('Escape')
  }
  await runCommand(page, 'New canvas')
  await page.getByRole('textbox', { name: 'Name' }).fill('Ideas')
  await editor.press('Enter')
  await expect(page.locator('.canvas-surface')).toBeFocused()
  await editor.press('ControlOrMeta+2')
  await page.keyboard.type('n**Tent**')
  await editor.press('Escape')
  const tent = cardWith(page, 'Tent')
  await expect(tent).toBeFocused()
  await expect.poll(saved).toMatchObject({ nodes: [{ text: '**Tent**' }] })
  const [first] = (await saved()).nodes
  await editor.press('ArrowLeft', 'ArrowLeft', 'Shift+ArrowDown')

  const { text, hash: baseHash } = await stored(device, 'Ideas.canvas')
  const theirs = writeCanvas(adding([card('Map', { x: 20, y: 20 })])(readCanvas(text)))
  await replaceText(await device.api.member(), { path: 'Ideas.canvas', text: theirs, baseHash })
  await expect(cardWith(page, 'Map')).toBeVisible()
  await editor.press('c')
  await page.getByRole('option', { name: 'Map', exact: true }).click()
  await expect(tent).toBeFocused()
  const moved = { ...first, x: Number(first.x) - 40, height: Number(first.height) + 20 }
  const connected = {
    nodes: [moved, { id: 'Map' }],
    edges: [{ fromNode: first.id, toNode: 'Map' }],
  }
  await expect.poll(saved).toMatchObject(connected)
  await editor.press('Delete')
  await expect.poll(saved).toMatchObject({ nodes: [{ id: 'Map' }], edges: [] })
  await editor.press('ControlOrMeta+z')
  await expect.poll(saved).toMatchObject(connected)

  const surface = page.locator('.canvas-surface')
  await dragQuickly(page.getByRole('option', { name: /^Rome/ }), surface, {
    targetPosition: { x: 480, y: 60 },
  })
  await expect(cardWith(page, 'Rome')).toContainText('Forum')
  await drag(tent, -100, 40)
  await drag(tent.locator('.react-flow__resize-control.handle.bottom.right'), 60, 0)
  await drag(tent.locator('.react-flow__handle-bottom'), 0, 110)
  await write('Card text', 'Pegs')
  await editor.press('g')
  await write('Label', 'Gear')
  await editor.press('ArrowRight')
  await tent.click({ button: 'right' })
  await page.getByRole('menuitemradio', { name: 'Green' }).click()
  await page.locator('.react-flow__edge').last().focus()
  await editor.press('Enter')
  await write('Label', 'needs')
  await expect.poll(saved).toMatchObject({ edges: [{}, { label: 'needs' }] })
  const { nodes, edges } = await saved()
  expect(nodes).toMatchObject([
    { type: 'group', label: 'Gear', x: Number(nodes[4].x) - 20 },
    { text: '**Tent**', color: '4' },
    { id: 'Map' },
    { type: 'file', file: 'Trip/Rome.md' },
    { text: 'Pegs' },
  ])
  expect(nodes[1].x).toBeLessThan(moved.x)
  expect(nodes[1].width).toBeGreaterThan(Number(first.width))
  expect(edges[1]).toMatchObject({ fromSide: 'bottom', toNode: nodes[4].id, label: 'needs' })
})

test('a card grows above the toolbar and for its rendered text, and is offered by its words', async ({
  editor,
  page,
  device,
}) => {
  await editor.open('Plans', { 'Ideas.canvas': '{}' })
  await runCommand(page, 'Go to note')
  await page.getByRole('combobox').fill('ideas')
  await page.getByRole('option', { name: /^Ideas.canvas/ }).click()
  await expect(page.locator('.canvas-surface')).toBeFocused()
  const tools = await page.locator('.canvas-tools').boundingBox()
  await page.mouse.dblclick(tools.x + tools.width / 2, tools.y - 60)
  await expect(page.getByRole('textbox', { name: 'Card text' })).toBeFocused()
  const text = '## One\na\n## Two\nb\n## Three\nc'
  await page.keyboard.insertText(text)
  const bottom = () =>
    page.locator('.canvas-card').evaluate((box) => box.getBoundingClientRect().bottom)
  await expect.poll(() => cardTexts(device)).toEqual([text])
  await expect.poll(bottom).toBeLessThanOrEqual(tools.y)
  await editor.press('Escape')
  const content = page.locator('.canvas-content')
  await expect(content).toContainText('Three')
  await expect.poll(() => content.evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0)
  await editor.press('ControlOrMeta+z')
  await expect.poll(() => cardTexts(device)).not.toContain(text)
  await editor.press('ControlOrMeta+Shift+z', 'n')
  await expect(page.getByRole('textbox', { name: 'Card text' })).toBeFocused()
  await editor.press('x', 'Escape', 'c')
  await expect(page.getByRole('dialog').getByRole('option')).toHaveText(['One a Two b Three c'])
})

test('a canvas goes before loose matches of its name, and a card grows, and is copied and cut', async ({
  editor,
  page,
  device,
}) => {
  const notebook = `Home/${'Kitchen and cellar/'.repeat(7)}Stores`
  await device.add({ title: 'Inside the pantry shelves', notebook, body: 'Jam' })
  await editor.open('Plans', { 'Ideas.canvas': '{}' })
  await runCommand(page, 'Go to note')
  await page.getByRole('combobox').fill('ideas')
  const choices = page.getByRole('dialog').getByRole('option')
  await expect(choices).toHaveText([/^Ideas.canvas/, /^Inside/, /^New note/])
  await choices.first().click()
  await expect(page.locator('.canvas-surface')).toBeFocused()
  await editor.press('n')
  const field = page.getByRole('textbox', { name: 'Card text' })
  await field.pressSequentially('a\nb\nc\nd\ne')
  const scroller = page.locator('.canvas-editor .cm-scroller')
  await expect.poll(() => scroller.evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0)
  await editor.press('Escape', 'ControlOrMeta+c', 'ControlOrMeta+v')
  const cards = page.locator('.react-flow__node')
  await expect(cards).toHaveCount(2)
  await editor.press('ControlOrMeta+a', 'ControlOrMeta+x')
  await expect(cards).toHaveCount(0)
  await expect.poll(() => cardTexts(device)).toEqual([])
  await editor.press('ControlOrMeta+v')
  await expect.poll(() => cardTexts(device)).toHaveLength(2)
  const { nodes } = readCanvas((await stored(device, 'Ideas.canvas')).text)
  expect(nodes.map(({ text }) => text)).toEqual(['a\nb\nc\nd\ne', 'a\nb\nc\nd\ne'])
  expect(nodes[1]).not.toMatchObject({ x: nodes[0].x, y: nodes[0].y })

  const dataTransfer = await page.evaluateHandle(
    (svg) => {
      const transfer = new DataTransfer()
      transfer.items.add(new File([svg], 'map.svg', { type: 'image/svg+xml' }))
      return transfer
    },
    String(svgPicture(60, 40)),
  )
  await page
    .locator('.react-flow__pane')
    .dispatchEvent('drop', { dataTransfer, clientX: 900, clientY: 300 })
  await expect(cards.locator('img')).toHaveJSProperty('naturalWidth', 60)

  await page.locator('.canvas-surface').evaluate(async (surface) => {
    const picture = new OffscreenCanvas(800, 200)
    picture.getContext('2d').fillRect(0, 0, 800, 200)
    const clipboardData = new DataTransfer()
    clipboardData.items.add(new File([await picture.convertToBlob()], 'image.png'))
    surface.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
  })
  await expect(cards).toHaveCount(4)
  await expect(cards.last()).toBeInViewport()
  await expect.poll(() => cardTexts(device)).toHaveLength(4)
  expect(readCanvas((await stored(device, 'Ideas.canvas')).text).nodes[3]).toMatchObject({
    file: expect.stringMatching(/^picture-[\d-]+\.png$/),
    width: 400,
    height: 100,
  })

  await editor.press('n')
  await field.pressSequentially('See [[pantry')
  const suggestions = page.locator('.cm-tooltip-autocomplete').getByRole('option')
  await expect(suggestions).toHaveText([`Inside the pantry shelves${notebook}`, /^pantryNew note/])
  await expect(suggestions.first()).toBeInViewport({ ratio: 0.99 })
  await suggestions.first().click()
  await expect(field).toHaveText('See [[Inside the pantry shelves]]')
  await field.pressSequentially(' [[')
  await expect(suggestions).toHaveCount(2)
  await editor.press('Escape')
  await expect(suggestions).toHaveCount(0)
  await expect(field).toBeFocused()
})

test('[F31] a click checks a task in a card, or in the note that a card shows', async ({
  editor,
  page,
  device,
}) => {
  const body = 'Packing\n\n- [ ] Socks\n- [ ] Socks'
  const id = await device.add({ body })
  const packing = async () => await (await device.api.member()).links.notes.markdown(id)
  const text = '- [ ] Tent\n- [ ] Water 🔁 every day 📅 2030-03-01'
  await editor.open('Plans\n\nSee [[Ideas.canvas]]', {
    'Ideas.canvas': canvasText([
      card('a', { text, height: 200 }),
      fileCard('b', 'Packing.md', { x: 360, height: 200 }),
    ]),
  })
  const canvas = await noteAt(device.api, 'Ideas.canvas')
  await editor.content.getByText('Ideas.canvas').click()
  const saved = async () => (await cardTexts(device))[0]
  const box = (name: string) => page.getByRole('checkbox', { name })
  await box('Tent').click()
  await expect.poll(saved).toBe(text.replace('[ ]', '[x]'))
  await editor.press('ControlOrMeta+z')
  await expect.poll(saved).toBe(text)
  await box('Water').press('Space')
  await expect.poll(saved).toMatch(/\[ \] Water.*2030-03-02\n- \[x\] Water.*2030-03-01 ✅/)

  await expect(cardWith(page, 'Socks').getByText('Packing')).toHaveCount(1)
  await box('Socks').last().click()
  await expect.poll(packing).toBe('Packing\n\n- [ ] Socks\n- [x] Socks')
  await page.locator('.notice').getByRole('button', { name: 'Undo' }).click()
  await expect.poll(packing).toBe(body)
  await expect(box('Socks').last()).not.toBeChecked()

  await device.trash(canvas)
  await expect(cardWith(page, 'Tent').getByRole('checkbox').first()).toBeDisabled()
})

const ideas = {
  'Ideas.canvas': canvasText([card('a', { text: 'Tent pegs' }), card('Map', { x: 300 })]),
}
const title = (page: Page) => page.getByLabel('Title', { exact: true })

test('a canvas has a note’s title, backlinks, print, copy, Trash and history', async ({
  editor,
  page,
  device,
}) => {
  await editor.open('Plans\n\nSee [[Ideas.canvas]]', ideas)
  const id = await noteAt(device.api, 'Ideas.canvas')
  await editor.content.getByText('Ideas.canvas').click()
  await expect(page.locator('.saved-button')).toHaveText('Saved here')
  await expect(page.locator('.canvas-surface')).toBeFocused()
  await editor.press('ControlOrMeta+Shift+x')
  await expect(page.locator('.notice')).toContainText('isn’t available in a canvas')
  await title(page).fill('Camp')
  await editor.press('Enter')
  await expect(page).toHaveTitle(/^Camp/)
  await runCommand(page, 'Show or hide backlinks')
  await expect(page.locator('.backlinks')).toContainText('Sample')

  const html = await saveAsHtml(page)
  expect(html).toMatch(/<h1>Camp<.*class="canvas-sheet.*Tent pegs/s)

  await device.changeElsewhere(id, 0, 1, '')
  await expect(page.locator('.data-pane')).toContainText('isn’t valid JSON Canvas')
  await page.locator('.data-pane').getByRole('button', { name: 'Version history…' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('option').last().click()
  await expect(dialog.locator('.canvas-card')).toHaveText(['Tent pegs', 'Map'])
  await dialog.getByRole('button', { name: 'Restore this version' }).click()
  await expect(cardWith(page, 'Map')).toBeVisible()

  await runCommand(page, 'Duplicate')
  await expect(title(page)).not.toHaveValue('Camp')
  await expect(cardWith(page, 'Map')).toBeVisible()
  expect(await device.text(-1)).toBe(ideas['Ideas.canvas'])
  await device.trash((await device.note(-1)).id)
  await expect(page.getByRole('button', { name: 'Add a card' })).toHaveCount(0)
  await expect(cardWith(page, 'Map')).toBeVisible()
  await expect.poll(editor.saved).toContain('[[Camp.canvas]]')
})

test('typing and composing in a card go on while it is changed elsewhere', async ({
  editor,
  page,
  device,
}) => {
  await editor.open('Plans\n\nSee [[Ideas.canvas]]', ideas)
  const id = await noteAt(device.api, 'Ideas.canvas')
  const insertBefore = async (words: string, inserted: string): Promise<void> => {
    const at = (await device.text(id)).lastIndexOf(words)
    await device.changeElsewhere(id, at, at, inserted)
  }
  await editor.content.getByText('Ideas.canvas').click()
  await cardWith(page, 'Tent').dblclick()
  const field = page.getByLabel('Card text')
  await expect(field).toBeFocused()
  await editor.press('ArrowLeft', 'ArrowLeft', 'ArrowLeft', 'ArrowLeft')
  await insertBefore('Tent', 'Big ')
  await expect(field).toHaveText('Big Tent pegs')
  await page.keyboard.type('and ')
  const input = await page.context().newCDPSession(page)
  await input.send('Input.imeSetComposition', { text: 'mu', selectionStart: 2, selectionEnd: 2 })
  await expect.poll(() => cardTexts(device)).toEqual(['Big Tent and mupegs', 'Map'])
  await insertBefore('Big', '2 ')
  await insertBefore('Map', 'Road ')
  await expect(cardWith(page, 'Road Map')).toBeVisible()
  await input.send('Input.insertText', { text: '木' })
  await page.keyboard.type(' ')
  await expect.poll(() => cardTexts(device)).toEqual(['2 Big Tent and 木 pegs', 'Road Map'])
  await expect(field).toHaveText('2 Big Tent and 木 pegs')
})

test('a card is edited like a note, and Undo there keeps what another device has typed', async ({
  editor,
  page,
  device,
}) => {
  await device.add({ title: 'Rome', body: 'Forum', age: 60 })
  await editor.open('Plans\n\nSee [[Ideas.canvas]]', ideas)
  const id = await noteAt(device.api, 'Ideas.canvas')
  const saved = async () => (await cardTexts(device))[0]
  await runCommand(page, 'reading view')
  await editor.content.getByText('Ideas.canvas').click()
  await cardWith(page, 'Tent').focus()
  await editor.press('Enter', 'Enter')
  await page.keyboard.type('- ')
  await editor.press('ControlOrMeta+b')
  await page.keyboard.type('Go')
  await editor.press('ControlOrMeta+b')
  await page.keyboard.type('\nto [[Rom\n\nby ')
  await editor.press('ControlOrMeta+Shift+x')
  await page.keyboard.type('car')
  const text = 'Tent pegs\n- **Go**\n- to [[Rome]]\n- by ~~car~~'
  await expect.poll(saved).toBe(text)
  await expect(editor.line('Go')).not.toContainText('*')
  await expectAccessible(page)

  await editor.press('ControlOrMeta+a', 'Delete')
  await expect.poll(saved).toBe('')
  const at = (await device.text(id)).indexOf('"text":""') + '"text":"'.length
  await device.changeElsewhere(id, at, at, 'Rope')
  await expect(editor.content).toHaveText('Rope')
  await editor.press('ControlOrMeta+z')
  await expect
    .poll(async () =>
      String(await saved())
        .split('Rope')
        .sort(),
    )
    .toEqual(['', text])

  await editor.press('ControlOrMeta+f')
  const notice = page.locator('.notice')
  await expect(notice).toContainText('isn’t available in a canvas')
  const { y, height } = await notice.boundingBox()
  expect(y + height).toBeLessThan((await page.locator('.canvas-tools').boundingBox()).y)
  await page.locator('.react-flow__pane').click({ position: { x: 5, y: 5 } })
  await expect(editor.content).toHaveCount(0)
})

test('a picture that is pasted while a card is typed in becomes a card, and the typing goes on', async ({
  editor,
  page,
  device,
}) => {
  await editor.open('Plans\n\nSee [[Ideas.canvas]]', ideas)
  const id = await noteAt(device.api, 'Ideas.canvas')
  await editor.content.getByText('Ideas.canvas').click()
  await cardWith(page, 'Tent').focus()
  await editor.press('Enter')
  await page.getByLabel('Card text').evaluate(
    (field, svg) => {
      const clipboardData = new DataTransfer()
      clipboardData.items.add(new File([svg], 'map.svg', { type: 'image/svg+xml' }))
      field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
    },
    String(svgPicture(60, 40)),
  )
  await expect(page.locator('.react-flow__node img')).toHaveJSProperty('naturalWidth', 60)
  await editor.press('Backspace')
  await page.keyboard.type(' and line')
  await expect.poll(async () => (await cardTexts(device))[0]).toBe('Tent peg and line')
  expect(await cardTexts(device)).toHaveLength(3)

  await device.trash(id)
  await page
    .locator('[data-pane="sidebar"]')
    .getByRole('button', { name: /^Attachments/ })
    .click()
  await expect(page.locator('.file-uses')).toHaveText('In Trash: Ideas')
})

test('a card is drawn only near the window, and large enough to have letters', async ({
  editor,
  page,
}) => {
  await editor.open('Plans\n\nSee [[Ideas.canvas]]', {
    'Ideas.canvas': canvasText([card('Near'), card('Distant', { x: 20_000 })]),
  })
  await editor.content.getByText('Ideas.canvas').click()
  const drawn = page.locator('.react-flow__node .canvas-card:visible')
  await expect(drawn).toHaveText(['', ''])
  await page.getByRole('button', { name: 'Show the list' }).click()
  for (const word of ['Near', 'Distant']) {
    await page.getByRole('searchbox').fill(word)
    await expect(drawn).toHaveText([word])
  }
})

test('a card’s conflict is reviewed from the canvas', async ({ editor, page, device }) => {
  const dose = (amount: number) => canvasText([card('a', { text: `Dose ${amount} mg` })])
  await editor.open('Plans\n\nSee [[Ideas.canvas]]', { 'Ideas.canvas': dose(10) })
  const { hash: baseHash } = await stored(device, 'Ideas.canvas')
  for (const text of [dose(50), dose(15)])
    await device.call('files/replace-text', { path: 'Ideas.canvas', text, baseHash })
  await editor.content.getByText('Ideas.canvas').click()
  await page.getByRole('button', { name: 'Review', exact: true }).click()
  const dialog = page.getByRole('dialog')
  for (const words of ['Dose 50 mg', 'Dose 15 mg']) await expect(dialog).toContainText(words)
  await expect(dialog).not.toContainText('"type"')
  await dialog.getByRole('radio').first().check()
  await dialog.getByRole('button', { name: 'Apply my choices' }).click()
  await expect(cardWith(page, 'Dose 15 mg')).not.toContainText('50')
  await page.locator('.notice').getByRole('button', { name: 'Undo' }).click()
  await expect(cardWith(page, 'Dose 15 mg')).toContainText('Dose 50 mg')
})

test('an attachment is saved whole, and its open or stored tab becomes the note’s without losing a key', async ({
  editor,
  page,
  device,
}) => {
  await device.holdConversion()
  await editor.open('Plans\n\nSee [[Ideas.canvas]]', ideas)
  await editor.content.getByText('Ideas.canvas').click()
  await page.getByRole('button', { name: 'Show the list' }).click()
  await cardWith(page, 'Map').dblclick()
  await page.keyboard.type(' of')
  await expect.poll(() => cardTexts(device)).toEqual(['Tent pegs', 'Map of'])
  await expect(page.locator('.canvas-status')).toBeEmpty()
  const tabs = await page.evaluate(() => sessionStorage['quire.tabs'])

  await page.keyboard.type(' the')
  await device.releaseConversion()
  await page.keyboard.type(' Swiss', { delay: 50 })
  await expect(page.getByRole('option', { name: /^Canvas Ideas/ })).toBeVisible()
  // A pause with everything saved does not end the edit.
  await expect.poll(() => cardTexts(device)).toEqual(['Tent pegs', 'Map of the Swiss'])
  await expect(page.locator('.canvas-status')).toBeEmpty()
  await page.waitForTimeout(1_000)
  await expect(page.getByRole('textbox', { name: 'Card text' })).toBeFocused()
  await page.keyboard.type(' Alps', { delay: 100 })
  await editor.press('Escape')
  await expect(title(page)).toHaveValue('Ideas')
  await page.keyboard.type('nRope')
  await expect.poll(() => cardTexts(device)).toEqual(['Tent pegs', 'Map of the Swiss Alps', 'Rope'])

  const next = await page.context().newPage()
  await next.addInitScript((tabs) => sessionStorage.setItem('quire.tabs', tabs), tabs)
  await next.goto(device.open)
  await expect(title(next)).toHaveValue('Ideas')
  await next.close()
})

test('a dropped attachment becomes a card, and a dropped note or export does not', async ({
  editor,
  page,
  device,
}) => {
  await editor.open('Plans', { 'Ideas.canvas': '{}' })
  await runCommand(page, 'Go to note')
  await page.getByRole('combobox').fill('ideas')
  await page
    .getByRole('dialog')
    .getByRole('option', { name: /^Ideas.canvas/ })
    .click()
  await expect(page.locator('.canvas-surface')).toBeFocused()
  const drop = (name: string, type: string) =>
    page.locator('.react-flow__pane').evaluate(
      (pane, { name, type }) => {
        const dataTransfer = new DataTransfer()
        dataTransfer.items.add(new File(['Rent'], name, { type }))
        pane.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))
      },
      { name, type },
    )
  const files = async () => nodeValues((await stored(device, 'Ideas.canvas')).text, 'file')

  await drop('Rent.md', 'text/markdown')
  await drop('Rent.txt', 'text/plain')
  await drop('Rent.zip', 'application/zip')
  await drop('lease.pdf', 'application/pdf')
  await expect.poll(files).toEqual(['lease.pdf'])
  await drop('costs.ods', '')
  await expect.poll(files).toEqual(['lease.pdf', 'costs.ods'])
})

test('a link to a day in a card makes that day’s note from its template', async ({
  editor,
  page,
  device,
}) => {
  await device.call('notes/create', { body: 'Daily\nLog of {{date}}', notebook: 'Templates' })
  await editor.open('Plans\n\nSee [[Ideas.canvas]]', {
    'Ideas.canvas': canvasText([card('a', { text: 'Due [[2027-01-14]]' })]),
  })
  await noteAt(device.api, 'Ideas.canvas')
  await editor.content.getByText('Ideas.canvas').click()
  await cardWith(page, 'Due').getByText('2027-01-14').click()
  await expect(editor.content).toHaveText('Log of 2027-01-14')
})
