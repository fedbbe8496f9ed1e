import { expect, type Page } from '@playwright/test'
import { readDrawing } from '../../src-shared/drawings/read.ts'
import { writeDrawing } from '../../src-shared/drawings/write.ts'
import { value } from '../app/support/devices.ts'
import { drawingText, shape, words } from '../support/drawing-samples.ts'
import { test } from './support/device-fixture.ts'
import { altKey } from './support/keys.ts'
import { press, runCommand } from './support/open-note.ts'
import { saveAsHtml } from './support/share-dialog.ts'

const dot =
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg=='

const plan = drawingText(
  [
    shape('shape001'),
    words('words001', 'Kitchen 厨房', { y: 70 }),
    shape('picture1', { type: 'image', fileId: 'photo', x: 130 }),
    shape('picture2', { type: 'image', fileId: 'formula', x: 130, y: 70 }),
    shape('embed001', { type: 'embeddable', link: 'https://www.youtube.com/watch?v=1', y: 140 }),
    shape('embed002', {
      type: 'iframe',
      x: 130,
      y: 140,
      customData: { generationData: { status: 'done', html: '<script>alert(1)</script>' } },
    }),
  ],
  ['photo: [[dot.png]]', 'formula: $$\\frac{a}{b}$$'],
)

/** The addresses that the page has asked for outside its device. */
function foreignRequests(page: Page, own: string): readonly string[] {
  const urls: string[] = []
  page.on('request', (request) => {
    const url = request.url()
    if (!url.startsWith(new URL(own).origin) && !url.startsWith('data:')) urls.push(url)
  })
  return urls
}

const decoded = (url: string | null) => Buffer.from(url?.split(',')[1] ?? '', 'base64').toString()

async function drag(page: Page, x: number, y: number, end: 'release' | 'hold' = 'release') {
  await page.mouse.move(x, y)
  await page.mouse.down()
  await page.mouse.move(x + 80, y + 50, { steps: 2 })
  if (end === 'release') await page.mouse.up()
}

test('a drawing is a picture in a note, in HTML and in its history, and opening it changes nothing', async ({
  page,
  device,
  consoleErrors,
}) => {
  const requests = foreignRequests(page, device.open)
  const id = await device.add({ title: 'Plan', body: plan, age: 2 })
  await device.add({ title: 'House', body: 'Rooms\n\n![[Plan|center|300]]\n\n![[old.excalidraw]]' })
  const old = { type: 'excalidraw', elements: [words('an-id-of-any-length', 'Cellar')] }
  await device.attach('old.excalidraw', JSON.stringify(old))
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.goto(device.open)

  const picture = page.getByRole('img', { name: 'Drawing: Kitchen 厨房' })
  await expect(picture).toHaveCSS('width', '300px')
  await expect(picture).toHaveCSS('text-align', 'center')
  await expect(picture).toHaveCSS('filter', /invert/)
  await expect(page.getByRole('img', { name: 'Drawing: Cellar' })).toBeVisible()
  const svg = async () => decoded(await picture.getAttribute('src'))
  expect(await svg()).toContain('font-family: Excalifont; src: url(data:font/woff2')
  expect(await svg()).not.toContain(dot)
  // The photo arrives later, and keeps its colors.
  await device.attach('dot.png', Buffer.from(dot, 'base64'))
  await expect.poll(svg).toContain(dot)
  expect((await svg()).match(/<use [^>]*filter=/g)).toHaveLength(1)
  const formula = /href="(data:image\/svg[^"]+)"/
  expect(decoded(formula.exec(decoded(formula.exec(await svg())![1]))![1])).toContain('<mfrac>')

  const html = await saveAsHtml(page)
  expect(html.match(/<img [^>]*alt="Drawing: /g)).toHaveLength(2)
  expect(html).not.toContain('Excalidraw Data')

  await picture.click()
  await expect(page.locator('.excalidraw:focus')).toBeVisible()
  await press(page, 'ControlOrMeta+a', 'ControlOrMeta+Shift+h')
  await expect(
    page.getByRole('dialog').getByRole('img', { name: /^Drawing: Kitchen/ }),
  ).toBeVisible()
  await press(page, 'Escape')
  await expect(page.locator('iframe')).toHaveCount(0)
  await page.getByRole('button', { name: 'Show Markdown' }).click()
  await expect(page.locator('.cm-content')).toContainText('Text Elements')
  await press(page, 'ControlOrMeta+Shift+e')
  await expect(page.locator('.excalidraw:focus')).toBeVisible()
  expect(await device.text(id)).toBe(plan)

  const data = plan.indexOf('compressed-json') + 20
  await device.changeElsewhere(id, data, data + 30, '')
  await page.getByRole('button', { name: 'Restore the last readable version' }).click()
  await expect(page.locator('.excalidraw')).toBeVisible()
  await expect.poll(() => device.text(id)).toBe(plan)

  await press(page, 'Alt+ArrowLeft')
  await page.getByRole('img', { name: 'Drawing: Cellar' }).click()
  await expect(page.locator('.excalidraw--view-mode')).toBeVisible()
  expect(requests).toEqual([])
  expect(consoleErrors).toEqual([])
})

