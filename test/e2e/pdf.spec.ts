import { readdirSync, readFileSync } from 'node:fs'
import { expect, type Locator, type Page } from '@playwright/test'
import { pdfBytesMax } from '../../src-renderer/features/pdf/documents.ts'
import { value } from '../app/support/devices.ts'
import { pdfOf, samplePdf } from '../support/sample-pdfs.ts'
import { texPdf } from '../support/tex-pdf.ts'
import { command } from './state-actions.ts'
import { type EditorPage, test } from './support/editor-page.ts'
import { manualPdf, scansPdf, scriptedPdf } from './support/handmade-pdfs.ts'
import { saveAsHtml } from './support/share-dialog.ts'
import type { TestDevice } from './support/test-device.ts'

test.use({ actionTimeout: 60_000, permissions: ['clipboard-read', 'clipboard-write'] })

const pageField = (within: Page | Locator) => within.getByLabel(/^Page, of/)
const sheet = (within: Page | Locator, number: number) =>
  within.locator(`[role="group"][aria-label="Page ${number}"]`)
const count = (page: Page) => page.locator('.find-count')
const clipboard = (page: Page) => page.evaluate(() => navigator.clipboard.readText())

async function openWith(editor: EditorPage, body: string, files: Record<string, Buffer>) {
  for (const [path, bytes] of Object.entries(files)) await editor.device.attach(path, bytes)
  await editor.open(body)
}

async function find(page: Page, words: string, result: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+f')
  await page.getByLabel('Find in this PDF').fill(words)
  await expect(count(page)).toHaveText(result)
  await expect(page.locator('.highlight.selected').first()).toBeInViewport()
}

async function goToPage(within: Page | Locator, number: number): Promise<void> {
  await pageField(within).fill(String(number))
  await pageField(within).press('Enter')
}

/** The share of dark pixels in the left and in the right half of a page. */
function inkOf(page: Locator): Promise<number[]> {
  return page
    .locator('canvas')
    .first()
    .evaluate((canvas: HTMLCanvasElement) => {
      const half = Math.floor(canvas.width / 2)
      const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d')
      copy.drawImage(canvas, 0, 0)
      return [0, half].map((left) => {
        const { data } = copy.getImageData(left, 0, half, canvas.height)
        return (
          data.filter((red, at) => at % 4 === 0 && red < 128 && data[at + 3] > 0).length /
          (data.length / 4)
        )
      })
    })
}

async function replace(device: TestDevice, path: string, bytes: Buffer): Promise<void> {
  value(await device.api.files.put(path, [bytes], { ms: 10_000 }, true))
}

for (const maker of ['chromium', 'ghostscript'] as const) {
  test(`a PDF from ${maker} is drawn, copied and searched, with ligatures and columns`, async ({
    editor,
    page,
  }) => {
    await openWith(editor, 'See [[lease.pdf]].\n\nEnd', { 'lease.pdf': samplePdf(maker) })
    expect(page.workers()).toEqual([])
    await editor.click('lease.pdf')
    const line = await sheet(page, 1).getByText(/certi/).boundingBox()
    const { x } = await sheet(page, 1)
      .getByText(/^The o/)
      .first()
      .boundingBox()
    await page.mouse.move(x + 1, line.y + line.height / 2)
    await page.mouse.down()
    await page.mouse.move(x + 400, line.y + line.height / 2, { steps: 4 })
    await page.mouse.up()
    await editor.press('ControlOrMeta+c')
    await expect.poll(() => clipboard(page)).toContain('official certificate')
    expect((await inkOf(sheet(page, 1)))[0]).toBeGreaterThan(0)
    await find(page, 'official certificate', '1 of 1')
    await find(page, 'cafe zurich', '1 of 1')
    await find(page, 'until the landlord returns', '1 of 1')
    await find(page, 'responsibility', '1 of 1')
    await expect(pageField(page)).toHaveValue('2')
    await editor.press('Escape')
    await expect(page.locator('.highlight')).toHaveCount(0)
    await editor.press('ControlOrMeta+a', 'ControlOrMeta+c')
    await expect.poll(() => clipboard(page)).toMatch(/^(?!.*Quire).*Zürich.*three months of rent/s)
  })
}

