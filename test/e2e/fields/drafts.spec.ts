/** Drafts in a browser. The desktop app meets every mishap in ../../entry/shell/mishaps.spec.ts. */
import { expect, type Page } from '@playwright/test'
import { AxeBuilder } from '../support/axe.ts'
import { test } from '../support/device-fixture.ts'
import { runCommand } from '../support/open-note.ts'
import { addLateConflict } from '../support/sample-history.ts'
import { fields } from './fields.ts'
import {
  acceptOffers,
  addCases,
  expectNotApplied,
  expectSaved,
  expectStored,
  notesOf,
  offerIn,
  showNote,
  storedDrafts,
  typeWords,
} from './typing-run.ts'

const drafted = fields.filter(({ isText }) => !isText)
const badge = (page: Page) => page.locator('.saved-button')
const field = (page: Page, name: string) => page.getByLabel(name, { exact: true })

test('in every field, Escape removes the draft, and leaving the page saves it', async ({
  page,
  device,
}) => {
  const notes = notesOf(device)
  const cases = await addCases(notes, drafted)
  page.on('dialog', (dialog) => void dialog.accept())
  await page.goto(device.open)
  await expect(badge(page)).toBeVisible()
  for (const each of cases) {
    const canceled = { ...each, words: '4711' }
    await showNote(page, each.note, `My ${each.field.name}`)
    await typeWords(page, canceled)
    await expectStored(device.dataDir, [canceled])
    await expect(badge(page)).toHaveText('Editing')
    await expect(page.locator('.group-sentence')).toHaveText('Editing')
    await expect(page.locator('.badge.unsaved, .is-unsaved')).toHaveCount(0)
    await page.keyboard.press('Escape')
    await expect(badge(page)).toHaveText('Saved here')
    await expect.poll(() => storedDrafts(device.dataDir)).toEqual([])
    await expectNotApplied(notes, [canceled])

    await typeWords(page, each)
    // A new card knows its note's properties only after a response.
    await expect.poll(() => storedDrafts(device.dataDir).join()).toMatch(/"kind":"(?!other)/)
    await page.keyboard.type('5')
    await page.reload()
    await expectSaved(notes, [{ ...each, words: `${each.words}5` }])
    await expect(badge(page)).toHaveText('Saved here')
  }
  await expect(offerIn(page)).toHaveCount(0)
})

test('the cursor keeps its place in the text when a reload saves a property’s draft', async ({
  page,
  device,
}) => {
  await device.add({ title: 'Roof', body: '---\nstatus: open\n---\nCall the plumber' })
  page.on('dialog', (dialog) => void dialog.accept())
  await page.goto(device.open)
  const text = page.locator('.cm-content')
  await text.getByText('Call the plumber').click()
  await page.keyboard.press('End')
  await field(page, 'status').fill('open until Friday')
  await page.reload()
  await expect(field(page, 'status')).toHaveValue('open until Friday')
  await expect(text).toBeFocused()
  await page.keyboard.type(' today')
  await expect(text).toContainText('Call the plumber today')
})

test('a refused name is offered until it is corrected, or its note is deleted', async ({
  page,
  device,
}) => {
  const id = await device.add({ title: 'Roof', body: '---\nstatus: open\nprice: 7\n---\n' })
  await page.goto(device.open)
  await field(page, 'Name of status').fill('price')
  await page.keyboard.press('Enter')
  await expect(offerIn(page)).toContainText('Unsaved draft: “price”')
  await expect(badge(page)).toHaveText('Not saved yet')
  await page.reload()
  await offerIn(page).getByRole('button').click()
  const dialog = page.getByRole('dialog')
  await expect(dialog.getByRole('alert')).toHaveText('A property named “price” already exists.')
  expect((await new AxeBuilder({ page }).include('dialog').analyze()).violations).toEqual([])
  await dialog.getByRole('textbox', { name: 'Name of status · Roof' }).fill('state')
  await dialog.getByRole('button', { name: 'Save' }).click()
  await expect.poll(() => device.text(id)).toBe('---\nstate: open\nprice: 7\n---\n')
  await expect(dialog).toHaveCount(0)

  await field(page, 'Name of state').fill('price')
  await field(page, 'Title').fill('Secret')
  await expect.poll(() => storedDrafts(device.dataDir)).toHaveLength(2)
  await device.purge(id)
  await expect.poll(() => storedDrafts(device.dataDir)).toEqual([])
  await expect(offerIn(page)).toHaveCount(0)
})

test('another window offers half a title only once its own has crashed, and links follow when it is saved', async ({
  page,
  device,
  browser,
}) => {
  const linking = await device.add({ body: 'See [[Roof]].', age: 1 })
  const note = await device.add({ body: '---\nprice: 7\n---\n# Roof\n\nTiles' })
  const typing = await browser.newPage()
  await Promise.all([page.goto(device.open), typing.goto(device.open)])
  await typing.locator('.cm-line', { hasText: 'Tiles' }).click()
  await field(typing, 'Title').fill('Gara')
  await expect(badge(page)).toHaveText('Editing')
  await expect(offerIn(page)).toHaveCount(0)
  const debug = await typing.context().newCDPSession(typing)
  void debug.send('Page.crash').catch(() => null)
  await expect(offerIn(page)).toBeVisible()
  await expect(badge(page)).toHaveText('Not saved yet')
  expect(await device.text(linking)).toBe('See [[Roof]].')
  await acceptOffers(page, [{ words: 'Gara' }])
  expect(await device.text(note)).toBe('---\nprice: 7\n---\n# Gara\n\nTiles')
  await expect.poll(() => device.text(linking)).toBe('See [[Gara]].')
  await typing.close()
})

test('a draft outlasts changes from elsewhere and a restart of the device, and a command for its note saves it', async ({
  page,
  device,
}) => {
  const id = await device.add({ title: 'Roof', body: '---\nprice: 7\ndue: 2024-01-15\n---\n' })
  await page.goto(device.open)
  await field(page, 'Title').fill('Gar')
  await device.call('links/rename', { id, name: 'Attic' })
  await expect(page).toHaveTitle(/Attic/)
  await device.restart()
  await page.keyboard.type('age')
  await page.keyboard.press('ControlOrMeta+s')
  await page.keyboard.type(' door')
  await page.keyboard.press('ControlOrMeta+s')
  await expect.poll(async () => (await device.note(id))?.title).toBe('Garage door')

  await field(page, 'due').pressSequentially('11112025')
  await expect(badge(page)).toHaveText('Editing')
  expect(await device.text(id)).toContain('due: 2024-01-15')
  await field(page, 'price').fill('15')
  await page.keyboard.press('ControlOrMeta+e')
  await expect.poll(() => device.text(id)).toBe('---\nprice: 15\ndue: 2025-11-11\n---\n')
  await expect(badge(page)).toHaveText('Saved here')
})

test('a rename that arrives while a title is typed is listed as a conflict, or keeps its line', async ({
  page,
  device,
}) => {
  const lined = await device.add({ body: '---\nprice: 7\n---\n# Shed\n\nTools', age: 5 })
  const id = await device.add({ title: 'Roof', body: 'Tiles' })
  await page.goto(device.open)
  await field(page, 'Title').fill('Garage')
  await device.call('links/rename', { id, name: 'Attic' })
  await expect(page).toHaveTitle(/Attic/)
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'Review', exact: true }).click()
  await expect(page.getByRole('dialog')).toContainText('Attic')
  await expect(page.getByRole('dialog')).toContainText('Garage')
  await page.keyboard.press('Escape')

  await page.getByRole('option', { name: /^Shed/ }).click()
  await expect(field(page, 'Title')).toHaveValue('Shed')
  await field(page, 'Title').fill('Barn')
  const at = (await device.text(lined)).indexOf('Shed')
  await device.changeElsewhere(lined, at, at, 'Old ')
  await expect(page).toHaveTitle(/Old Shed/)
  await page.keyboard.press('Enter')
  await expect.poll(async () => (await device.note(lined))?.title).toBe('Barn')
  expect(await device.text(lined)).toContain('# Old Shed')
})

