/** A day with the phone: offline, with the app closed in mid-sentence, while the same note changes at home. */

import { expect, type Locator } from '@playwright/test'
import { Resvg } from '@resvg/resvg-js'
import { canvasText, card, nodeValues } from '../../support/canvases.ts'
import { fileText } from '../../support/data-notes.ts'
import { svgPicture } from '../support/editor-page.ts'
import { runCommand } from '../support/open-note.ts'
import type { TestDevice } from '../support/test-device.ts'
import type { BrowserPhone } from './support/browser-phone.ts'
import { makeBuild } from './support/next-build.ts'
import { test } from './support/phone-fixture.ts'

const before = 'Weekend\n\nCall Anna about the keys.\n\nmilk\neggs\nmilk\n\nWe walk to the lake.'
const atHome = ' Call Anna about the car, too.'
const photo = new Resvg(svgPicture(120, 80)).render().asPng()

/** The link's name depends on the photo's hash. */
const withoutLink = (text: string): string => text.replace(/!\[.*lake.*/, 'PHOTO')
const after = [
  `Weekend\n\nCall Anna about the keys.${atHome}\n\nmilk\neggs\nmilk\n`,
  'We walk to the lake. We walk and walk.\nmilk\nPHOTO',
  'And then we walk to the the lake and ba',
].join('\n')

function expectPhoto(picture: Locator): Promise<void> {
  return expect(picture).toHaveJSProperty('naturalWidth', 120)
}

/** Ends with the app open again, and still offline. */
async function writeOffline(phone: BrowserPhone): Promise<void> {
  await phone.goOffline()
  await phone.page.reload()
  await phone.showList()
  await expect(phone.syncLine).toContainText('No unsent notes Last contact with Laptop')
  await phone.openNote('Weekend')
  await expect(phone.badge).toHaveText('Synced')

  // From the first key on, not a single frame may say more.
  await phone.type(' ')
  const labels = await phone.badge.evaluateHandle((badge) => {
    const seen = new Set([badge.textContent])
    const options = { subtree: true, childList: true, characterData: true }
    new MutationObserver(() => seen.add(badge.textContent)).observe(badge, options)
    return seen
  })
  await phone.type('We walk and walk.\nmilk\n')
  await phone.attach('lake.png', 'image/png', photo)
  await expectPhoto(phone.text.locator('img[src^="/files/"]'))
  await phone.text.press('ControlOrMeta+End')
  await phone.type('And then we walk to the')
  const seen = await labels.evaluate((all) => [...all])
  expect(seen.filter((label) => !label?.startsWith('Not saved yet'))).toEqual([
    'Only on this phone',
  ])

  // The worker may or may not have these keys when the page goes,
  await phone.type(' the lake')
  await phone.reopen()
  await phone.openNote('Weekend')
  await expect(phone.text).toContainText('to the the lake')
  await phone.text.press('ControlOrMeta+End')
  // and surely lacks these.
  await phone.freezeWorker()
  await phone.type(' and ba')
  await phone.reopen()
  await phone.showList()
  await expect(phone.syncLine).toContainText('1 note only on this phone')
  await phone.openNote('Weekend')
  await expect(phone.text).toContainText('the lake and ba')
  await expect(phone.badge).toHaveText('Only on this phone')
}

function writeAtHome(device: TestDevice, id: string): Promise<void> {
  const at = before.indexOf('\n\nmilk')
  return device.changeElsewhere(id, at, at, atHome)
}

async function expectAllOn(device: TestDevice, id: string): Promise<void> {
  await expect.poll(async () => withoutLink(await device.text(id))).toBe(after)
  const link = /lake[^\])]*\.png(?=\)|\]\])/.exec(await device.text(id))?.[0]
  await expect
    .poll(() => device.call('files/look', { note: id, links: [link] }))
    .toMatchObject([{ isHere: true, size: photo.length }])
}

async function expectAllOnPhone(phone: BrowserPhone): Promise<void> {
  await expect(phone.text).toContainText(`Call Anna about the keys.${atHome}milkeggsmilk`)
  await expect(phone.text).toContainText('We walk to the lake. We walk and walk.milk')
  await expect(phone.text.locator('.cm-line').last()).toHaveText(
    'And then we walk to the the lake and ba',
  )
  await expectPhoto(phone.text.locator('img[src^="/files/"]'))
}

