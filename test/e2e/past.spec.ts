import { expect } from '@playwright/test'
import { applied, wait } from '../app/support/devices.ts'
import { addDataNote, lettered } from '../support/data-notes.ts'
import { command } from './state-actions.ts'
import { AxeBuilder } from './support/axe.ts'
import { test } from './support/device-fixture.ts'
import { holdCalls } from './support/held-calls.ts'

/** Going back in time: looking around, and restoring. */

test.use({ timezoneId: 'Asia/Tokyo' })
test.afterEach(({ consoleErrors }) => expect(consoleErrors).toEqual([]))

test('all notes show as they were, and a note, a notebook or everything is restored and undone', async ({
  page,
  device,
}) => {
  const { notes } = device.api
  const put = async (id: string, body: string) =>
    applied(await notes.putText(id, { body, baseRev: null }, wait))
  const today = async () =>
    (await notes.all()).map(({ title, trashed }) => (trashed ? `(${title})` : title)).sort()
  await device.attach('dot.svg', '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>')
  device.wallTime = '2024-03-01T09:00:00.000Z'
  const house = await device.add({
    body: 'House\nCall the **plumber** #todo\n\n![Dot](dot.svg)',
    notebook: 'Home/Repairs',
  })
  const plan = await device.add({ body: 'Plan\nShip in May', notebook: 'Work' })
  const secret = await device.add({ body: 'Secret' })
  device.wallTime = '2024-03-01T11:00:00.000Z'
  await put(house, 'Flat\nAll done')
  await device.trash(plan)
  await device.add({ body: 'Later', notebook: 'Work' })
  device.wallTime = null
  await page.goto(device.open)
  await expect(page.locator('.cm-content')).toBeVisible()

  await command(page, 'Go back in time')
  await expect(page.locator('.moment-bursts li')).toHaveText([
    /^Moved “Plan” to Trash · Created “Later” · Edited “Flat”.*2024, 20:00:00$/,
    /^Created 3 notes.*2024, 18:00:00$/,
  ])
  const date = page.getByLabel('Date', { exact: true })
  const time = page.getByLabel('Time', { exact: true })
  await date.fill('2999-01-01')
  await time.press('Enter')
  await expect(page.getByRole('alert')).toHaveText('Enter a date and time in the past.')
  await date.fill('2024-03-01')
  await time.fill('19:00') // 10:00 UTC
  await time.press('Enter')
  const past = page.getByRole('dialog', { name: /^Your notes .*2024/ })
  const rows = past.getByRole('option')
  const text = past.getByLabel('Text of this version')
  await expect(past.getByText('These notes are read-only.')).toBeVisible()
  await expect(rows).toHaveCount(3)
  await expect(past.locator('.note-list-heading')).toHaveCount(1)
  await expect(past.locator('.note-row time')).toHaveCount(3)
  await past.getByRole('button', { name: 'Home', expanded: false }).press('ArrowRight')
  await expect(past.getByRole('button', { name: 'Repairs' })).toBeVisible()
  await device.purge(secret)
  await expect(rows).toHaveCount(2)
  await past.getByRole('button', { name: 'todo' }).click()
  await expect(rows).toHaveText([/^House.*Changed: Text/])
  await expect(text.locator('strong')).toHaveText('plumber')
  expect((await new AxeBuilder({ page }).include('dialog').analyze()).violations).toEqual([])
  await past.getByRole('button', { name: 'Changed since' }).click()
  await expect(rows).toHaveCount(3)
  await expect(rows.filter({ hasText: 'Later' })).toContainText('Added since')
  await past.getByRole('searchbox').fill('plumber')
  await expect(rows.locator('mark')).toHaveText(['plumber'])
  await past.getByRole('button', { name: 'Compare with today' }).click()
  await expect(text).toContainText('All done')

  const preview = page.getByRole('dialog', { name: /^Restore/ })
  const confirm = async (summary: string) => {
    await expect(preview.getByRole('status')).toHaveText(summary)
    await preview.getByRole('button', { name: 'Restore', exact: true }).click()
    await expect(page.getByRole('dialog')).toHaveCount(0)
  }
  const undo = async () => {
    await page.getByRole('button', { name: 'Undo', exact: true }).click()
    await expect.poll(today).toEqual(['(Plan)', 'Flat', 'Later'])
    await page
      .getByRole('region', { name: 'Sidebar' })
      .getByRole('button', { name: 'Work' })
      .click()
    await command(page, 'Go back in time')
  }
  await past.getByRole('button', { name: 'Restore this note…' }).click()
  await confirm('1 note is set back.')
  await expect(page.locator('.cm-content')).toContainText('plumber')
  await undo()

  await page.getByRole('button', { name: 'Show notes' }).click()
  await past.getByRole('button', { name: 'Work' }).click()
  await past.getByRole('button', { name: 'Restore this notebook…' }).click()
  await confirm('1 note is set back. 1 note goes to Trash.')
  expect(await today()).toEqual(['(Later)', 'Flat', 'Plan'])
  await undo()

  await page.getByRole('button', { name: /2024, 20:00/ }).click()
  await past.getByRole('button', { name: 'Restore everything…' }).click()
  await confirm('2 notes are set back. 1 note goes to Trash.')
  expect(await today()).toEqual(['(Later)', 'House', 'Plan'])
  await expect(page.getByRole('heading', { name: 'All notes' })).toBeVisible()
  await undo()
})

