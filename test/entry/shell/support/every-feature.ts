/** Uses each feature of the real app once, with a marker word of its own, and finds those words on the machine's disk. */
import { randomUUID } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { Readable } from 'node:stream'
import { expect, type Page } from '@playwright/test'
import { reminderFile } from '../../../../src-main/entry/shell/reminder-file.ts'
import { noteHash } from '../../../../src-shared/ipc/note-address.ts'
import { zipOf } from '../../../features/import/exports.ts'
import { filesWithWord } from '../../../support/marker-words.ts'
import { pdfOf } from '../../../support/sample-pdfs.ts'
import { samplePicture } from '../../../support/sample-pictures.ts'
import type { Machine } from './machine.ts'
import { inEditor, listed, pasteFiles } from './page.ts'
import type { Shell } from './shell.ts'

const kinds = [
  ...['title', 'text', 'tag', 'inlinetag', 'notebook', 'emptynotebook', 'propertyname', 'property'],
  ...['heading', 'task', 'reminder', 'daily', 'search', 'savedsearch', 'searchname', 'snippet'],
  ...['canvasname', 'card', 'viewname', 'drawing', 'filename', 'filetext', 'pdfname', 'pdftext'],
  ...['picturename', 'version', 'renamed', 'trashed', 'importname', 'imported', 'mirrored'],
  ...['quicknote', 'draft', 'unconfirmed', 'clip', 'assistant', 'folder', 'dictionary'],
]

/** No marker is part of another. `receipt.png` shows the last one. */
export const marker: Record<string, string> = {
  ...Object.fromEntries(kinds.map((kind) => [kind, `zq${kind}xv`])),
  picture: 'loaves',
}

function* filesUnder(folder: string, home: string): Generator<[string, Buffer]> {
  // A running app removes files at any time.
  const unlessGone = <T>(read: () => T, fallback: T): T => {
    try {
      return read()
    } catch (error) {
      if (error.code !== 'ENOENT') throw error
      return fallback
    }
  }
  for (const entry of unlessGone(() => readdirSync(folder, { withFileTypes: true }), [])) {
    const path = join(folder, entry.name)
    const none = Buffer.alloc(0)
    yield [relative(home, path), entry.isFile() ? unlessGone(() => readFileSync(path), none) : none]
    if (entry.isDirectory()) yield* filesUnder(path, home)
  }
}

/** For each marker in the data folder, the profile or the temporary folder, its files, from the home folder on. */
export function markersOn(machine: Machine, except: readonly string[] = []) {
  const { home, notes, profile, env } = machine
  const files = [notes, profile, env.TMPDIR]
    .flatMap((folder) => [...filesUnder(folder, home)])
    .filter(([path]) => !except.includes(join(home, path)))
  const found = Object.entries(marker).map(([kind, word]) => [kind, filesWithWord(files, word)])
  return Object.fromEntries(found.filter(([, paths]) => paths.length > 0))
}

interface Scene {
  readonly machine: Machine
  readonly shell: Shell
  readonly page: Page
}

const lineWith = (page: Page, hasText: string) => page.locator('.cm-line', { hasText })

async function show(page: Page, id: string, text: string): Promise<void> {
  await page.evaluate((hash) => void location.assign(hash), noteHash(id))
  await inEditor(page, text)
}

async function closeDialog(page: Page): Promise<void> {
  await page.keyboard.press('Escape')
  await page.locator('dialog[open]').waitFor({ state: 'hidden' })
}

async function answerDialog(page: Page, text: string): Promise<void> {
  const dialog = page.locator('dialog[open]')
  await dialog.locator('input').first().fill(text)
  await page.keyboard.press('Enter')
  await dialog.waitFor({ state: 'hidden' })
}

const body = `---
${marker.propertyname}: ${marker.property}
---
# ${marker.heading}

About #${marker.inlinetag}

- [ ] ${marker.task}

\`\`\`base
views:
  - {type: table, name: ${marker.viewname}}
\`\`\`

The end`

/** Returns the note's id. */
async function writeNote({ shell, page }: Scene): Promise<string> {
  const api = await shell.app.api()
  const { title, tag, notebook } = marker
  const fields = { title, body, tags: [`${tag}/inner`], notebook: `${notebook}/Inner` }
  const { id } = await api.call('POST /v1/notes', {}, fields)
  await show(page, id, 'The end')
  await page.getByRole('grid').waitFor()
  await lineWith(page, 'The end').click()
  await page.keyboard.press('End')
  await page.keyboard.type(` ${marker.text} ${marker.version}\n`)
  await expect.poll(async () => (await shell.app.texts()).join()).toContain(marker.version)
  await api.call('POST /v1/notes/{id}/replace', { id }, { find: marker.version, replace: 'new' })
  await shell.choose('app', 'note.history')
  await page.getByRole('dialog').getByText(marker.text).first().waitFor()
  await closeDialog(page)
  return id
}