test('what was written offline and at home stands once on every device', async ({
  host,
  phone,
}) => {
  const desktop = await host.addDevice('Desktop')
  const id = await host.add({ body: before })
  await phone.pair()
  await writeOffline(phone)
  await writeAtHome(desktop, id)
  await phone.goOnline()
  await expect(phone.badge).toHaveText('Synced')
  await expectAllOn(host, id)
  await expectAllOn(desktop, id)
  await expectAllOnPhone(phone)

  await desktop.changeElsewhere(id, 7, 7, ' plans')
  await expect(phone.text).toContainText('Weekend plans')
  await phone.showList()
  await expect(phone.syncLine).toHaveText('No unsent notes Connected to Laptop')
})

test('an update waits for the user, leaves the running page its build, and loses no edit', async ({
  host,
  phone,
}, info) => {
  const builds = async () => ({
    ...(await phone.page.evaluate<object>('globalThis.builds')),
    ...(await (await phone.worker()).evaluate<object>('globalThis.builds')),
  })
  const id = await host.add({ body: before })
  await host.add({ body: 'Circle\n\nIts area is $\\pi r^2$.\n\nThat is all.', age: 60 })
  await phone.pair()
  await writeOffline(phone)
  await writeAtHome(host, id)
  host.phoneAssets = makeBuild(info.outputPath('next'), '99.0.0')
  await host.restart()

  await phone.goOnline()
  await phone.showList()
  const reload = phone.page.locator('.phone-status').getByRole('button', { name: 'Reload' })
  await expect(reload).toBeVisible()
  await phone.goOffline()
  await phone.openNote('Circle')
  await expect(phone.text.locator('.katex')).toBeVisible()
  expect(await builds()).toEqual({})

  await phone.type(' That is all, that is all.')
  await phone.showList()
  await Promise.all([phone.page.waitForEvent('load'), reload.tap()])
  await phone.openNote('Circle')
  await expect(phone.text.locator('.katex')).toBeVisible()
  expect(await builds()).toEqual({ page: '99.0.0', formulas: '99.0.0', worker: '99.0.0' })
  await expect(phone.badge).toHaveText('Only on this phone')
  await expect.poll(() => phone.page.evaluate(() => caches.keys())).toHaveLength(1)

  await phone.goOnline()
  await expect(phone.badge).toHaveText('Synced')
  expect(await host.text(1)).toMatch(/\n\nThat is all\. That is all, that is all\.$/)
  await expectAllOn(host, id)
  await phone.openNote('Weekend')
  await expectAllOnPhone(phone)
})

