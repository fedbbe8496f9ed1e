import { expect, type Page } from '@playwright/test'
import { expectAccessibleInBothThemes } from './support/axe.ts'
import { test } from './support/page-errors.ts'
import { type Device, Devices } from './support/real-members.ts'

/** Backlinks, the graph, today's note, templates and tasks, on a real device. */

test.describe.configure({ mode: 'default' })
test.use({ viewport: { width: 1440, height: 800 }, reducedMotion: 'reduce' })

const devices = new Devices()
let device: Device
const errors: string[] = []

async function api(method: string, path: string, body?: object) {
  const { origin, hash } = new URL(device.open)
  const headers = {
    authorization: `Bearer ${hash.replace('#token=', '')}`,
    'content-type': 'application/json',
  }
  return (
    await fetch(`${origin}/v1${path}`, { method, headers, body: JSON.stringify(body) })
  ).json()
}

const create = async (note: object): Promise<string> => (await api('POST', '/notes', note)).id
const bodyOf = async (id: string): Promise<string> => (await api('GET', `/notes/${id}`)).body
const text = (page: Page) => page.locator('.workspace-pane.is-active .cm-content')
const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true })
const openId = (page: Page) => new URL(page.url()).hash.replace('#note=', '')

async function pick(page: Page, keys: string | null, typed: string): Promise<void> {
  if (keys !== null) await page.keyboard.press(keys)
  await page.getByRole('combobox').fill(typed)
  await page.keyboard.press('Enter')
}

let walk: string

test.beforeAll(async () => {
  device = await devices.start('Laptop')
  await create({
    title: 'Quince',
    body: '---\naliases: [Cydonia]\n---\nSee [[Jam]]. #fruit/tree\n',
  })
  await create({ title: 'Jam', body: 'Sugar first. Boil the [[Quince]] slowly. Then wait.\n' })
  walk = await create({ title: 'Walk', body: 'We passed a quince by the wall.\n' })
})

test.beforeEach(async ({ page }) => {
  errors.length = 0
  page.on('pageerror', (error) => errors.push(String(error)))
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()))
  await page.goto(device.open)
  await expect(text(page)).toBeVisible()
})

test.afterEach(() => expect(errors).toEqual([]))
test.afterAll(() => devices.end())

test('an alias opens its note, whose backlinks show their sentences, and a mention is linked by one click', async ({
  page,
}) => {
  await page
    .getByRole('navigation')
    .getByRole('button', { name: /^fruit/ })
    .press('ArrowRight')
  await expect(
    page.getByRole('navigation').getByRole('button', { name: /^(fruit|tree)/ }),
  ).toHaveCount(2)
  await page.keyboard.press('ControlOrMeta+p')
  await page.keyboard.type('cydon')
  await expect(page.locator('.picker-label').first()).toHaveText('Cydonia → Quince')
  await page.keyboard.press('Enter')
  await button(page, '1 backlink').click()
  await expect(page.locator('.backlink-sentence')).toHaveText(['Boil the Quince slowly.'])
  await button(page, 'Unlinked mentions').click()
  await expect(button(page, 'We passed a quince by the wall.')).toBeVisible()
  await expectAccessibleInBothThemes(page)
  await button(page, 'Link the mention in Walk').click()
  await expect(button(page, '2 backlinks')).toBeVisible()
  await expect
    .poll(() => bodyOf(walk))
    .toMatch(/^We passed a \[\[(Quince\|)?quince\]\] by the wall/)

  await page.keyboard.press('ControlOrMeta+Shift+B')
  await expect(text(page)).toBeFocused()
  await page.keyboard.press('ControlOrMeta+Shift+B')
  await expect(page.locator('.backlink-sentence')).toHaveCount(2)
  for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key)
  await expect(text(page)).toContainText('Sugar first.')
  await page.keyboard.type('ripe ')
  await expect.poll(() => bodyOf(openId(page))).toContain('Boil the ripe [[Quince]]')
})

test('two notes with one name say which one the links open, until one is renamed', async ({
  page,
}) => {
  const first = await create({ title: 'Trip', body: 'Rome in May.' })
  const second = await create({ title: 'Trip', body: 'Oslo in June.' })
  await create({ title: 'Packing', body: 'Wool socks for the [[Trip]].' })
  await page.getByRole('option', { name: /Oslo in June/ }).click()
  await button(page, 'Check links').click()
  const panel = page.locator('.backlinks')
  await expect(panel).toContainText('Another note has the same name')
  await expect(panel).toContainText('To link to this one, write [[Trip (2)]].')
  await expect(page.locator('.backlink-sentence')).toHaveText(['Wool socks for the Trip.'])
  await expectAccessibleInBothThemes(page)

  await button(page, 'Open the other note').click()
  await expect.poll(() => openId(page)).toBe(first)
  await expect(panel).toContainText('Links with that name open this note')
  await text(page).press('ControlOrMeta+End')
  await page.keyboard.type(' [[Trip')
  await expect(
    page.locator('.cm-completionLabel').filter({ hasText: /^Trip \(2\)$/ }),
  ).toBeVisible()
  await page.keyboard.press('Escape')
  await api('PATCH', `/notes/${second}`, { title: 'Trip north' })
  await expect(button(page, '1 backlink')).toBeVisible()
  await expect(panel).not.toContainText('Another note')
})

