import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Locator, type Page } from '@playwright/test'
import { fail } from '../../src-shared/basics/outcome.ts'
import { userError } from '../../src-shared/i18n/fields.ts'
import { message } from '../../src-shared/i18n/message.ts'
import { command } from './state-actions.ts'
import { expectAccessibleInBothThemes } from './support/axe.ts'
import { windowUnderTest } from './support/build.ts'
import { test } from './support/device-fixture.ts'
import { groups } from './support/group-statuses.ts'
import { isMac } from './support/keys.ts'
import type { TestDevice } from './support/test-device.ts'

const manual = (page: Page) => page.getByRole('dialog', { name: 'Manual', exact: true })
const article = (page: Page) => manual(page).getByRole('article')
const heading = (page: Page, name: string) =>
  article(page).getByRole('heading', { name, exact: true })
const contents = (page: Page) => manual(page).getByRole('navigation')
const text = (page: Page) => page.locator('.cm-content')
const backKeys = isMac ? 'Meta+[' : 'Alt+ArrowLeft'

async function start(page: Page, device: TestDevice): Promise<void> {
  await device.add({ body: 'Milk' })
  await page.goto(device.open)
  await text(page).click()
}

async function expectSection(page: Page, name: string): Promise<void> {
  await expect(heading(page, name)).toBeFocused()
  const top = async (of: Locator) => (await of.boundingBox())?.y ?? Number.NaN
  const distance = (await top(heading(page, name))) - (await top(article(page)))
  expect(distance).toBeGreaterThanOrEqual(0)
  expect(distance).toBeLessThan(40)
}

test('F1 loads the manual, typing searches it, and Esc returns to the note', async ({
  page,
  device,
}) => {
  const requested: string[] = []
  page.on('request', (request) => requested.push(new URL(request.url()).pathname))
  await start(page, device)
  // Settings load when the window is idle.
  await expect.poll(() => requested.join()).toContain('settings-dialog')
  expect(requested.filter((path) => /manual\/|manual-dialog/.test(path))).toEqual([])

  await page.keyboard.press('F1')
  await page.keyboard.type('how do I add a device?')
  await expect(page.getByRole('combobox')).toHaveValue('how do I add a device?')
  await expectAccessibleInBothThemes(page, 'dialog.top')
  await page.keyboard.press('Enter')
  await expectSection(page, 'Add a device')
  await expect(contents(page).getByRole('button', { name: 'Devices' })).toBeInViewport()
  await expectAccessibleInBothThemes(page, 'dialog')

  await page.keyboard.press('ControlOrMeta+f')
  await expect(page.getByRole('combobox')).toHaveValue('how do I add a device?')
  await page.keyboard.type('milk churn')
  await expect(page.getByText('No results for “milk churn”.')).toBeVisible()
  await page.keyboard.press('Escape')
  await expectSection(page, 'Add a device')
  await page.keyboard.press('Escape')
  await expect(text(page)).toBeFocused()
  await expect(text(page)).toHaveText('Milk')
  await expect(page.getByRole('option')).toHaveCount(1)
})

test('a word far down in a long section is marked and in view', async ({ page, device }) => {
  await start(page, device)
  await page.setViewportSize({ width: 420, height: 500 })
  await page.keyboard.press('F1')
  await page.keyboard.type('Electron.lnk')
  await page.keyboard.press('Enter')
  await expect(article(page).locator('mark')).toHaveText('Electron.lnk')
  await expect(article(page).locator('mark')).toBeInViewport()
})

test('links lead to their sections, and Back and a second F1 return to the place that was left', async ({
  page,
  device,
}) => {
  await start(page, device)
  await page.keyboard.press('F1')
  await contents(page).getByRole('button', { name: 'Devices' }).click()
  const link = article(page).getByRole('link', { name: 'restore a backup' })
  await link.focus()
  await page.evaluate(() => new Promise(requestAnimationFrame))
  const top = () => article(page).evaluate(({ scrollTop }) => scrollTop)
  const left = await top()
  expect(left).toBeGreaterThan(0)
  await page.keyboard.press('Enter')
  await expectSection(page, 'Restore everything')
  await page.keyboard.press(backKeys)
  await expect(link).toBeInViewport()
  expect(await top()).toBe(left)
  await page.keyboard.press('Escape')
  await expect(manual(page)).toBeHidden()
  await page.keyboard.press('F1')
  await expect(link).toBeInViewport()
  expect(await top()).toBe(left)
})

test('every page shows its pictures and working links, and fits a narrow window', async ({
  page,
  device,
  consoleErrors,
}) => {
  test.slow()
  await start(page, device)
  await page.setViewportSize({ width: 420, height: 700 })
  await page.keyboard.press('F1')
  const rows = manual(page).locator('nav button')
  await expect(rows.last()).toHaveText('The local API')
  let pictures = 0
  for (const row of await rows.all()) {
    await manual(page).getByRole('button', { name: 'Contents' }).click()
    await row.click()
    await expect(article(page).locator('h1')).toBeFocused()
    const found = await article(page).evaluate(async (box) => {
      const images = [...box.querySelectorAll('img')]
      await Promise.all(images.map((image) => image.decode()))
      const faults = box.querySelectorAll('a:not([role=link]), p br, .md-error-source')
      return {
        pictures: images.length,
        faults: [...faults].map(({ outerHTML }) => outerHTML),
        overflow: box.scrollWidth - box.clientWidth,
      }
    })
    expect(found, (await row.textContent()) ?? '').toMatchObject({ faults: [], overflow: 0 })
    pictures += found.pictures
  }
  expect(pictures).toBeGreaterThan(10)
  await expect(article(page)).toContainText('README.md in the source code)')
  expect(consoleErrors).toEqual([])
})

