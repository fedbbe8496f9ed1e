/** The phone app at 360 px, in a Chromium without the features that Safari 18.4 lacks. */
import { expect, type Locator, type Page } from '@playwright/test'
import { pluginFile, shape } from '../../shared/drawings/scenes.ts'
import { manualPdf } from '../support/handmade-pdfs.ts'
import {
  addHeicDecoder,
  buildLikeSafari,
  composeLikeSafari,
  heicOf,
} from '../support/like-safari.ts'
import { test as base } from './support/phone-fixture.ts'

const test = base.extend({
  host: async ({ host }, use, info) => {
    host.phoneAssets = buildLikeSafari(info.outputPath('build'))
    await host.restart()
    await use(host)
  },
})

test.beforeEach(({ phone }) => phone.page.setViewportSize({ width: 360, height: 740 }))

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const boxOf = (target: Locator) => target.evaluate((each) => each.getBoundingClientRect())

const sand = [220, 190, 150]

async function sandPhoto(page: Page): Promise<Buffer> {
  const url = await page.evaluate((color) => {
    const context = document.createElement('canvas').getContext('2d') as CanvasRenderingContext2D
    context.fillStyle = `rgb(${color})`
    context.fillRect(0, 0, 300, 150)
    return context.canvas.toDataURL()
  }, sand)
  return Buffer.from(url.slice(url.indexOf(',')), 'base64')
}

/** Looks at the screen, in the middle of the target. The dark theme dims a photo a little; a negative is off by over 100. */
async function expectSand(target: Locator): Promise<void> {
  const distance = async (): Promise<number> => {
    const { x, y, width, height } = await boxOf(target)
    const clip = { x: x + width / 2, y: y + height / 2, width: 2, height: 2 }
    const png = await target.page().screenshot({ clip })
    const color = await target.page().evaluate(async (base64) => {
      const picture = Object.assign(new Image(), { src: `data:image/png;base64,${base64}` })
      await picture.decode()
      const context = document.createElement('canvas').getContext('2d') as CanvasRenderingContext2D
      context.drawImage(picture, 0, 0)
      return [...context.getImageData(0, 0, 1, 1).data]
    }, png.toString('base64'))
    return Math.max(...sand.map((channel, at) => Math.abs(channel - (color[at] ?? 0))))
  }
  await expect.poll(distance).toBeLessThan(20)
}

async function expectWholeText(field: Locator): Promise<void> {
  await expect.poll(() => field.evaluate((each) => each.scrollHeight - each.clientHeight)).toBe(0)
}

test('writing offline, syncing, searching, tables, properties and views work', async ({
  host,
  phone,
}) => {
  const { page } = phone
  const remark = 'Ask at the harbor whether the early ferry takes bicycles on Sundays'
  const id = await host.add({
    body: `---\nremark: ${remark}\n---\nSkerry\n\n| Day | Boat |\n| --- | --- |\n| Friday | Tern |\n\nSkerry is wet. Bring `,
  })
  await host.add({
    title: 'Trips',
    body: 'All of them\n\n```base\nviews:\n  - type: table\n    name: Remarks\n    order: [remark]\n```\n',
  })
  await phone.pair()
  await phone.row('Trips').waitFor()

  await test.step('the features are gone', async () => {
    const features = '[ReadableStream.prototype[Symbol.asyncIterator], Error.isError].some(Boolean)'
    expect(await (await phone.worker()).evaluate(features)).toBe(false)
    expect(await page.evaluate(features)).toBe(false)
    expect(await page.evaluate('typeof document.caretPositionFromPoint')).toBe('undefined')
  })

  await test.step('Bold is in sight, and an offline edit outlasts a reload and syncs', async () => {
    await phone.goOffline()
    await phone.openNote('Skerry')
    await expect(button(page, 'Bold')).toBeInViewport({ ratio: 1 })
    await button(page, 'Bold').tap()
    await page.keyboard.insertText('boots')
    await expect(phone.badge).toContainText('Only on this phone')
    await page.reload()
    await phone.goOnline()
    await expect.poll(() => host.text(id)).toContain('Bring **boots**')
    await phone.openNote('Skerry')
    await expect(phone.badge).toContainText('Synced')
  })

  await test.step('the key that ends a composition does nothing else', async () => {
    await composeLikeSafari(page, '水')
    await phone.type('!')
    await expect.poll(() => host.text(id)).toContain('水!')
    const field = page.getByRole('textbox', { name: 'remark', exact: true })
    await field.fill('')
    await composeLikeSafari(page, '早')
    await composeLikeSafari(page, '船', 'Escape')
    await expect(field).toBeFocused()
    await page.keyboard.press('Enter')
    await expect.poll(() => host.text(id)).toContain('remark: 早船\n')
  })

  await test.step('a property grows and shrinks with its text', async () => {
    const field = page.getByRole('textbox', { name: 'remark', exact: true })
    await expect(field).toHaveCSS('field-sizing', 'fixed')
    await expect(field).toHaveCSS('height', '44px')
    await field.fill(remark)
    await expectWholeText(field)
    await page.keyboard.press('Enter')
  })

  await test.step('a tap or a trackpad’s click places the cursor in a table’s cell', async () => {
    const cell = page.locator('.grid-cell', { hasText: 'Tern' })
    const { width, height } = await boxOf(cell)
    const position = { x: width - 6, y: height / 2 }
    await cell.tap({ position })
    await phone.type('s')
    await expect.poll(() => host.text(id)).toContain('Terns')
    await page
      .locator('.grid-cell', { hasText: 'Friday' })
      .click({ position: { x: 6, y: height / 2 } })
    await phone.type('Good ')
    await expect.poll(() => host.text(id)).toContain('Good Friday')
  })

  await test.step('the badge’s card opens below it', async () => {
    await phone.badge.tap()
    const card = page.locator('.saved-card')
    await expect(card).toBeInViewport({ ratio: 1 })
    expect((await boxOf(card)).top).toBeCloseTo((await boxOf(phone.badge)).bottom + 6)
    await phone.badge.tap()
  })

  await test.step('a view’s icons wait behind a button, and its cell editor shows the whole text', async () => {
    await phone.showList()
    await phone.row('Trips').tap()
    const cell = page.getByRole('gridcell', { name: remark })
    await expect(cell).toBeVisible()
    await expect(button(page, 'Sort')).toBeHidden()
    await button(page, 'View tools').tap()
    await expect(button(page, 'Sort')).toBeInViewport()
    await cell.dblclick()
    await expectWholeText(page.locator('.cell-editor textarea'))
    await page.keyboard.press('Escape')
  })

  await test.step('the regular expression’s button shows only while it is on', async () => {
    await phone.showList()
    const regex = button(page, 'Use a regular expression')
    await expect(regex).toBeHidden()
    await page.getByLabel('Search all notes').fill('/bo{2}ts/')
    await button(page, 'Search as a regular expression').tap()
    await expect(page.locator('.note-row')).toHaveText([/Skerry/])
    await regex.tap()
    await expect(regex).toBeHidden()
  })
})