test('text in a conflict’s review is offered when a stray click closes it, and dropped by Escape', async ({
  page,
  device,
}) => {
  await device.addDevice('Desktop')
  await addLateConflict(device)
  await page.goto(device.open)
  const edit = async (text: string): Promise<void> => {
    await page.getByRole('button', { name: 'Review', exact: true }).click()
    await page.getByRole('radio', { name: 'Edit here' }).first().check()
    await field(page, 'Text for conflict 1').fill(text)
  }
  await edit('At nine')
  await page.keyboard.press('Escape')
  await edit('At ten')
  await page.mouse.click(2, 2)
  await expect(offerIn(page)).toContainText('Unsaved draft: “At ten”')
  await offerIn(page).getByRole('button').click()
  await page.getByRole('button', { name: 'Save as a new note' }).click()
  await expect.poll(() => device.text(-1)).toBe('At ten')
})

test('a card’s text is stored as a draft until a canvas that is an attachment is saved', async ({
  page,
  device,
}) => {
  const card = { id: 'a', type: 'text', text: 'Tent', x: 0, y: 0, width: 200, height: 100 }
  await device.holdConversion()
  await device.attach('Ideas.canvas', JSON.stringify({ nodes: [card], edges: [] }))
  await device.add({ body: 'Trip\n\n[[Ideas.canvas]]\n\nThe end.' })
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Open Ideas.canvas' }).click()
  await page.locator('.react-flow__node').dblclick()
  await field(page, 'Card text').fill('Tent and pegs')
  await expect.poll(() => storedDrafts(device.dataDir).join()).toContain('Tent and pegs')
  await page.keyboard.press('Escape')
  await expect.poll(() => storedDrafts(device.dataDir)).toEqual([])
  await expect(page.locator('.react-flow__node')).toHaveText('Tent and pegs')
})