test('each page of Settings links to its section, and stays open below the manual', async ({
  page,
  device,
}) => {
  await start(page, device)
  await page.keyboard.press('ControlOrMeta+,')
  const sections = {
    Appearance: 'Settings',
    Editor: 'Editor',
    Language: 'Language',
    'Keyboard shortcuts': 'Change a shortcut',
    Backups: 'Backups',
    Mirror: 'Mirror',
    Encryption: 'Encryption and the lock',
    Assistants: 'Assistants',
    Attachments: 'Large files on a small disk',
    'Text in images': 'Text in pictures',
    'Deleted data': 'Deleting for good',
  }
  const tabs = page.getByRole('dialog', { name: 'Settings' }).getByRole('tab')
  await expect(tabs).toHaveText(Object.keys(sections))
  for (const [name, section] of Object.entries(sections)) {
    await tabs.filter({ hasText: name }).click()
    await page.keyboard.press('F1')
    await expectSection(page, section)
    await expect(contents(page).locator('[aria-current]')).toBeInViewport()
    await page.keyboard.press('Escape')
    const link = page.getByRole('button', { name: 'Read about this page in the manual' })
    await link.click()
    await expectSection(page, section)
    await page.keyboard.press('Escape')
    await expect(link).toBeFocused()
  }
})

test('a message links to its remedy, in the sidebar and on the Devices screen', async ({
  page,
  device,
}) => {
  await start(page, device)
  const more = { name: 'Learn more' }
  await device.proxy.setStatus(groups.allHere)
  await expect(page.locator('.group-sentence')).toContainText('all 3 devices')
  await expect(page.getByRole('button', more)).toHaveCount(0)
  await device.proxy.setStatus(groups.removed)
  await page.getByRole('button', { name: 'Device list' }).click()
  await page.getByRole('region', { name: 'Your devices' }).getByRole('button', more).click()
  await expectSection(page, 'A device that comes back')
  await page.keyboard.press('Escape')
  await device.proxy.setStatus({ ...groups.noMajority, trouble: 'Editing is paused.' })
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.getByText('Advanced', { exact: true }).click()
  await page.locator('.advanced').getByRole('button', more).click()
  await expectSection(page, 'When too many devices are lost')
})

test('a notice, a failed import and a line of Activity link to their remedies', async ({
  page,
  device,
}) => {
  const more = { name: 'Learn more' }
  const full = message('write.disk-full', 'The disk is full; free up some space and try again.')
  device.proxy.responses['notes/edit-all'] = () => fail(userError('stopped', full))
  const at = new Date().toISOString()
  const event = {
    id: 1,
    kind: 'link-changed',
    since: at,
    at,
    device: null,
    reason: null,
    count: 1,
    notes: [],
    link: 'Plan',
  } as const
  device.proxy.responses['activity/list'] = () => ({ events: [event], total: 1 })
  await start(page, device)
  await page.keyboard.press('ControlOrMeta+d')
  await page.locator('.notice').getByRole('button', more).click()
  await expectSection(page, 'When a disk is too small')
  await page.keyboard.press('Escape')

  const file = { name: 'Trips.enex', mimeType: 'application/octet-stream', buffer: Buffer.alloc(0) }
  await page.getByLabel('Files to import').setInputFiles(file)
  await page.getByRole('dialog').getByRole('button', more).click()
  await expect(heading(page, 'Apps')).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('dialog').getByRole('button', more)).toBeFocused()
  await page.keyboard.press('Escape')

  await command(page, 'Show activity')
  await page.getByRole('region', { name: 'Activity' }).getByRole('button', more).click()
  await expect(heading(page, 'When names clash')).toBeFocused()
})

test('a manual that cannot load says so, and leaves the keys to the note', async ({
  page,
  device,
}) => {
  // First, because a page that is open already may slip one more request past a new route.
  await page.route('**/manual/*.js', (route) => route.abort())
  await start(page, device)
  await page.keyboard.press('F1')
  await expect(page.getByText('Couldn’t load the manual.')).toBeVisible()
  await page.keyboard.type('y')
  await expect(text(page)).toHaveText('Milky')
  await page.unroute('**/manual/*.js')
  await page.keyboard.press('F1')
  await expectSection(page, 'Getting started')
})

test('a phone’s cache lists nothing of the manual', () => {
  const read = (path: string) => readFileSync(join(windowUnderTest, path), 'latin1')
  const [, listing = ''] = /^const quireBuild = (.*);$/m.exec(read('service-worker.js')) ?? []
  const cached = Object.keys(JSON.parse(listing).files)
  const hasPages = (path: string) => read(path).includes('# Troubleshooting')
  const own = readdirSync(join(windowUnderTest, 'manual'))
  expect(own.filter((name) => hasPages(`manual/${name}`))).toHaveLength(1)
  expect(
    cached.filter((path) => /manual\/|manual-dialog|\/(?:window|devices)-.*\.png/.test(path)),
  ).toEqual([])
  expect(cached.filter(hasPages)).toEqual([])
})

test('the palette selects the best match, and after a reload begins with what was chosen', async ({
  page,
  device,
}) => {
  await start(page, device)
  const options = page.getByRole('dialog').getByRole('option')
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('link')
  await expect(options.first().locator('.picker-label')).toHaveText('Link')
  await page.getByRole('combobox').fill('help')
  await page.keyboard.press('Enter')
  await expectSection(page, 'Getting started')
  await page.reload()
  await text(page).click()
  await page.keyboard.press('ControlOrMeta+k')
  await expect(options.first()).toContainText('Manual')
  const disabled = await options.evaluateAll((all) => all.map(({ ariaDisabled }) => ariaDisabled))
  expect(disabled.at(-1)).toBe('true')
  expect(disabled).toEqual(disabled.toSorted())
})