test('a PDF of 1,000 pages opens at its linked page, is searched and copied, and keeps few pages drawn', async ({
  editor,
  page,
}) => {
  const files = { 'ledger.pdf': samplePdf('chromium-1000') }
  await openWith(editor, 'See [[ledger.pdf#page=500|the ledger]].\n\nEnd', files)
  await editor.click('the ledger')
  await expect(sheet(page, 500).getByText('Ledger entry 500')).toBeInViewport()
  await find(page, 'zeppelin', '1 of 1')
  await expect(pageField(page)).toHaveValue('777')
  await find(page, 'entry 77', '9 of 11')
  await editor.press('Enter')
  await expect(count(page)).toHaveText('10 of 11')
  await editor.press('Shift+Enter', 'Escape')
  for (let number = 100; number <= 1_000; number += 100) {
    await goToPage(page, number)
    await expect(sheet(page, number).getByText(`Ledger entry ${number}`)).toBeInViewport()
  }
  expect(await page.locator('.pdfViewer canvas').count()).toBeLessThanOrEqual(15)

  const entries = async () => (await clipboard(page)).match(/(?<=Ledger entry )\d+/g)?.map(Number)
  const numbers = (from: number, length: number) => Array.from({ length }, (_, at) => from + at)
  await goToPage(page, 20)
  await sheet(page, 20)
    .getByText('Ledger entry 20')
    .click({ position: { x: 0, y: 4 } })
  await page.getByRole('document', { name: '.pdf' }).evaluate((pages) => {
    pages.querySelector('[aria-label="Page 60"]').scrollIntoView()
  })
  await sheet(page, 60)
    .getByText('Ledger entry 60')
    .click({ position: { x: 2, y: 4 }, modifiers: ['Shift'] })
  await editor.press('ControlOrMeta+c')
  await expect.poll(entries).toEqual(numbers(20, 40))
  await editor.press('ControlOrMeta+a', 'ControlOrMeta+c')
  await expect.poll(entries).toEqual(numbers(1, 1_000))
})

test('Chinese is drawn and found with and without an embedded font, and scans are decoded', async ({
  editor,
  page,
}) => {
  const files = {
    'a.pdf': samplePdf('chromium'),
    'b.pdf': samplePdf('reportlab-chinese'),
    'c.pdf': scansPdf(),
  }
  await openWith(editor, '[[a.pdf]] [[b.pdf]] [[c.pdf]]\n\nEnd', files)
  for (const [name, number] of [
    ['a.pdf', 4],
    ['b.pdf', 2],
  ] as const) {
    await editor.click(name)
    await expect(pageField(page)).toBeVisible()
    await find(page, '每月五日之前支付房租', '1 of 1')
    await expect.poll(async () => (await inkOf(sheet(page, number)))[0]).toBeGreaterThan(0)
    await editor.press('Alt+ArrowLeft')
    await expect(editor.content).toBeVisible()
  }
  await editor.click('c.pdf')
  for (const number of [1, 2, 3]) {
    await goToPage(page, number)
    await expect
      .poll(async () => (await inkOf(sheet(page, number))).map(Math.round))
      .toEqual([1, 0])
  }
  await editor.press('ControlOrMeta+f', 'a')
  await expect(count(page)).toHaveText('This PDF has no text')
  const script = await page.request.get(page.workers()[0].url())
  expect(script.headers()['content-security-policy']).toBe(
    "default-src 'none'; script-src 'self'; connect-src 'self'",
  )
})

