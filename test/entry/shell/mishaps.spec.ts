/** Every way to type against every mishap. Each field has a window of its own, so that one quit or kill meets them all. */
import { expect, type Page } from '@playwright/test'
import { type Field, fields } from '../../e2e/fields/fields.ts'
import {
  acceptOffers,
  addCases,
  type Case,
  describeNote,
  expectNotApplied,
  expectSaved,
  expectStored,
  type Notes,
  offerIn,
  showNote,
  storedDrafts,
  typeWords,
} from '../../e2e/fields/typing-run.ts'
import { scaledList } from '../../support/volume.ts'
import { test } from './support/fixture.ts'
import type { Machine } from './support/machine.ts'
import { Shell } from './support/shell.ts'

/** A run that is scaled down meets every field only with a quit. */
const scaledFields = scaledList(fields, 3)

interface Running {
  readonly shell: Shell
  readonly main: Page
  readonly notes: Notes
}

async function start(machine: Machine): Promise<Running> {
  machine.configure({ windows: [], quickNoteKeys: true })
  const shell = Shell.start(machine)
  const main = await shell.opened()
  // On a busy machine the app asks whether to wait for the last words. The first button is Wait.
  await shell.run(({ electron }) => {
    electron.dialog.showMessageBox = async () => ({ response: 0, checkboxChecked: false })
  })
  const api = await shell.app.api()
  const describe = async ({ id }: { id: string }): Promise<string> => {
    const note = await api.call('GET /v1/notes/{id}', { id })
    return describeNote(note, note.draft ?? note.body)
  }
  const notes: Notes = {
    add: async (note) => {
      if (note.dataKind === undefined) return (await api.call('POST /v1/notes', {}, note)).id
      return (await main.evaluate((note) => globalThis.quire.call('notes/create', note), note))
        .value.id
    },
    all: async () =>
      Promise.all((await api.call('GET /v1/notes', { dataNotes: true })).notes.map(describe)),
  }
  return { shell, main, notes }
}

async function openWindow(machine: Machine, { shell, main }: Running, { note }: Case) {
  const index = (await shell.app.pages()).length
  if (note === null) await machine.display.keys('super+alt+n')
  else await main.evaluate((id) => globalThis.quire.openNote(id), note)
  const page = await shell.opened(index)
  // Each page keeps its focus, so that no blur saves a field before the mishap.
  const debug = await page.context().newCDPSession(page)
  await debug.send('Emulation.setFocusEmulationEnabled', { enabled: true })
  return page
}

async function typeEverywhere(
  machine: Machine,
  tried: readonly Field[],
): Promise<Running & { cases: Case[] }> {
  const running = await start(machine)
  const cases = await addCases(running.notes, tried)
  for (const each of cases) await typeWords(await openWindow(machine, running, each), each)
  return { ...running, cases }
}

test('a quit saves what is typed in every field', async ({ machine }) => {
  const { shell, cases } = await typeEverywhere(machine, fields)
  expect(await shell.quit()).toBe(0)
  expect(storedDrafts(machine.notes)).toEqual([])
  await expectSaved((await start(machine)).notes, cases)
})

test('links follow a first line that is being typed at a quit', async ({ machine }) => {
  const { shell, main, notes } = await start(machine)
  await notes.add({ title: 'Plans', body: 'See [[Garden]].' })
  const id = await notes.add({ body: 'Garden\n\nRoses' })
  await main.evaluate((hash) => location.assign(hash), `#note=${id}`)
  await main.locator('.cm-line', { hasText: 'Garden' }).and(main.locator('.title-line')).click()
  await main.keyboard.type(' shed')
  expect(await shell.quit()).toBe(0)
  const next = await start(machine)
  await expect.poll(async () => (await next.notes.all()).join()).toContain('[[Garden shed]]')
})

test('a quit waits for keys whose note is still opening', async ({ machine }) => {
  const shell = Shell.start(machine, [], {
    // The daily note opens only once the app has asked whether to wait.
    prepare: ({ electron: { ipcMain, dialog } }) => {
      const asked = Promise.withResolvers<void>()
      dialog.showMessageBox = async () => {
        asked.resolve()
        return { response: 0, checkboxChecked: false }
      }
      const handle = ipcMain.handle.bind(ipcMain)
      ipcMain.handle = (channel, listener) =>
        handle(channel, async (event, ...args) => {
          if (args[0] === 'daily/open') await asked.promise
          return listener(event, ...args)
        })
    },
  })
  const page = await shell.opened()
  await expect(page.locator('.cm-content')).toBeFocused()
  await shell.choose('app', 'go.today')
  await expect(page.getByLabel('Typed text')).toBeFocused()
  await page.keyboard.type('Long day')
  expect(await shell.quit()).toBe(0)
  const next = await start(machine)
  await expect.poll(() => next.shell.app.texts()).toEqual(['Long day'])
})

test('closing the window saves what is typed in every field', async ({ machine }) => {
  const running = await start(machine)
  const cases = await addCases(running.notes, scaledFields)
  for (const each of cases) {
    const page = await openWindow(machine, running, each)
    await typeWords(page, each)
    await Promise.all([
      page.waitForEvent('close'),
      running.shell.run(({ windows }) => windows()[1]?.close()),
    ])
  }
  await expectSaved(running.notes, cases)
  await expect.poll(() => storedDrafts(machine.notes)).toEqual([])
})

test('a switch of note saves what is typed in every field', async ({ machine }) => {
  const running = await start(machine)
  const { main, notes } = running
  const other = await notes.add({ title: 'Other', body: 'Untouched' })
  const cases = await addCases(notes, scaledFields)
  // The quick note comes last, because it takes the focus from the main window.
  for (const each of cases.toSorted((a, b) => Number(!a.note) - Number(!b.note))) {
    const page = each.note === null ? await openWindow(machine, running, each) : main
    if (each.note !== null) await showNote(page, each.note, `My ${each.field.name}`)
    await typeWords(page, each)
    await showNote(page, other, 'Other')
  }
  await expectSaved(notes, cases)
  expect(await notes.all()).toContain('title=Other\ntags=\nUntouched\n')
  await expect.poll(() => storedDrafts(machine.notes)).toEqual([])
})

test('after a kill, text is in its note, and every other field’s draft is offered back', async ({
  machine,
}) => {
  const { shell, main, notes, cases } = await typeEverywhere(machine, scaledFields)
  const drafted = cases.filter(({ field }) => !field.isText)
  const written = cases.filter(({ field }) => field.isText)
  await expectSaved(notes, written)
  await expectStored(machine.notes, drafted)
  const pages = (await shell.app.pages()).slice(1)
  for (const each of drafted) {
    const badge = await pages[cases.indexOf(each)].locator('.saved-button').textContent()
    expect.soft(badge, `the badge over the ${each.field.name}`).toBe('Editing')
  }
  await expect(offerIn(main), 'the drafts of other windows').toHaveCount(0)
  await machine.killAll()

  const next = await start(machine)
  await expectSaved(next.notes, written)
  await expectNotApplied(next.notes, drafted)
  await acceptOffers(next.main, drafted)
  await expectSaved(next.notes, cases)
  await expect.poll(() => storedDrafts(machine.notes)).toEqual([])
})