test('a new drawing takes shapes, text, a pen and a picture, keeps what another window adds, and is saved on leaving', async ({
  page,
  device,
  consoleErrors,
}) => {
  const requests = foreignRequests(page, device.open)
  await device.add({ title: 'House', body: 'Rooms\n\n', notebook: 'Home' })
  await page.goto(device.open)
  await page.locator('.cm-content[contenteditable="true"]').focus()
  await press(page, 'ControlOrMeta+End')
  await page.keyboard.type('/drawing')
  await page.getByRole('option', { name: 'Drawing', exact: true }).click()
  await expect(page.locator('.excalidraw:focus')).toBeVisible()
  const drawing = async () => value(readDrawing(await device.text(1)))
  const types = async () => (await drawing()).elements.map(({ type }) => type).sort()

  await press(page, 'F2')
  await page.keyboard.type('Plan\n')
  await expect.poll(() => device.text(0)).toBe('Rooms\n\n![[Plan]]\n')
  expect(await device.note(1)).toMatchObject({ title: 'Plan', notebook: 'Home' })
  await expect(page.locator('.excalidraw:focus')).toBeVisible()

  // Another window adds a diamond in the middle of a gesture.
  await press(page, 'r')
  await drag(page, 900, 260, 'hold')
  const before = await device.text(1)
  const diamond = shape('diamond1', { type: 'diamond', x: 500, y: 300 })
  const theirs = value(writeDrawing(before, { loaded: [], elements: [diamond] }))
  await device.changeElsewhere((await device.note(1))!.id, 0, before.length, theirs)
  await page.mouse.up()
  await expect.poll(types).toEqual(['diamond', 'rectangle'])
  await press(page, 'ControlOrMeta+z')
  await expect.poll(types).toEqual(['diamond'])
  await runCommand(page, 'Redo')
  await expect.poll(types).toEqual(['diamond', 'rectangle'])
  await press(page, 'ControlOrMeta+z')
  await expect.poll(types).toEqual(['diamond'])
  await press(page, 'ControlOrMeta+a', 'ControlOrMeta+d')
  await expect.poll(types).toEqual(['diamond', 'diamond'])
  await press(page, 'ControlOrMeta+a', 'Delete', 'p')

  const input = await page.context().newCDPSession(page)
  const pen = { pointerType: 'pen', button: 'left', y: 600 } as const
  await input.send('Input.dispatchMouseEvent', {
    ...pen,
    type: 'mousePressed',
    x: 900,
    force: 0.25,
  })
  await input.send('Input.dispatchMouseEvent', { ...pen, type: 'mouseMoved', x: 950, force: 0.75 })
  await input.send('Input.dispatchMouseEvent', { ...pen, type: 'mouseReleased', x: 950 })
  await expect.poll(types).toEqual(['freedraw'])
  expect((await drawing()).elements[0].pressures).toContain(0.25)

  await page.mouse.move(1100, 500)
  await page.evaluate((dot) => {
    const clipboardData = new DataTransfer()
    const bytes = Uint8Array.from(atob(dot), (sign) => sign.charCodeAt(0))
    clipboardData.items.add(new File([bytes], 'image.png', { type: 'image/png' }))
    document.dispatchEvent(new ClipboardEvent('paste', { clipboardData }))
  }, dot)
  await expect.poll(() => device.text(1)).toMatch(/^\w{40}: \[\[picture-[\d-]+\.png\]\]$/m)
  expect(await device.text(1)).not.toContain('data:')

  await press(page, 't')
  await page.mouse.click(900, 350)
  await page.keyboard.type('[[House]]')
  await press(page, `${altKey}+w`)
  await expect(page.getByRole('img', { name: 'Drawing: [[House]]' })).toBeVisible()
  expect(decoded(await page.locator('.drawing img:visible').getAttribute('src'))).toContain(dot)
  expect((await drawing()).elements.map(({ id }) => id.length)).toEqual([8, 8, 8])

  await page.locator('.drawing img:visible').click()
  await expect(page.locator('.excalidraw:focus')).toBeVisible()
  await page.mouse.click(1260, 300, { button: 'right' })
  await expect(page.locator('.context-menu')).toBeInViewport({ ratio: 1 })
  await page.mouse.click(700, 650)
  await press(page, 'ControlOrMeta+f')
  await page.keyboard.type('House')
  await expect(page.getByText('1 / 1 result')).toBeVisible()
  expect(requests).toEqual([])
  expect(consoleErrors).toEqual([])
})