test('the first rows show before the others, and nothing looks complete until those are there', async ({
  page,
  device,
}) => {
  device.wallTime = '2024-03-01T09:00:00.000Z'
  await device.add({ body: 'Plan\nShip in May', notebook: 'Work' })
  await device.trash(await device.add({ body: 'Old' }))
  const secret = await device.add({ body: 'Secret' })
  device.wallTime = null
  const release = await holdCalls(page, ['past/list'])
  await page.goto(device.open)
  await expect(page.locator('.cm-content')).toBeVisible()
  await command(page, 'Go back in time')
  await page.getByRole('button', { name: 'Show notes' }).click()
  const past = page.getByRole('dialog', { name: /^Your notes/ })
  const rows = past.getByRole('option')
  const status = past.locator('.past-list').getByRole('status')
  const all = past.getByRole('button', { name: 'All notes' })
  await expect(rows).toHaveCount(2)
  await device.purge(secret)
  await expect(rows).toHaveText([/^Plan/])
  await expect(rows).toHaveAttribute('aria-setsize', '-1')
  await expect(status).toHaveText('Loading more notes…')
  await expect(all).toHaveText('All notes')
  await expect(past.getByLabel('Text of this version')).toContainText('Ship in May')
  await past.getByRole('searchbox').fill('May')
  await expect(status).toHaveText('Reading the history…')
  await past.getByRole('searchbox').clear()
  for (const name of ['Changed since', 'Trash']) {
    await past.getByRole('button', { name }).click()
    await expect(status).toHaveText('Reading the history…')
  }
  release('past/list')
  await expect(rows).toHaveText([/^Old/])
  await all.click()
  await expect(all).toHaveText('All notes1')
  await expect(rows).toHaveAttribute('aria-setsize', '1')
  await expect(status).toHaveCount(0)
})

test('canvases and bases have their icons', async ({ page, device }) => {
  device.wallTime = '2024-03-01T09:00:00.000Z'
  await addDataNote(device.api, 'Plan.canvas', lettered('a'))
  await addDataNote(device.api, 'Shelf.base', 'views: []')
  device.wallTime = null
  await device.add({ body: 'Soup' })
  await page.goto(device.open)
  await expect(page.locator('.cm-content')).toBeVisible()
  await command(page, 'Go back in time')
  await page.getByRole('button', { name: 'Show notes' }).click()
  const rows = page.getByRole('dialog', { name: /^Your notes/ }).getByRole('option')
  await expect(rows.filter({ hasText: 'Plan' }).getByLabel('Canvas')).toBeVisible()
  await expect(rows.filter({ hasText: 'Shelf' }).getByLabel('Base')).toBeVisible()
  await rows.filter({ hasText: 'Shelf' }).click()
  await expect(page.getByText('These rows are today’s notes.')).toBeVisible()
  await rows.filter({ hasText: 'Plan' }).click()
  await expect(page.getByText('on this canvas are shown as they are today')).toBeVisible()
})