test('the graph opens a clicked note, follows new links, and is also a list', async ({ page }) => {
  const alone = await create({ title: 'Island', body: 'No links.' })
  await page.getByRole('option', { name: 'Island' }).click()
  await button(page, 'Graph of this note').click()
  const canvas = page.locator('canvas')
  await expect(page.getByText('1 note, 0 links')).toBeVisible()
  await expect(canvas).toHaveAttribute('aria-busy', 'false')
  await expect(canvas).toBeFocused()
  await expectAccessibleInBothThemes(page)
  // The only node is in the middle, until a key moves it.
  const { width, height } = await canvas.boundingBox()
  await page.keyboard.press('ArrowLeft')
  await canvas.click({ position: { x: width / 2 + 60, y: height / 2 } })
  await expect(text(page)).toHaveText('No links.')
  await page.keyboard.press('Alt+ArrowLeft')
  await api('PUT', `/notes/${alone}`, { body: 'Off to [[Jam]].' })
  await expect(page.getByText('2 notes, 1 link')).toBeVisible()
  await page.getByRole('group', { name: 'Depth' }).getByRole('button', { name: '2' }).click()
  await expect(page.getByText('3 notes, 3 links')).toBeVisible()

  await button(page, 'Graph').first().click()
  await button(page, 'List').click()
  await page.getByLabel('Filter the graph').fill('jam')
  await expect(page.locator('.graph-note')).toHaveText(['Jam'])
  await button(page, '3 links for Jam').press('Enter')
  await expectAccessibleInBothThemes(page)
  await page
    .getByRole('list', { name: 'Jam: Linked from' })
    .getByRole('button', { name: 'Quince' })
    .press('Enter')
  await expect(text(page)).toContainText('See')
})

test('one key opens today’s note from its template, and other templates are inserted or start a note', async ({
  page,
}) => {
  await create({ title: 'Daily', notebook: 'Templates', body: 'Log of {{date}}\n\n' })
  const body = '---\ntype: meeting\n---\nAgenda of {{title}}: '
  await create({ title: 'Meeting', notebook: 'Templates', tags: ['work'], body })
  const date = await page.evaluate(() => new Date().toLocaleDateString('sv'))
  await page.keyboard.press('ControlOrMeta+Shift+D')
  await expect(text(page)).toContainText(`Log of ${date}`)
  await page.keyboard.type('Early. ')
  const today = openId(page)
  await expect(page.getByRole('option', { name: /^Meeting/ })).toBeVisible()
  await expect(page.getByLabel('Title')).toHaveValue(date)
  await pick(page, 'ControlOrMeta+k', 'insert a template')
  await pick(page, null, 'meet')
  await expect(text(page)).toContainText('Agenda')
  await page.keyboard.type('rye')
  await expect
    .poll(() => bodyOf(today))
    .toBe(`---\ntype: meeting\n---\nLog of ${date}\n\nEarly. Agenda of ${date}: rye`)

  await pick(page, 'ControlOrMeta+k', 'from a template')
  await pick(page, null, 'meet')
  await page.getByLabel('Note title').fill('Bakers')
  await page.keyboard.press('Enter')
  await expect(text(page)).toContainText('Agenda of Bakers:')
  expect(await api('GET', `/notes/${openId(page)}`)).toMatchObject({
    title: 'Bakers',
    tags: ['work'],
    notebook: null,
  })
  await button(page, 'Today').click()
  await expect.poll(() => openId(page)).toBe(today)
})

test('tasks are grouped, ticked in place by keys and clicks, and open at their line', async ({
  page,
}) => {
  const id = await create({
    body: 'Flat\n\n- [ ] Paint\n- [ ] Sign due: 2020-05-01\n- [ ] Move 📅 2999-01-01\n',
  })
  const box = (name: string) => page.getByRole('checkbox', { name })
  await page.getByRole('button', { name: /^Tasks/ }).click()
  await expect(page.locator('.tasks')).toBeFocused()
  await button(page, 'By note').click()
  await expect(page.locator('.task').first()).toHaveText('Paint')
  await page.locator('.tasks').focus()
  await expect(page.getByText('3 open tasks')).toBeVisible()
  for (const key of ['ArrowDown', 'Space']) await page.keyboard.press(key)
  await expect(page.getByText('2 open tasks')).toBeVisible()
  await expect.poll(() => bodyOf(id)).toContain('- [x] Paint')
  await expect(box('Paint')).toBeChecked()
  await expect(box('Paint')).toBeFocused()
  await expectAccessibleInBothThemes(page)
  await page.keyboard.press('Space')
  await expect(page.getByText('3 open tasks')).toBeVisible()
  await expect.poll(() => bodyOf(id)).toContain('- [ ] Paint')

  await button(page, 'Agenda').click()
  await expect(page.locator('.tasks h3')).toHaveText(['Overdue', 'Later', 'No date'])
  await api('PUT', `/notes/${id}`, {
    body: (await bodyOf(id)).replace('- [ ] Paint', '- [ ] Ask\n- [ ] Paint'),
  })
  await box('Sign').click()
  await expect.poll(() => bodyOf(id)).toContain('- [ ] Ask\n- [ ] Paint\n- [x] Sign due')
  await expect(box('Ask')).toBeVisible()
  await box('Paint').press('Enter')
  await expect(text(page)).toBeFocused()
  await page.keyboard.type(' blue')
  await expect.poll(() => bodyOf(id)).toContain('- [ ] Paint blue\n')
})