test('texts that were changed in the Markdown are wrapped and measured again, without an edit', async ({
  page,
  device,
}) => {
  const label = { containerId: 'shape001', textAlign: 'center', verticalAlign: 'middle' }
  const body = drawingText([
    shape('shape001', { boundElements: [{ id: 'words001', type: 'text' }] }),
    words('words001', 'Hall', { ...label, x: 40, y: 17, width: 40 }),
    words('words002', 'Door', { y: 100, width: 45 }),
  ])
    .replace('Hall ^', 'Entrance corridor ^')
    .replace('Door ^', 'A door that is much wider than the hall ^')
  const id = await device.add({ title: 'Plan', body, age: 2 })
  await device.add({ title: 'House', body: 'Rooms\n\n![[Plan]]' })
  await page.goto(device.open)
  const picture = page.getByRole('img', { name: /^Drawing: / })
  const svg = decoded(await picture.getAttribute('src'))
  expect(svg).toMatch(/>Entrance ?<\/text>.*>corridor<\/text>/)
  expect(Number(await picture.getAttribute('width'))).toBeGreaterThan(350)
  await picture.click()
  await expect(page.locator('.excalidraw:focus')).toBeVisible()
  await press(page, 'ControlOrMeta+a', 'ControlOrMeta+Shift+e')
  await expect(page.locator('.cm-content')).toContainText('Text Elements')
  expect(await device.text(id)).toBe(body)
})

test('a link in the label of a shape has an icon that follows it', async ({ page, device }) => {
  const body = drawingText([
    shape('shape001', {
      width: 240,
      height: 125,
      boundElements: [{ id: 'words001', type: 'text' }],
    }),
    words('words001', '[[House]]', { containerId: 'shape001', x: 60, y: 50 }),
  ])
  await device.addAll([
    { title: 'Plan', body },
    { title: 'House', body: 'Rooms', age: 2 },
  ])
  await page.goto(device.open)
  // The icon is the only blue on the board.
  const icon = () =>
    page.locator('.excalidraw canvas.static').evaluate((canvas: HTMLCanvasElement) => {
      const { data } = canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height)
      const at = data.findIndex((red, at) => at % 4 === 0 && data[at + 2] - red > 60) / 4
      const { x, y } = canvas.getBoundingClientRect()
      return at < 0 ? null : { x: x + (at % canvas.width), y: y + at / canvas.width + 4 }
    })
  await expect.poll(icon).not.toBeNull()
  const { x, y } = (await icon())!
  await page.mouse.click(x, y)
  await expect(page).toHaveTitle(/^House/)
})

test.describe('on a small touch screen', () => {
  test.use({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true })

  test('a finger draws, chooses a picture and follows a link', async ({ page, device }) => {
    const body = drawingText([words('words001', '[[House]]', { width: 100 })])
    await device.addAll([
      { title: 'Plan', body },
      { title: 'House', body: 'Rooms', age: 2 },
    ])
    await page.goto(device.open)
    await page.getByRole('option', { name: /^Plan/ }).tap()
    const tool = (name: string) => page.locator(`label:has([data-testid="toolbar-${name}"])`)
    await expect(tool('hand').locator('input')).toBeChecked()
    for (const name of ['selection', 'eraser'])
      await expect(tool(name)).toBeInViewport({ ratio: 1 })
    const elements = async () => value(readDrawing(await device.text())).elements
    const types = async () => (await elements()).map(({ type }) => type)

    await tool('freedraw').tap()
    const input = await page.context().newCDPSession(page)
    const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...xs: number[]) =>
      input.send('Input.dispatchTouchEvent', { type, touchPoints: xs.map((x) => ({ x, y: 550 })) })
    await touch('touchStart', 60)
    await touch('touchMove', 120)
    await touch('touchMove', 200)
    // The finger rests before it lifts. Otherwise Chromium sees a fling, and takes the next tap for stopping it.
    await page.waitForTimeout(200)
    await touch('touchEnd')
    await expect.poll(types).toEqual(['text', 'freedraw'])

    const choosing = page.waitForEvent('filechooser')
    await tool('image').tap()
    const buffer = Buffer.from(dot, 'base64')
    await (await choosing).setFiles({ name: 'dot.png', mimeType: 'image/png', buffer })
    await expect.poll(types).toEqual(['text', 'freedraw', 'image'])
    // Until the picture is decoded, a larger placeholder covers the text.
    await expect.poll(async () => (await elements()).at(-1)?.width).toBe(1)

    // The drawing opened with the text in its middle.
    const board = (await page.locator('.excalidraw').boundingBox())!
    await page.touchscreen.tap(board.x + board.width / 2 - 35, board.y + board.height / 2)
    await page.getByRole('link', { name: '[[House]]' }).tap()
    await expect(page).toHaveTitle(/^House/)
  })
})