test('with the other device off, the preview sends a new note to Trash only once it is included', async ({
  page,
  device,
}) => {
  const desktop = await device.addDevice('Desktop')
  await device.add({ body: 'Plan\nShip in May' })
  await device.synced()
  await desktop.stop()
  await device.api.notes.create({ body: 'Diary\nA heron stood in the pond.' }, { ms: 0 })
  await page.goto(device.open)
  await expect(page.locator('.cm-content')).toBeVisible()

  await command(page, 'Go back in time')
  await page.locator('.moment-bursts li').first().getByRole('button').click()
  await page.getByRole('button', { name: 'Restore everything…' }).click()
  const preview = page.getByRole('dialog', { name: 'Restore everything' })
  await preview.getByRole('option', { name: /Diary/ }).click()
  await expect(preview.locator('.history-hint')).toHaveText('Stays as it is')
  await preview.getByRole('checkbox').check()
  await expect(preview.locator('.history-hint')).toHaveText(
    'This note goes to Trash with today’s text.',
  )
})

test('the preview names the attachments, which come back and go again with Undo', async ({
  page,
  device,
}, info) => {
  const { files } = device.api
  device.wallTime = '2024-03-01T09:00:00.000Z'
  for (const path of ['cat.png', 'dog.png', 'fox.png']) await device.attach(path, path)
  await device.add({ body: 'Pets\n[a](cat.png) [b](dog.png) [c](fox.png)' })
  device.wallTime = null
  await device.add({ body: 'Later' })
  await files.put('dog.png', [Buffer.from('puppy')], wait, true)
  await files.mark('cat.png', 'trashed')
  await files.mark('fox.png', 'purged')
  await page.goto(device.open)
  await expect(page.locator('.cm-content')).toBeVisible()
  await command(page, 'Go back in time')
  await page.getByLabel('Date', { exact: true }).fill('2024-06-01')
  await page.getByRole('button', { name: 'Show notes' }).click()
  await page.getByRole('button', { name: 'Restore everything…' }).click()
  const preview = page.getByRole('dialog', { name: 'Restore everything' })
  await expect(preview.getByRole('listitem')).toHaveText([
    /fox.png.*Deleted permanently/,
    /cat.png.*Comes back/,
    /dog.png.*earlier content/,
  ])
  await expect(preview).toContainText('2 attachments come back. 1 attachment can’t come back.')
  await page.screenshot({ path: info.outputPath('attachments.png') })
  expect((await new AxeBuilder({ page }).include('.past-files').analyze()).violations).toEqual([])
  const state = async () => [
    (await device.api.member()).attachments.at('cat.png').state,
    (await files.infoAt('dog.png')).size,
  ]
  await preview.getByRole('button', { name: 'Restore', exact: true }).click()
  await expect.poll(state).toEqual(['active', 'dog.png'.length])
  await page.getByRole('button', { name: 'Undo', exact: true }).click()
  await expect.poll(state).toEqual(['trashed', 'puppy'.length])
})

test('a note can be restored if only its attachment was deleted or replaced', async ({
  page,
  device,
}, info) => {
  const { files } = device.api
  device.wallTime = '2024-03-01T09:00:00.000Z'
  for (const path of ['cat.png', 'dog.png']) await device.attach(path, path)
  for (const body of ['Cat\n[a](cat.png)', 'Dog\n[b](dog.png)', 'Plain']) await device.add({ body })
  device.wallTime = null
  await device.add({ body: 'Later' })
  await files.put('dog.png', [Buffer.from('puppy')], wait, true)
  await files.mark('cat.png', 'trashed')
  await page.goto(device.open)
  await expect(page.locator('.cm-content')).toBeVisible()
  await command(page, 'Go back in time')
  await page.getByLabel('Date', { exact: true }).fill('2024-06-01')
  await page.getByRole('button', { name: 'Show notes' }).click()
  const choose = (name: RegExp) => page.locator('.past-list').getByRole('option', { name }).click()
  const restore = page.getByRole('button', { name: 'Restore this note…' })
  await choose(/Plain/)
  await expect(restore).toBeDisabled()
  await choose(/Dog/)
  await expect(restore).toBeEnabled()
  await choose(/Cat/)
  await restore.click()
  const preview = page.getByRole('dialog', { name: 'Restore this note' })
  await expect(preview.getByRole('listitem')).toHaveText([/cat.png.*Comes back/])
  await page.screenshot({ path: info.outputPath('only-attachment.png') })
  await preview.getByRole('button', { name: 'Restore', exact: true }).click()
  await expect(page.getByText('Took 1 attachment back in time.').first()).toBeVisible()
  expect((await device.api.member()).attachments.at('cat.png').state).toBe('active')
  expect((await files.infoAt('dog.png')).size).toBe('puppy'.length)
})
