/** Several collections in the real app, with real keys. */

import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { expect } from '@playwright/test'
import { changeCollections } from '../../../src-main/entry/collections/changes.ts'
import { type ApiClient, findRunningDevice } from '../../../src-main/entry/serve/api-client.ts'
import { SettingsFile } from '../../../src-main/entry/shell/desktop-settings.ts'
import { noteLink } from '../../../src-shared/ipc/note-link.ts'
import { HeadlessDevice } from '../../support/headless-device.ts'
import { samplePicture } from '../../support/sample-pictures.ts'
import { test } from './support/fixture.ts'
import type { Machine } from './support/machine.ts'
import { root } from './support/runtime.ts'
import { Shell } from './support/shell.ts'
import { until } from './support/until.ts'

const reach = (dataDir: string) => until(`the API of ${dataDir}`, () => findRunningDevice(dataDir))
const titles = async (api: ApiClient) =>
  (await api.call('GET /v1/notes')).notes.map(({ title }) => title).sort()

async function withWork(machine: Machine): Promise<string> {
  await changeCollections(machine.notes, { kind: 'rename', dataDir: machine.notes, name: 'Home' })
  const work = (await changeCollections(machine.notes, { kind: 'create', name: 'Work' })).value
  mkdirSync(`${work}-window`)
  new SettingsFile(`${work}-window`).change({ isOpenKeyAgreed: true, keepsRunning: 'yes' })
  machine.configure({ keepsRunning: 'yes' })
  return work
}

async function runCommand({ display }: Machine, label: string): Promise<void> {
  await display.keys('ctrl+k')
  await display.type(`${label}\n`)
}

async function closeWindow({ display }: Machine, title: RegExp): Promise<void> {
  const window = await display.window(title)
  await display.focus(window)
  await display.keys('alt+F4')
  await display.closed(window)
}

