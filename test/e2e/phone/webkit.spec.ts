/** The day of `offline.spec.ts` and the slips of `history.spec.ts`, in Safari's engine. */

import { expect } from '@playwright/test'
import { Resvg } from '@resvg/resvg-js'
import { confirmPhone, invitePhone, rootPemOf } from '../../support/phones.ts'
import { svgPicture } from '../support/editor-page.ts'
import type { TestDevice } from '../support/test-device.ts'
import { test as base } from './support/phone-fixture.ts'
import { namedAddress, type Route } from './support/phone-network.ts'
import { requireSnapshot, weekend } from './support/slips.ts'
import { keys, WebKit, webkitSkipReason } from './support/webkit.ts'

const test = base.extend<{ readonly webkit: { browser: WebKit; route: Route; appUrl: string } }>({
  webkit: async ({ network, host }, use, info) => {
    if (typeof network === 'string') return info.skip(true, network)
    const reason = webkitSkipReason()
    if (reason !== null) return info.skip(true, reason)
    const { appUrl, port } = await invitePhone(host.api)
    const route = await network.open(namedAddress, port)
    const browser = new WebKit()
    try {
      await browser.start(network, new URL(appUrl).hostname, await rootPemOf({ port }))
      await use({ browser, route, appUrl })
      if (info.status !== 'passed') await browser.screenshot(info.outputPath('screen.png'))
    } finally {
      await browser.close()
      await route.close()
    }
  },
})

const before = 'Weekend\n\nCall Anna about the keys.\n\nmilk\neggs\nmilk\n\nWe walk to the lake.'
const atHome = ' Call Anna about the car, too.'
const photo = new Resvg(svgPicture(120, 80)).render().asPng()
const text = '.cm-content'
const badge = '.saved-button'
const syncLine = '.phone-sync'
const back = '[aria-label="Back to notes"]'

function expectPhoto(browser: WebKit): Promise<void> {
  const width = () => document.querySelector('.cm-content img[src^="/files/"]')?.naturalWidth
  return expect.poll(() => browser.evaluate(width)).toBe(120)
}

async function pair(browser: WebKit, host: TestDevice, appUrl: string): Promise<void> {
  await browser.goto(appUrl)
  await browser.click('button', 'Continue in the browser')
  await browser.type('input[inputmode="numeric"]', (await invitePhone(host.api)).code)
  await browser.click('button', 'Pair')
  await confirmPhone(host.api)
  await browser.find(syncLine, 'Connected to Laptop')
}

const overview = 'All of them\n\n```base\nviews:\n  - type: table\n    name: Names\n```\n'

test('in WebKit, what was written offline and at home stands once on the phone and its host', async ({
  host,
  webkit: { browser, route, appUrl },
}) => {
  const id = await host.add({ body: before })
  await host.add({ title: 'Overview', body: overview })
  await pair(browser, host, appUrl)

  route.line.cut()
  await browser.goto(appUrl)
  await browser.find(syncLine, 'Last contact with Laptop')
  // The worker loads the code of views only now, from the cache.
  await browser.click('.note-row', 'Overview')
  await browser.find(text, 'Weekend')
  await browser.click(back)
  await browser.click('.note-row', 'Weekend')
  await browser.find(badge, 'Synced')
  await browser.click('.cm-line', 'We walk')
  await browser.type(text, `${keys.end} We walk and walk.${keys.enter}milk${keys.enter}`)
  await browser.pick('[aria-label="Files to attach"]', 'lake.png', photo)
  await expectPhoto(browser)
  await browser.type(text, 'And then we walk to the the lake and ba')

  // The worker may or may not have the last keys when the page goes.
  await browser.goto(appUrl)
  await browser.click('.note-row', 'Weekend')
  await browser.find(text, 'the the lake and ba')
  await browser.find(badge, 'Only on this phone')
  await expectPhoto(browser)
  const at = before.indexOf('\n\nmilk')
  await host.changeElsewhere(id, at, at, atHome)

  route.line.heal()
  await browser.evaluate(() => dispatchEvent(new Event('online')))
  await browser.find(badge, 'Synced')
  const merged = await host.text(id)
  expect(merged.replace(/!\[.*lake.*/, 'PHOTO')).toBe(
    [
      `Weekend\n\nCall Anna about the keys.${atHome}\n\nmilk\neggs\nmilk\n`,
      'We walk to the lake. We walk and walk.\nmilk\nPHOTO',
      'And then we walk to the the lake and ba',
    ].join('\n'),
  )
  const link = /lake[^\])]*\.png(?=\)|\]\])/.exec(merged)?.[0]
  await expect
    .poll(() => host.call('files/look', { note: id, links: [link] }))
    .toMatchObject([{ isHere: true, size: photo.length }])
  await browser.find(text, `keys.${atHome}milkeggsmilkWe walk to the lake. We walk and walk.milk`)
  await browser.click(back)
  await browser.find(syncLine, 'No unsent notes')
})

test('in WebKit, a slip is taken back offline and online', async ({
  host,
  webkit: { browser, route, appUrl },
}) => {
  const id = await host.add({ body: weekend })
  await requireSnapshot(host)
  await pair(browser, host, appUrl)
  const typeOverAll = async (): Promise<void> => {
    await browser.click('.cm-line', 'We walk')
    await browser.type(text, keys.selectAll)
    await browser.type(text, 'x')
  }
  const compareWithPrevious = async (): Promise<void> => {
    await browser.click('[aria-label="More actions"]')
    await browser.click('[role="menuitem"]', 'Version history…')
    await browser.click('.version:nth-child(2)')
    await browser.find('.version-text', 'We walk to the lake')
    await browser.click('.history-tools button', 'Compare with current')
    await browser.find('.cm-deletedChunk', 'Weekend')
  }

  route.line.cut()
  await browser.goto(appUrl)
  await browser.click('.note-row', 'Weekend')
  await typeOverAll()
  await browser.find(badge, 'Only on this phone')
  await compareWithPrevious()
  await browser.find('dialog', 'There may be more on Laptop.')
  await browser.click('button', 'Restore this version')
  await browser.find('.cm-content[contenteditable="true"]', 'We walk to the lake')

  route.line.heal()
  await browser.evaluate(() => dispatchEvent(new Event('online')))
  await browser.find(badge, 'Synced')
  expect(await host.text(id)).toBe(weekend)
  await typeOverAll()
  await expect.poll(() => host.text(id)).toBe('x')
  await compareWithPrevious()
  await browser.click('button', 'Restore this version')
  await expect.poll(() => host.text(id)).toBe(weekend)
})