async function attachFiles({ machine, shell, page }: Scene): Promise<void> {
  const api = await shell.app.api()
  await lineWith(page, marker.text).click()
  await page.keyboard.press('Control+End')
  const pdf = `${marker.pdfname}.pdf`
  const picture = `${marker.picturename}.png`
  await pasteFiles(page, [
    { name: `${marker.filename}.txt`, type: 'text/plain', content: marker.filetext },
    { name: pdf, type: 'application/pdf', content: pdfOf([marker.pdftext]) },
    { name: picture, type: 'image/png', content: samplePicture('receipt.png') },
  ])
  await page.getByRole('img', { name: picture }).waitFor()
  await page.getByRole('button', { name: `Open ${pdf}` }).click()
  await page.locator('.textLayer', { hasText: marker.pdftext }).waitFor()
  await page.getByRole('button', { name: 'Open outside Quire' }).click()
  await shell.app.until('the copy', () => machine.opened().length === 1)
  await page.getByRole('button', { name: 'Go back' }).click()
  await api.call('PUT /v1/picture-text', {}, { languages: ['eng'] })
  for (const query of [marker.pdftext, marker.picture]) {
    await shell.app.until(`${query} to be found`, async () => {
      const { notes } = await api.call('GET /v1/search', { query, pictures: true })
      return notes.length > 0
    })
  }
}

async function saveAndPrint({ machine, shell, page }: Scene): Promise<void> {
  const { display, home } = machine
  const folder = join(home, marker.folder)
  mkdirSync(folder)
  await shell.run(({ app }, path) => app.setPath('documents', path), folder)
  const hasSaved = (ending: string) =>
    readdirSync(folder).some((name) => name.endsWith(`.${ending}`))
  for (const [command, ending] of [
    ['pdf', 'pdf'],
    ['word', 'docx'],
    ['html', 'html'],
  ]) {
    await shell.choose('app', `note.${command}`)
    await page.getByRole('button', { name: 'Save', exact: true }).click()
    await display.acceptFileDialog()
    await shell.app.until(ending, () => hasSaved(ending))
    await page.getByRole('button', { name: 'Done' }).click()
  }
  await shell.choose('app', 'files.export')
  await display.acceptFileDialog()
  await shell.app.until('the zip', () => hasSaved('zip'))
  await shell.choose('app', 'note.print')
  await page.locator('dialog .button.main', { hasText: 'Print' }).click()
  await shell.app.until('the printed copy', () => machine.opened().length === 2)
}

async function drawAndArrange({ shell, page }: Scene): Promise<void> {
  await shell.choose('app', 'canvas.new')
  await answerDialog(page, marker.canvasname)
  await expect(page.locator('.canvas-surface')).toBeFocused()
  await page.keyboard.press('n')
  await expect(page.getByLabel('Card text')).toBeFocused()
  await page.keyboard.type(marker.card)
  await page.keyboard.press('Escape')
  await shell.choose('app', 'drawing.new')
  const editor = page.locator('.excalidraw-wysiwyg')
  await expect(async () => {
    if (!(await editor.isVisible())) await page.locator('canvas.interactive').dblclick()
    await expect(editor).toBeFocused({ timeout: 2_000 })
  }).toPass()
  await page.keyboard.type(marker.drawing)
  await page.keyboard.press('Escape')
  await expect.poll(async () => (await shell.app.texts()).join()).toContain(marker.drawing)
}

/** What needs no window. */
async function useDevice({ machine, shell }: Scene, id: string): Promise<void> {
  const api = await shell.app.api()
  const append = (to: string, text: string, client = api) =>
    client.call('POST /v1/notes/{id}/append', { id: to }, { text })
  await append((await api.call('POST /v1/daily', {}, {})).id, marker.daily)
  await append(id, marker.assistant, api.actingFor({ id: randomUUID(), client: 'Claude' }))
  const html = `<title>Page</title><article><p>${`${marker.clip} and more. `.repeat(40)}</p></article>`
  await api.call('POST /v1/clips', {}, { html, url: 'https://example.invalid/page' })
  const zip = zipOf({ [`${marker.importname}.md`]: marker.imported })
  await api.call('POST /v1/import', { name: `${marker.importname}.zip` }, Readable.from([zip]))
  const gone = await api.call('POST /v1/notes', {}, { title: 'Old', body: marker.trashed })
  await api.call('POST /v1/notes/{id}/rename', { id: gone.id }, { name: marker.renamed })
  await api.call('DELETE /v1/notes/{id}', { id: gone.id })

  const mirror = join(machine.home, marker.folder, 'Mirror')
  mkdirSync(mirror)
  await api.call('PUT /v1/mirror', {}, { folder: mirror })
  await shell.app.until('the mirror', () => existsSync(join(mirror, marker.notebook)))
  writeFileSync(join(mirror, `${marker.mirrored}.md`), marker.mirrored)
  await expect.poll(async () => (await shell.app.texts()).join()).toContain(marker.mirrored)
  const backups = join(machine.home, marker.folder, 'Backups')
  const { path } = await api.call('POST /v1/backups', {}, { folder: backups })
  await api.call('POST /v1/backups/verify', {}, { path })
}