test('a new card’s title survives dragging another card', async ({ page, device }) => {
  const notes = notesOf(device)
  const [card] = await addCases(
    notes,
    fields.filter(({ name }) => name === 'board card'),
  )
  await device.add({ body: '---\ntags: [job0]\nstatus: done\n---\nPaint', age: 1 })
  await page.goto(device.open)
  await typeWords(page, card)
  const done = page.getByRole('group', { name: 'done', exact: true })
  await page.getByRole('article', { name: 'Fix the sink.' }).dragTo(done)
  await expect(done.getByRole('article')).toHaveCount(2)
  await expectSaved(notes, [card])
})

for (const [what, line] of [
  ['made a list', 'status: [a, b]'],
  ['renamed', 'state: open'],
]) {
  test(`typing goes on in a property that is ${what} elsewhere, and the whole value is offered`, async ({
    page,
    device,
  }) => {
    const id = await device.add({ title: 'Roof', body: '---\nstatus: open\nprice: 7\n---\n' })
    await page.goto(device.open)
    await field(page, 'status').fill('half')
    await device.changeElsewhere(id, 4, 25, `${line}\nprice: 8`)
    await expect(field(page, 'price')).toHaveValue('8')
    await page.keyboard.type(' done\n')
    await expect(offerIn(page)).toContainText('Unsaved draft: “half done”')
    await expect(page.locator('[data-draft]')).toHaveCount(0)
    expect(await device.text(id)).toBe(`---\n${line}\nprice: 8\n---\n`)
  })
}

test('typing goes on in a title, a tag and a property whose note is trashed elsewhere', async ({
  page,
  device,
}) => {
  const body = '---\nstatus:\n---\n'
  const ids = await device.addAll(['A', 'B', 'C'].map((title) => ({ title, body })))
  await page.goto(device.open)
  // The page must read the token in its address before `showNote` replaces it.
  await expect(field(page, 'Title')).toBeVisible()
  const typeAroundTrashing = async (at: number, focus: () => Promise<void>): Promise<void> => {
    await showNote(page, ids[at], 'ABC'[at])
    await focus()
    await page.keyboard.type('gar')
    await device.trash(ids[at])
    await expect(page.locator('.properties-add')).toHaveCount(0)
    await page.keyboard.type('den\n')
  }
  await typeAroundTrashing(0, () => field(page, 'Title').selectText())
  await expect.poll(async () => (await device.note(ids[0]))?.title).toBe('garden')
  await typeAroundTrashing(1, () => page.locator('.tag-add').click())
  await expect.poll(async () => (await device.note(ids[1]))?.tags).toEqual(['garden'])
  await typeAroundTrashing(2, () => field(page, 'status').click())
  await expect(offerIn(page)).toContainText('Unsaved draft: “garden”')
})

test('a refused heading returns to its dialog, and correcting it there ends the offer', async ({
  page,
  device,
}) => {
  const id = await device.add({ title: 'Code', body: '## C\n\n## Go\n\n[[#Go]]' })
  await page.goto(device.open)
  const rename = async (shown: string, words: string): Promise<void> => {
    await page.locator('.md-heading').first().click()
    await runCommand(page, 'Rename this heading')
    await expect(field(page, 'Heading')).toHaveValue(shown)
    await field(page, 'Heading').fill(words)
    await page.keyboard.press('Enter')
  }
  await rename('C', 'Go')
  await expect(offerIn(page)).toContainText('“Go”')
  await rename('Go', 'Zig')
  await expect.poll(() => device.text(id)).toContain('## Zig')
  await expect(offerIn(page)).toHaveCount(0)
})