/** The files that have the word, also as Chromium stores text. */
function filesWith(word: string, ...folders: readonly string[]): string[] {
  return folders
    .flatMap((folder) => readdirSync(folder, { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .filter((path) => {
      const bytes = readFileSync(path)
      return bytes.includes(word) || bytes.includes(word, 0, 'utf16le')
    })
}

function openFilesOf(pid: number): string[] {
  const listed = spawnSync('find', [`/proc/${pid}/fd`, '-printf', '%l\n'], { encoding: 'utf8' })
  return listed.stdout.split('\n')
}

function assistantAnswer(machine: Machine, collection: string, query: string): string {
  const clientInfo = { name: 'Client', version: '1' }
  const messages = [
    {
      id: 1,
      method: 'initialize',
      params: { protocolVersion: '2025-06-18', capabilities: {}, clientInfo },
    },
    { method: 'notifications/initialized' },
    { id: 2, method: 'tools/call', params: { name: 'search_notes', arguments: { query } } },
  ]
  const input = messages.map((each) => `${JSON.stringify({ jsonrpc: '2.0', ...each })}\n`).join('')
  const args = [join(root, 'dist/quire.cjs'), 'mcp', '--collection', collection]
  return execFileSync(process.execPath, args, { input, env: machine.env, encoding: 'utf8' })
}

test('a sentence that is cut in one collection brings its footnote into another', async ({
  machine,
}) => {
  const { display } = machine
  const work = await withWork(machine)
  const show = async (name: string, dataDir: string, body: string) => {
    machine.start(['--collection', name])
    await display.focus(await display.window(`${name} · Quire`))
    await display.type(body)
    const api = await reach(dataDir)
    const text = async () => {
      const [note] = (await api.call('GET /v1/notes')).notes
      return note && (await api.call('GET /v1/notes/{id}', { id: note.id })).body
    }
    await expect.poll(text).toBe(body)
    return text
  }
  const home = await show('Home', machine.notes, 'Kestrels\n[^1]: Brown\n\nThey hover.[^1]')
  await display.keys('shift+Home', 'ctrl+x')
  await expect.poll(home).toBe('Kestrels\n[^1]: Brown\n\n')
  const owls = 'Owls\n[^1]: Smith\n\nThey hoot.[^1] '
  const other = await show('Work', work, owls)
  await display.keys('ctrl+v')
  await expect.poll(other).toBe(`${owls}They hover.[^1-2]\n\n[^1-2]: Brown`)
})

test('two paired collections sync without windows and after a restart, and share no word', async ({
  machine,
}) => {
  const { display } = machine
  machine.addTray()
  const sides = [
    { name: 'Home', dataDir: machine.notes, word: 'marmalade' },
    { name: 'Work', dataDir: await withWork(machine), word: 'quarterlies' },
  ].map((side) => ({
    ...side,
    other: new HeadlessDevice(side.name, join(machine.home, `other-${side.name}`)),
    backups: join(machine.home, `backups-${side.name}`),
  }))
  const expectSync = async (step: string): Promise<void> => {
    for (const { dataDir, other, word } of sides) {
      const api = await reach(dataDir)
      await other.call('POST', '/v1/notes', { body: `${step} ${word}` })
      await expect.poll(() => titles(api)).toContain(`${step} ${word}`)
    }
  }
  try {
    for (const { name, dataDir, other, word } of sides) {
      machine.start(['--collection', name])
      await display.focus(await display.window(`${name} · Quire`))
      await display.type(`Typed ${word}`)
      await display.window(`Typed ${word} · ${name} · Quire`)
      const { body } = await (await other.start()).call('POST', '/v1/pairing')
      await (await reach(dataDir)).call('POST /v1/devices', {}, body)
      await closeWindow(machine, new RegExp(`${name} · Quire`))
    }
    await expectSync('Closed')
    for (const app of machine.apps) await app.end()
    for (const { name } of sides) machine.start([`--collection=${name}`, '--background'])
    await expectSync('Restarted')
    expect(await display.windows()).toEqual([])

    for (const { name, dataDir, word, backups, other } of sides) {
      const foreign = sides.find((each) => each.name !== name).word
      const api = await reach(dataDir)
      mkdirSync(backups)
      await api.call('POST /v1/backups', {}, { folder: backups })
      expect(await titles(api)).toEqual(['Closed', 'Restarted', 'Typed'].map((s) => `${s} ${word}`))
      expect((await api.call('GET /v1/search', { query: word })).notes).toHaveLength(3)
      expect((await api.call('GET /v1/search', { query: foreign })).notes).toEqual([])
      expect(assistantAnswer(machine, name, 'Typed')).toContain(word)
      expect(assistantAnswer(machine, name, 'Typed')).not.toContain(foreign)
      await other.end('SIGTERM')
    }
    await machine.killAll()
    for (const { name, dataDir, word, backups, other } of sides) {
      const foreign = sides.find((each) => each.name !== name).word
      expect(filesWith(word, backups)).not.toEqual([])
      expect(filesWith(foreign, dataDir, `${dataDir}-window`, backups, other.dataDir)).toEqual([])
    }
  } finally {
    for (const { other } of sides) await other.end('SIGKILL')
  }
})

test('a new collection opens beside the first, outlives its crash, and is renamed and removed', async ({
  machine,
}) => {
  const { display } = machine
  const first = machine.start()
  await display.focus(await display.window('Quire'))
  await runCommand(machine, 'New collection')
  await display.type('Work\n')
  // Its question about the key holds up nothing else.
  expect((await display.dialog()).title).toBe('Work · Quire')
  await display.window('My notes · Quire')
  await (await first.api()).call('POST /v1/notes', {}, { body: 'Diary' })
  await display.clickButton(0, 3)
  const work = join(`${machine.notes}-collections`, 'work-1')
  const api = await reach(work)

  await first.end('SIGKILL')
  await until('the first profile to be closed', () =>
    machine
      .processes()
      .flatMap(openFilesOf)
      .every((path) => !path.startsWith(machine.profile)),
  )
  await display.focus(await display.window('Work · Quire'))
  await display.type('Agenda')
  await display.window('Agenda · Work · Quire')
  await runCommand(machine, 'Rename this collection')
  await display.type('Office\n')
  await display.window('Agenda · Office · Quire')
  expect(await titles(api)).toEqual(['Agenda'])

  // Cancel has the focus. The default collection takes the window's place.
  await runCommand(machine, 'Remove this collection')
  await display.keys('Tab', 'Return')
  await until('the collection to quit', () => !existsSync(join(work, 'lock')))
  expect(await titles(await reach(machine.notes))).toEqual(['Diary'])
  await display.window(/^(Diary · )?Quire$/)
  expect(filesWith('Agenda', work)).not.toEqual([])
})

test('a link opens in the collection that has its note, and a quick note in the chosen one', async ({
  machine,
}) => {
  const { display } = machine
  const work = await withWork(machine)
  const stopped = machine.start(['--collection=Work'])
  const { id } = await (await reach(work)).call('POST /v1/notes', {}, { body: 'Budget' })
  await stopped.end()

  // Neither runs, and the default one must not show itself.
  expect(await machine.start([noteLink(id)]).ended).toBe(0)
  await display.window('Budget · Work · Quire')
  expect(existsSync(join(machine.notes, 'identity'))).toBe(false)

  machine.configure({ quickNoteKeys: true })
  const home = machine.start()
  await home.api()
  const second = await (await reach(work)).call('POST /v1/notes', {}, { body: 'Travel' })
  machine.start([noteLink(second.id)])
  await display.focus(await display.window('Travel · Work · Quire'))

  await changeCollections(machine.notes, { kind: 'take-quick-notes', dataDir: work })
  await until('the shortcut to move', () => new SettingsFile(`${work}-window`).get().quickNoteKeys)
  const typeQuickNote = async (text: string): Promise<void> => {
    const quick = await display.window('Work · Quire')
    await display.focus(quick)
    await display.type(text)
    await display.window(`${text} · Work · Quire`)
    await display.keys('Escape')
    await display.closed(quick)
  }
  machine.start(['--quick-note'])
  await typeQuickNote('By command')
  await display.keys('super+alt+n')
  await typeQuickNote('By keys')
  expect(await titles(await reach(work))).toEqual(['Budget', 'By command', 'By keys', 'Travel'])
  expect(await home.texts()).toEqual([])
})

test('a note moves to a collection that is not running, which gets no word of the others', async ({
  machine,
}) => {
  machine.addTray()
  const work = await withWork(machine)
  const home = machine.start([], { showsPages: true })
  const api = await home.api()
  await api.call('POST /v1/notes', {}, { body: 'Diary\nmarmalade' })
  const tags = [...'abcdefghijk']
  const photo = Buffer.concat([samplePicture('meadow.jpg'), Buffer.from('Elm Street')])
  await api.call('POST /v1/arrivals/files', { name: 'a.jpg' }, Readable.from(photo))
  const film = Buffer.from('\0\0\0\x0cftypqt  ')
  await api.call('POST /v1/arrivals/files', { name: 'b.mov' }, Readable.from(film))
  const body = 'Budget\nSee [[Diary]]. %%ask Ann%% [[a.jpg]] [[b.mov]]'
  const budget = { body, notebook: 'Clinic', tags }
  const { id } = await api.call('POST /v1/notes', {}, budget)
  machine.start([noteLink(id)])
  await machine.display.focus(await machine.display.window('Budget · Home · Quire'))
  await runCommand(machine, 'Move to collection')
  const page = await home.page()
  const dialog = page.getByRole('dialog')
  await expect(dialog).toContainText('From “Budget” to “Diary”')
  await expect(dialog).toContainText('“Budget”: comments')
  const named = dialog.getByRole('definition').getByRole('listitem')
  await expect(named).toHaveText(['Budget', 'Clinic', ...tags.slice(0, -1), 'a.jpg', 'b.mov'])
  await dialog.getByText('1 more').click()
  await dialog.getByLabel('Choose another notebook there').check()
  const notebook = dialog.getByRole('textbox', { name: 'Notebook' })
  await notebook.fill('Money/')
  await expect(dialog.getByRole('alert')).toContainText('needs text before and after')
  await notebook.fill('Money')
  await expect(named).toHaveText(['Budget', 'Money', ...tags, 'a.jpg', 'b.mov'])
  await expect(dialog.getByLabel('Keep the pictures’ location and metadata')).not.toBeChecked()
  const move = page.getByRole('button', { name: 'Move', exact: true })
  await expect(move).toBeDisabled()
  await dialog.getByLabel('Send them unchanged').check()
  await move.click()
  await expect.poll(() => titles(api)).toEqual(['Diary'])

  // The original is in Trash only once the copy outlasts a kill.
  await machine.killAll()
  expect(filesWith('marmalade', work, `${work}-window`)).toEqual([])
  expect(filesWith('Elm Street', work, `${work}-window`)).toEqual([])
  expect(filesWith('Clinic', work, `${work}-window`)).toEqual([])
  machine.start(['--collection=Work', '--background'])
  const { notes } = await (await reach(work)).call('GET /v1/notes')
  expect(notes).toMatchObject([{ title: 'Budget', notebook: 'Money' }])
})

test('a missing folder and a damaged list are reported, and the default collection opens', async ({
  machine,
}) => {
  const { display } = machine
  const work = await withWork(machine)
  rmSync(work, { recursive: true })
  writeFileSync(join(`${machine.notes}-collections`, 'collections.json'), '{"version":1,')
  const refused = machine.start([`--collection=${work}`, '--background'])
  await display.clickButton(0, 1)
  expect(await refused.ended).toBe(2)
  const page = await machine.start([], { showsPages: true }).page()
  await expect(page.getByText('The list of collections is damaged').first()).toBeVisible()
  expect(existsSync(work)).toBe(false)
})

test('a link that launches the app as on macOS opens only the collection that has its note', async ({
  machine,
}) => {
  const work = await withWork(machine)
  const stopped = machine.start(['--collection=Work', '--background'])
  const { id } = await (await reach(work)).call('POST /v1/notes', {}, { body: 'Budget' })
  await stopped.end()
  const home = Shell.start(machine, [], {
    argument: noteLink(id),
    // The event comes before `ready`, and the link is not among the arguments ("open-url" in Electron's docs/api/app.md).
    prepare: ({ app }, link) => {
      app.once('will-finish-launching', () => app.emit('open-url', new Event('open-url'), link))
      app.on('browser-window-created', () => console.log('window'))
    },
  })
  await machine.display.window('Budget · Work · Quire')
  await until(
    'the default collection to end or show itself',
    () => !home.app.isRunning || home.app.stdout !== '',
  )
  expect(home.app.stdout).toBe('')
  expect(await home.app.ended).toBe(0)
})