test('the viewer has scripting off, and the build has nothing that could run a script or compile code', async ({
  editor,
  page,
}) => {
  const dialogs: string[] = []
  page.on('dialog', (dialog) => {
    dialogs.push(dialog.message())
    void dialog.dismiss()
  })
  await openWith(editor, '[[form.pdf]]\n\nEnd', { 'form.pdf': scriptedPdf() })
  const sent = await page.evaluateHandle(() => {
    const messages: { action?: string; enableXfa?: unknown }[] = []
    const { postMessage } = Worker.prototype
    Worker.prototype.postMessage = function (message, transfer) {
      messages.push({ action: message.action, enableXfa: message.data?.enableXfa })
      postMessage.call(this, message, transfer)
    }
    return messages
  })
  await editor.click('form.pdf')
  await expect(sheet(page, 1)).toContainText('Order form')
  // With scripting, the button would be a link that calls its script.
  const button = sheet(page, 1).locator('.annotationLayer .pushButton')
  await button.click()
  await expect(button.locator('a')).toHaveCount(0)
  const messages = await sent.jsonValue()
  expect(messages.find(({ action }) => action === 'GetDocRequest').enableXfa).toBe(false)
  expect(messages.filter(({ action }) => /^Get\w+JSActions$/.test(action))).toEqual([])
  expect(dialogs).toEqual([])

  const dist = new URL('../../dist/', import.meta.url)
  const built = readdirSync(dist, { recursive: true, encoding: 'utf8' })
  expect(built.filter((name) => /sandbox|quickjs/i.test(name))).toEqual([])
  // The sandbox exports this name and announces itself by it, wherever a bundler puts it.
  const hasSandbox = (text: string): boolean => text.includes('globalThis.pdfjsSandbox')
  const sandbox = new URL('../node_modules/pdfjs-dist/legacy/build/pdf.sandbox.min.mjs', dist)
  expect(hasSandbox(readFileSync(sandbox, 'utf8'))).toBe(true)
  const scripts = built.filter((name) => /\.[cm]?js$/.test(name))
  expect(scripts.filter((name) => hasSandbox(readFileSync(new URL(name, dist), 'utf8')))).toEqual(
    [],
  )
  const ofLibrary = scripts.filter((name) => name.includes('pdfjs'))
  expect(ofLibrary).toHaveLength(4)
  for (const name of ofLibrary)
    expect(
      readFileSync(new URL(name, dist), 'utf8').match(/\b(?:new Function|eval)\(/),
      name,
    ).toBeNull()
})

test('the viewer does not walk a flat tree of pages anew for each page', async ({
  editor,
  page,
}) => {
  const length = 1_000
  const pages = Array.from({ length }, (_, at) => `Entry ${at + 1}.`)
  await openWith(editor, '[[long.pdf]]\n\nEnd', { 'long.pdf': pdfOf(pages) })
  // Before the parser gets the file, it is made to count its lookups.
  await page.context().route('**/pdfjs/*/patched-pdf-worker.js', async (route) => {
    const response = await route.fetch()
    const counting =
      'globalThis.lookups = 0; { const { get } = Map.prototype; Map.prototype.get = function (key) { lookups++; return get.call(this, key) } }'
    await route.fulfill({ response, body: `${counting}\n${await response.text()}` })
  })
  await editor.click('long.pdf')
  await expect(pageField(page)).toBeVisible()
  await find(page, `Entry ${length}.`, '1 of 1')
  const lookups = await page.workers()[0].evaluate<number>('lookups')
  expect(lookups).toBeGreaterThan(length)
  expect(lookups).toBeLessThan(length ** 2 / 4)
  // The last page is looked up singly when the file opens, and one in the middle comes from the list.
  await find(page, 'Entry 777.', '1 of 1')
  await expect(pageField(page)).toHaveValue('777')
})

test('a tab follows links and the outline, zooms, and keeps its page through Back and a reload', async ({
  editor,
  page,
}) => {
  await openWith(editor, 'The [manual](manual.pdf)\n\nEnd', { 'manual.pdf': manualPdf() })
  await editor.content.getByRole('link', { name: 'manual' }).click({ button: 'middle' })
  await expect(page.getByRole('tab', { selected: true })).toHaveText('manual.pdf')
  await expect(page.getByRole('document', { name: 'manual.pdf' })).toBeFocused()
  await page.getByRole('link', { name: 'https://kettle.example/help' }).click()
  await expect(page.getByRole('dialog', { name: 'Open this link?' })).toContainText(
    'kettle.example',
  )
  await editor.press('Escape')
  await page.getByRole('link', { name: 'See the warranty' }).click()
  await expect(pageField(page)).toHaveValue('3')
  await editor.press('Alt+ArrowLeft')
  await expect(pageField(page)).toHaveValue('1')
  await page.getByRole('button', { name: 'Outline', exact: true }).click()
  await page.getByRole('button', { name: 'Sections of Use' }).click()
  await page.getByRole('button', { name: 'Descaling' }).click()
  await expect(pageField(page)).toHaveValue('2')
  await page.getByRole('button', { name: 'Outline', exact: true }).click()

  // The second page is in landscape.
  const scale = page.locator('.pdf-scale')
  const pages = page.getByRole('document', { name: '.pdf' })
  await goToPage(page, 1)
  const fitted = await scale.textContent()
  for (const number of ['2', '3']) {
    await editor.press('ArrowRight')
    await expect(pageField(page)).toHaveValue(number)
    await expect(scale).toHaveText(fitted)
    expect(await pages.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0)
  }
  await page.evaluate(() => {
    window.print = () => document.body.setAttribute('data-printed', '')
  })
  await editor.press('ControlOrMeta+Alt+p')
  await expect(page.locator('body')).toHaveAttribute('data-printed')
  expect((await page.pdf()).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(3)
  await page.getByRole('button', { name: 'Fit width' }).click()
  await page.getByRole('button', { name: 'Fit width' }).click()
  await expect(scale).toHaveText('100%')
  await editor.press('ControlOrMeta+=')
  await expect(scale).toHaveText('110%')
  await page.getByRole('button', { name: 'Zoom out' }).click()
  await page.getByRole('document', { name: '.pdf' }).hover()
  await page.keyboard.down('Control')
  await page.mouse.wheel(0, -100)
  await page.keyboard.up('Control')
  await expect(scale).toHaveText('120%')
  await goToPage(page, 3)
  await page.getByRole('tab', { name: 'Sample' }).click()
  await page.getByRole('tab', { name: 'manual.pdf' }).click()
  await expect(scale).toHaveText('120%')
  await page.reload()
  await expect(sheet(page, 3).getByText('Two years')).toBeInViewport()
  await expect(scale).toHaveText('120%')
  await command(page, 'Find in this PDF')
  await expect(page.getByLabel('Find in this PDF')).toBeFocused()
  const saving = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save…' }).click()
  expect(readFileSync(await (await saving).path())).toEqual(manualPdf())
})

test('an embed keeps its place while the note is edited, leaves the wheel to the note, and is exported as a picture', async ({
  editor,
  page,
}) => {
  const body = `Above\n\n![[lease.pdf#page=3&height=300]]\n\n![](lease.pdf#page=2)\n\n${'More\n\n'.repeat(400)}End`
  await openWith(editor, body, { 'lease.pdf': samplePdf('chromium') })
  const embed = page.locator('quire-pdf').first()
  const second = page.locator('quire-pdf').nth(1)
  const pages = embed.getByRole('document')
  const scrollOf = (box: Locator) => box.evaluate((element) => element.scrollTop)
  await expect(embed.getByText('The deposit is three months')).toBeInViewport()
  await expect(pageField(second)).toHaveValue('2')
  await expect(pages).toHaveJSProperty('clientHeight', 300)
  expect(page.workers()).toHaveLength(1)
  const linked = await scrollOf(pages)
  const top = (await embed.boundingBox()).y
  await pages.hover()
  await page.mouse.wheel(0, 40)
  await expect.poll(async () => (await embed.boundingBox()).y).toBe(top - 40)
  expect(await scrollOf(pages)).toBe(linked)

  await embed.getByText('The deposit is three months').click({ clickCount: 3 })
  await editor.press('ControlOrMeta+c', 'x', 'Backspace', 'Enter')
  await expect.poll(() => clipboard(page)).toContain('three months of rent')
  await page.mouse.wheel(0, 50)
  await expect.poll(() => scrollOf(pages)).toBeGreaterThan(linked + 49)
  await find(page, 'cafe', '1 of 1')
  expect((await embed.boundingBox()).y).toBe(top - 40)
  await editor.press('Escape', 'Escape')
  await expect(editor.content).toBeFocused()

  const scrolled = await scrollOf(pages)
  const canvas = await sheet(embed, 1).locator('canvas').elementHandle()
  await editor.press('ControlOrMeta+Home')
  await page.keyboard.type('One\nTwo ')
  await editor.device.changeElsewhere(editor.id, 0, 0, 'Far\n')
  await expect.poll(editor.saved).toBe(`Far\nOne\nTwo ${body}`)
  await embed.getByRole('button', { name: 'Edit link' }).click()
  await expect(editor.line('![[lease.pdf#page=3')).toBeVisible()
  await editor.press('Home', 'Enter', 'ArrowUp')
  expect(await canvas.evaluate((element) => element.isConnected)).toBe(true)
  expect(Math.abs((await scrollOf(pages)) - scrolled)).toBeLessThan(3)
  await editor.press('ControlOrMeta+End')
  await expect(page.locator('quire-pdf')).toHaveCount(0)
  await editor.press('ControlOrMeta+Home')
  await expect(pageField(embed)).toHaveValue('1')

  const html = await saveAsHtml(page)
  expect(
    html
      .match(/<img alt="" src="data:image\/jpeg[^>]+><small>[^<]+/g)
      .map((each) => each.split('<small>')[1]),
  ).toEqual(['lease.pdf, page 3 of 4', 'lease.pdf, page 2 of 4'])
  await embed
    .getByRole('button', { name: 'Open lease.pdf' })
    .click({ modifiers: ['ControlOrMeta'] })
  await expect(pageField(page.getByRole('region', { name: 'Second pane' }))).toHaveValue('1')
})

test('a selection of the note around an embed outlasts a change of the embed’s width', async ({
  editor,
  page,
}) => {
  await openWith(editor, 'Above\n\n![[manual.pdf]]\n\nEnd', { 'manual.pdf': manualPdf() })
  const first = sheet(page, 1)
  await expect(first).toContainText('The kettle')
  await editor.line('Above').click()
  await editor.press('ControlOrMeta+a')
  const selected = () => page.evaluate(() => getSelection().toString())
  await expect.poll(selected).toMatch(/^Above.*End$/s)
  const { width } = await first.boundingBox()
  await page.setViewportSize({ width: 900, height: 700 })
  await expect.poll(async () => (await first.boundingBox()).width).not.toBe(width)
  expect(await selected()).toMatch(/^Above.*End$/s)
})

test('a tab asks for a password, and follows a file that arrives, is replaced, damaged and deleted', async ({
  editor,
  page,
  device,
}) => {
  await device.attach('lease.pdf', samplePdf('encrypted'))
  const file = await device.api.files.infoAt('lease.pdf')
  device.proxy.responses['files/info'] = () => ({
    file: { ...file, isHere: false, on: ['Desktop'] },
  })
  await editor.open('Nothing')
  await command(page, 'Show attachments')
  await page.getByRole('button', { name: 'Open lease.pdf' }).click()
  await expect(page.getByText('Syncing from Desktop…')).toBeVisible()
  const claimSize = async (size: number): Promise<void> => {
    device.proxy.responses['files/info'] = () => ({ file: { ...file, size } })
    await device.attach(`${size}.txt`, 'causes an event')
  }
  await claimSize(pdfBytesMax + 1)
  await expect(page.getByText('Quire shows PDFs of up to 256 MB.')).toBeVisible()
  await claimSize(pdfBytesMax)
  await page.reload()
  await expect(page.getByLabel('Password')).toBeVisible()
  delete device.proxy.responses['files/info']
  await page.getByLabel('Password').fill('wrong')
  await editor.press('Enter')
  await expect(page.getByText('That password is wrong.')).toBeVisible()
  await page.keyboard.type('secret\n')
  await expect(sheet(page, 1)).toContainText('Zürich')
  await expect(page.getByRole('document', { name: '.pdf' })).toBeFocused()
  expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain(
    'secret',
  )

  await goToPage(page, 3)
  await replace(device, 'lease.pdf', manualPdf())
  await expect(sheet(page, 3).getByText('Two years')).toBeInViewport()
  value(await device.api.files.mark('lease.pdf', 'trashed'))
  await expect(page.getByText('This file was deleted.')).toBeVisible()
  await page.reload()
  await expect(sheet(page, 3).getByText('Two years')).toBeInViewport()
  await page.getByRole('button', { name: 'Restore' }).click()
  await expect(page.getByText('This file was deleted.')).toBeHidden()
  await expect(pageField(page)).toHaveValue('3')
  await replace(device, 'lease.pdf', samplePdf('damaged'))
  await expect(page.getByText('This PDF is damaged and can’t be shown.')).toBeVisible()
  await expect(page.getByRole('button', { name: 'Save…' })).toBeVisible()
})

test('a search result opens its page with the words highlighted, also in a PDF that is open', async ({
  editor,
  page,
  device,
}) => {
  await openWith(editor, 'Signed: [[lease.pdf]]', { 'lease.pdf': samplePdf('chromium') })
  await (await device.api.member()).pdfs.forSearch(60_000)
  for (const [word, number] of [
    ['deposit', '3'],
    ['tenant', '2'],
  ] as const) {
    await page.getByLabel('Search all notes').fill(word)
    await page.locator('.file-hit-page', { hasText: number }).click()
    await expect(page.locator('.highlight.selected')).toHaveText(word, { ignoreCase: true })
    await expect(page.locator('.highlight.selected')).toBeInViewport()
    await expect(pageField(page)).toHaveValue(number)
  }
  for (const [query, first, shown] of [
    ['"three months"', 'three months', 'three months'],
    ['deposit months', 'Deposit', 'Deposit months'],
  ]) {
    await page.getByLabel('Search all notes').fill(query)
    await expect(page.locator('.note-row-preview mark').first()).toHaveText(first)
    await page.locator('.file-hit-page', { hasText: '3' }).click()
    await expect(page.getByLabel('Find in this PDF')).toHaveValue(shown)
  }
  await page.locator('.file-used-in').getByRole('button', { name: 'Sample' }).click()
  await expect(editor.content).toContainText('Signed')
})

test('words whose accents TeX has drawn apart are found and highlighted whole', async ({
  editor,
  page,
  device,
}) => {
  const paper = texPdf([['Sommaire'], ['Déjà un élé-', 'ment : FRANÇAIS, théorèmes à connaître.']])
  await openWith(editor, 'Read [[paper.pdf]]', { 'paper.pdf': paper })
  await (await device.api.member()).pdfs.forSearch(60_000)
  const highlighted = async () =>
    (await page.locator('.highlight.selected').allTextContents()).join('').replaceAll(' ', '')
  await page.getByLabel('Search all notes').fill('théorèmes')
  await expect(page.locator('.note-row-preview mark')).toHaveText('théorèmes')
  await page.locator('.file-hit-page', { hasText: '2' }).click()
  await expect.poll(highlighted).toBe('th´eor`emes')
  for (const [typed, drawn] of [
    ['déjà', 'D´ej`a'],
    ['élément', '´el´e-ment'],
    ['français', 'FRANC¸AIS'],
    ['a connaitre', '`aconnaˆıtre'],
    ['th´eor`emes', 'th´eor`emes'],
  ] as const) {
    await page.getByLabel('Find in this PDF').fill(typed)
    await expect.poll(highlighted).toBe(drawn)
  }
})

test('a PDF is suggested for a link, gives a link to its page, and has room in a table', async ({
  editor,
  page,
}) => {
  await openWith(editor, '| a |\n| - |\n| [[kettle.pdf]] |\n\nSee ', { 'kettle.pdf': manualPdf() })
  await page.getByRole('button', { name: 'Show in note' }).click()
  await expect(page.locator('quire-pdf').getByText('The kettle')).toBeVisible()
  await page.getByRole('button', { name: 'Show as link' }).click()
  await expect(page.getByRole('button', { name: 'Show in note' })).toBeVisible()
  await editor.line('See').click()
  await editor.press('ControlOrMeta+End')
  await page.keyboard.type('[[kett')
  await page.getByRole('option', { name: 'kettle.pdf', exact: true }).click()
  await expect.poll(editor.saved).toBe('| a |\n| - |\n| [[kettle.pdf]] |\n\nSee [[kettle.pdf]]')
  await editor.press('Alt+Enter')
  await goToPage(page, 3)
  await page.getByRole('button', { name: 'Copy link to this page' }).click()
  await expect.poll(() => clipboard(page)).toBe('[[kettle.pdf#page=3]]')
})

for (const way of ['clicked', 'typed'] as const) {
  test(`a PDF that loads late leaves the focus in a field that was ${way} in`, async ({
    editor,
    page,
  }) => {
    let release = (): void => {}
    const released = new Promise<void>((resolve) => {
      release = resolve
    })
    await page.context().route('**/pdfjs/*/patched-pdf-worker.js', async (route) => {
      await released
      await route.continue()
    })
    await openWith(editor, 'See [[kettle.pdf]]\n\nEnd', { 'kettle.pdf': manualPdf() })
    await editor.content.getByText('kettle.pdf').click()
    await expect(page.locator('.page-title')).toContainText('kettle.pdf')
    await expect(page.locator('.held-keys')).toHaveCount(0)
    const search = page.getByLabel('Search all notes')
    if (way === 'clicked') await search.click()
    else await search.fill('End')
    release()
    await expect(sheet(page, 1).getByText('The kettle')).toBeVisible()
    await expect(search).toBeFocused()
  })
}

test('a pasted PDF is embedded, and becomes a link and an embed again', async ({
  editor,
  page,
}) => {
  await editor.open('Papers\n')
  await editor.content.click()
  await editor.press('ControlOrMeta+End')
  await editor.content.evaluate(
    (target, bytes) => {
      const clipboardData = new DataTransfer()
      clipboardData.items.add(new File([new Uint8Array(bytes)], 'kettle.pdf'))
      target.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
    },
    [...manualPdf()],
  )
  await expect.poll(editor.saved).toMatch(/^Papers\n!\[\]\(\S*kettle\.pdf\)\n$/)
  await page.getByRole('button', { name: 'Show as link' }).click()
  await expect.poll(editor.saved).toMatch(/^Papers\n\[kettle\.pdf\]\(/)
  await page.getByRole('button', { name: 'Show in note' }).click()
  await page.locator('quire-pdf').getByText('The kettle').click()
  await editor.press('ControlOrMeta+a', 'ControlOrMeta+c')
  await expect
    .poll(() => clipboard(page))
    .toMatch(/^The kettle.*Descaling\nTwo years of warranty$/s)
})