async function beReminded({ shell, page }: Scene): Promise<void> {
  const due = await page.evaluate(() => new Date(Date.now() - 60_000).toLocaleString('sv'))
  await shell.remind(`- [ ] ${marker.reminder} ⏰ ${due.slice(0, 16)}`)
  await page.locator('.reminder-notice', { hasText: marker.reminder }).waitFor()
  await shell.choose('app', 'go.tasks')
  await page.getByText(marker.task).first().waitFor()
}

async function writeQuickNote({ shell }: Scene): Promise<void> {
  await shell.choose('tray', 'Quick note')
  const quick = await shell.opened(1)
  await quick.locator('.cm-content').pressSequentially(marker.quicknote)
  await expect.poll(async () => (await shell.app.texts()).join()).toContain(marker.quicknote)
  await shell.run(({ windows }) => void windows()[1].close())
  await shell.until('the quick note to close', ({ windows }) => windows().length === 1)
}

/** What only the window's local storage holds. `expectArranged` finds it again. */
async function arrangeWindow({ shell, page }: Scene, id: string): Promise<void> {
  await shell.choose('app', 'notebook.new')
  await answerDialog(page, marker.emptynotebook)
  await shell.choose('app', 'show.all')
  const search = page.getByLabel('Search all notes')
  await search.fill(marker.savedsearch)
  await page.getByRole('button', { name: 'Save this search' }).click()
  await answerDialog(page, marker.searchname)
  await search.fill(marker.search)
  await search.fill('')
  await shell.choose('app', 'look.appearance')
  await page.locator('.snippet textarea').fill(`.${marker.snippet} { color: red }`)
  await closeDialog(page)
  await shell.choose('app', 'go.graph')
  await page.getByRole('heading', { name: 'Graph' }).waitFor()
  await shell.choose('app', 'tab.new')
  await page
    .getByRole('dialog')
    .getByRole('option', { name: /^New note/ })
    .click()
  await page.getByRole('tab', { name: 'New note' }).waitFor()
  await show(page, id, marker.text)
  await expectArranged(page)
}

export async function expectArranged(page: Page): Promise<void> {
  const sidebar = page.locator('[data-pane="sidebar"]')
  await expect(sidebar).toContainText(marker.searchname)
  await expect(sidebar).toContainText(marker.emptynotebook)
  // A window that was killed while it worked on a note opens another one in its tab.
  const tabs = page.getByRole('tablist', { name: 'Tabs' }).getByRole('tab')
  await expect(tabs).toHaveText(['Graph', /^zq/])
  const stored = () => page.evaluate(() => Object.values(localStorage).join())
  await expect.poll(stored).toContain(marker.snippet)
}

/** The device never gets these keys, so only the session storage takes them over the reload. */
async function typeUnconfirmed({ shell, page }: Scene): Promise<void> {
  await lineWith(page, marker.text).click()
  await shell.run(({ windows }) => {
    const { ipc } = windows()[0].webContents
    ipc.handle('call', () => new Promise(() => undefined))
  })
  await page.keyboard.press('End')
  await page.keyboard.type(` ${marker.unconfirmed}`)
  const stored = () => page.evaluate(() => Object.values(sessionStorage).join())
  await expect.poll(stored).toContain(marker.unconfirmed)
  expect((await shell.app.texts()).join()).not.toContain(marker.unconfirmed)
  await shell.run(({ windows }) => {
    const { webContents } = windows()[0]
    webContents.once('did-navigate', () => webContents.ipc.removeHandler('call'))
    webContents.reload()
  })
  await expect.poll(async () => (await shell.app.texts()).join()).toContain(marker.unconfirmed)
  await inEditor(page, marker.unconfirmed)
}

/** Before the first start: a tray, no printer, and reminders from before the start on. */
export function prepareMachine(machine: Machine): void {
  machine.addTray()
  machine.env.CUPS_SERVER = join(machine.home, 'no-cups.sock')
  machine.configure({})
  reminderFile(machine.profile).change({ since: '2020-01-01T00:00' })
}

/** Two copies are handed to other programs: see `Machine.opened`. */
export async function useEveryFeature(scene: Scene): Promise<void> {
  const { shell, page } = scene
  const id = await writeNote(scene)
  await listed(page, marker.title)
  await attachFiles(scene)
  await saveAndPrint(scene)
  await drawAndArrange(scene)
  await useDevice(scene, id)
  await beReminded(scene)
  await writeQuickNote(scene)
  await arrangeWindow(scene, id)
  await typeUnconfirmed(scene)
  await shell.run(
    ({ windows }, word) => windows()[0].webContents.session.addWordToSpellCheckerDictionary(word),
    marker.dictionary,
  )
  await page.getByRole('button', { name: 'Tag', exact: true }).click()
  await page.keyboard.type(marker.draft)
  const drafts = () => page.evaluate(() => globalThis.quire.call('drafts/list', null))
  await expect.poll(async () => JSON.stringify(await drafts())).toContain(marker.draft)
}