test('PDFs are searched, and photos are converted and keep their colors', async ({
  host,
  phone,
}) => {
  const { page } = phone
  const photo = await sandPhoto(page)
  await host.attach('kettle.pdf', manualPdf())
  await host.attach('sand.png', photo)
  await host.add({ body: 'Kitchen\n\n[The manual](kettle.pdf)\n' })
  const id = await host.add({ body: 'Holiday\n\n' })
  const image = shape('photo', { type: 'image', fileId: 'abc123', width: 300, height: 300 })
  await host.add({ title: 'Beach', body: pluginFile([image], { files: ['abc123: [[sand.png]]'] }) })
  await host.add({ body: 'Album\n\nOf this summer\n\n![[Beach]]\n' })
  await phone.pair()

  await test.step('Find reads the text of a PDF', async () => {
    await phone.row('Kitchen').tap()
    await button(page, 'Open kettle.pdf').tap()
    await expect(page.locator('.textLayer').first()).toContainText('The kettle')
    await expect(button(page, 'Find')).toBeInViewport({ ratio: 1 })
    await button(page, 'Find').tap()
    await page.getByLabel('Find in this PDF').fill('warranty')
    await expect(page.locator('.find-count')).toHaveText('1 of 2')
    const parser = page.workers().find((each) => each.url().endsWith('pdf-worker.js'))
    const read = 'isLikeSafari && Array.fromAsync(new Blob(["a"]).stream(), (chunk) => chunk[0])'
    expect(await parser?.evaluate(read)).toEqual([97])
    await page.goBack()
  })

  await test.step('a HEIC photo is kept and explained, or becomes a JPEG', async () => {
    await phone.openNote('Holiday')
    await phone.attach('IMG_1.HEIC', 'image/heic', heicOf(photo))
    await expect(phone.text.locator('.file-card')).toContainText('This HEIC photo is kept')
    await addHeicDecoder(page)
    await phone.attach('IMG_2.HEIC', '', heicOf(photo))
    await expectSand(page.getByRole('img', { name: /IMG_2.*\.jpg/ }))
    await expect.poll(() => host.text(id)).toMatch(/\.HEIC.*\.jpg/s)
    const links = (await host.text(id)).match(/(?<=\().+(?=\))/g)
    await expect
      .poll(() => host.call('files/look', { note: id, links }))
      .toMatchObject([
        { isHere: true, type: 'image/heic', size: heicOf(photo).length },
        { isHere: true, type: 'image/jpeg' },
      ])
  })

  await test.step('a photo in a dark drawing is no negative, embedded or open', async () => {
    await page.emulateMedia({ colorScheme: 'dark' })
    await phone.showList()
    await phone.row('Album').tap()
    const picture = page.locator('.drawing img').filter({ visible: true })
    await expectSand(picture)
    // Chromium cannot be made to ignore a CSS filter inside an SVG.
    const svg = await (await fetch((await picture.getAttribute('src')) ?? '')).text()
    expect(svg.match(/ filter="\w+/g)).toEqual([' filter="url'])
    await picture.tap()
    await expectSand(page.locator('.excalidraw canvas.static'))
  })
})