test('after a restart without a network, notes are made, found, linked, checked off and trashed', async ({
  host,
  phone,
}) => {
  const fence = '```'
  const weekend = await host.add({
    body: 'Weekend\n\nCall [[Anna]] #home\n\n- [ ] buy milk\n- [ ] rake 🔁 every day',
  })
  const anna = await host.add({ body: 'Anna\n\nLives by the lake.' })
  await host.add({
    body: `Table\n\n${fence}base\nviews:\n  - type: table\n    name: All\n${fence}\n\nend`,
  })
  await phone.pair()
  await phone.goOffline()
  await phone.restart()
  const { page } = phone
  const goTo = async (name: string | RegExp): Promise<void> => {
    await phone.showList()
    await page.getByRole('button', { name: 'Show the sidebar' }).tap()
    await page.getByRole('navigation', { name: 'Notes' }).getByRole('button', { name }).tap()
  }

  await page.getByRole('button', { name: 'New note' }).tap()
  await phone.type('Boat\nAsk Anna about the lake #home and the boat')
  await phone.showList()
  await page.getByRole('searchbox').fill('lake')
  await expect(page.locator('.note-row')).toHaveCount(2)
  await page.getByRole('searchbox').clear()
  await goTo('home 2')
  await expect(page.locator('.note-row')).toContainText(['Boat', 'Weekend'])
  await goTo(/^All notes/)

  await phone.openNote('Table')
  await expect(page.getByRole('grid')).toContainText('Boat')
  await goTo('Tasks')
  await page.getByRole('checkbox', { name: 'buy milk' }).tap()
  await goTo('Today')
  await phone.text.press('ControlOrMeta+End')
  await phone.type('Rain, rain, rain')
  await goTo(/^All notes/)
  await phone.openNote('Weekend')
  const rake = phone.text.getByRole('checkbox', { name: 'rake' })
  await rake.tap()
  await expect(rake).toHaveCount(2)
  await phone.text.getByText('Anna').tap()
  await expect(phone.text).toContainText('Lives by the lake.')
  await page.getByRole('button', { name: 'More actions' }).tap()
  await page.getByRole('menuitem', { name: /Move to Trash/ }).tap()
  await goTo(/^Trash/)
  await expect(page.locator('.note-row')).toContainText(['Only on this phone'])
  await expect(phone.syncLine).toContainText('4 notes only on this phone')

  await phone.goOnline()
  await expect(phone.syncLine).toHaveText('No unsent notes Connected to Laptop')
  await expect.poll(() => host.text(weekend)).toContain('- [x] buy milk')
  await expect.poll(() => host.text(weekend)).toContain('- [x] rake 🔁 every day ✅')
  await expect.poll(async () => (await host.note(anna))?.trashed).toBe(true)
  await expect.poll(() => host.text(3)).toBe('Boat\nAsk Anna about the lake #home and the boat')
  await expect.poll(() => host.text(4)).toContain('Rain, rain, rain')
})

test('a canvas is edited and made offline, and keeps its plain name', async ({ host, phone }) => {
  await host.attach('Ideas.canvas', canvasText([card('Tent')]))
  await phone.pair()
  await expect(phone.row('Ideas')).toBeVisible()
  await phone.goOffline()
  await phone.row('Ideas').click()
  const { page } = phone
  await page.locator('.react-flow__node').tap()
  await page.locator('.react-flow__node.selected').tap()
  await expect(page.getByLabel('Card text')).toBeFocused()
  await phone.type(' pegs')
  await runCommand(page, 'New canvas')
  await page.getByRole('textbox', { name: 'Name' }).fill('Train ideas')
  await page.keyboard.press('Enter')
  await expect(page.getByLabel('Title', { exact: true })).toHaveValue('Train ideas')
  await page.getByRole('button', { name: 'Add a card' }).tap()
  await expect(page.getByLabel('Card text')).toBeFocused()
  await phone.type('Bern')
  await phone.goOnline()
  const cardsOf = async (path: string) => nodeValues((await fileText(host.api, path)) ?? '', 'text')
  await expect.poll(() => cardsOf('Ideas.canvas')).toEqual(['Tent pegs'])
  await expect.poll(() => cardsOf('Train ideas.canvas')).toEqual(['Bern'])
})

test('a picture that is dropped on the text is attached, and refused elsewhere', async ({
  host,
  phone,
}) => {
  await host.add({ body: 'Weekend\n\nWe walk.' })
  await phone.pair()
  await phone.openNote('Weekend')
  const dropOn = (target: Locator) =>
    target.evaluate(
      (element, bytes) => {
        const dataTransfer = new DataTransfer()
        dataTransfer.items.add(new File([new Uint8Array(bytes)], 'lake.png', { type: 'image/png' }))
        const { right: clientX, bottom: clientY } = element.getBoundingClientRect()
        const init = { dataTransfer, clientX, clientY, bubbles: true, cancelable: true }
        element.dispatchEvent(new DragEvent('drop', init))
      },
      [...photo],
    )
  await dropOn(phone.badge)
  await expect(phone.page.locator('.notice')).toContainText('drop it on the text of a note')
  await dropOn(phone.text.locator('.cm-line').last())
  await expectPhoto(phone.text.locator('img[src^="/files/"]'))
  const saved = async () => withoutLink(await host.text()).trimEnd()
  await expect.poll(saved).toBe('Weekend\n\nWe walk.\nPHOTO')
})
