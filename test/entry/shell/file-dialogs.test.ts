import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { afterAll, expect, test, vi } from 'vitest'
import { SettingsFile } from '../../../src-main/entry/shell/desktop-settings.ts'
import { askForFolder } from '../../../src-main/entry/shell/file-dialogs.ts'
import { saveFile } from '../../../src-main/entry/shell/files-out.ts'
import { print, saveDocument, savePdf, showSaved } from '../../../src-main/entry/shell/note-out.ts'
import { mayProposeTitles, refuseWhileLocked } from '../../../src-main/entry/shell/while-locked.ts'
import { app, BrowserWindow, dialog, shell, system } from './support/mock-electron.ts'

vi.mock('electron', () => import('./support/mock-electron.ts'))

const folder = mkdtempSync(join(tmpdir(), 'quire-dialogs-'))
afterAll(() => rmSync(folder, { recursive: true }))
system.home = folder
const window = new BrowserWindow({})
const sender = window.webContents
const owner = { contents: sender, settings: new SettingsFile(folder) }
const documents = app.getPath('documents')
const saveHtml = (by, title, html) => saveDocument(by, title, 'html', Buffer.from(html))

test('every file dialog belongs to the window that asked', async () => {
  new BrowserWindow({})
  window.minimize()
  sender.printToPDF = async () => Buffer.from('%PDF')
  const files = { content: async () => ({ info: { size: 1 }, stream: () => Readable.from(['a']) }) }
  await saveFile(owner, files, { hash: 'a'.repeat(64), name: 'lease.txt' })
  await saveHtml(owner, 'Plan', '<p>Plan</p>')
  await savePdf(owner, 'Plan')
  await askForFolder(owner)
  const having = (name) => ({ parent: sender.id, properties: expect.arrayContaining([name]) })
  expect(system.fileDialogs).toEqual([
    ...Array(3).fill(having('createDirectory')),
    having('openDirectory'),
  ])
})

test('a Word file is written from bytes, and from nothing else', async () => {
  await saveDocument(owner, 'Thesis', 'docx', Buffer.from('PK'))
  expect((await saveDocument(owner, 'Thesis', 'docx', 'text')).error.kind).toBe('malformed')
  expect((await saveDocument(owner, 'Thesis', 'exe', Buffer.from('MZ'))).error.kind).toBe(
    'malformed',
  )
  expect(readFileSync(join(documents, 'Thesis.docx'), 'utf8')).toBe('PK')
})

test('a window can show only the file that it has just saved', async () => {
  const showItemInFolder = vi.spyOn(shell, 'showItemInFolder')
  await saveDocument(owner, 'Offer', 'md', Buffer.from('# Offer'))
  await showSaved(sender, 'folder')
  expect((await showSaved(new BrowserWindow({}).webContents, 'folder')).ok).toBe(false)
  rmSync(join(documents, 'Offer.md'))
  expect((await showSaved(sender, 'folder')).error.message).toBe('The file was moved or deleted.')
  expect(showItemInFolder.mock.calls).toEqual([[join(documents, 'Offer.md')]])
})

test('a PDF holds what the page showed when it was asked for', async () => {
  let shown = 'Buy milk'
  sender.printToPDF = async () => Buffer.from(shown)
  const saved = savePdf(owner, 'Buy milk')
  shown = 'Private diary'
  await saved
  expect(readFileSync(join(documents, 'Buy milk.pdf'), 'utf8')).toBe('Buy milk')
})

test('a PDF that cannot be made is reported, and no other file is touched', async () => {
  for (const name of ['Trip.pdf', 'Trip.pdf.part']) writeFileSync(join(documents, name), 'mine')
  const before = readdirSync(documents)
  const filePath = join(documents, 'Trip.pdf')
  vi.spyOn(dialog, 'showSaveDialog').mockResolvedValueOnce({ canceled: false, filePath })
  vi.spyOn(dialog, 'showMessageBox').mockResolvedValueOnce({ response: 1 }) // Replace
  sender.printToPDF = () => Promise.reject(new Error('Printing failed'))
  expect((await savePdf(owner, 'Trip')).error.message).toContain('Printing failed')
  expect(readdirSync(documents)).toEqual(before)
  expect(readFileSync(join(documents, 'Trip.pdf'), 'utf8')).toBe('mine')
})

test.each([
  [true, ''],
  [false, 'Print job canceled'],
])('a print dialog that answers %j, %j is given the paper, and makes no PDF', async (...answer) => {
  sender.print = vi.fn((_options, done) => done(...answer))
  sender.printToPDF = vi.fn()
  expect(await print(sender, 'Plan')).toEqual({ ok: true, value: 'dialog' })
  expect(sender.print.mock.calls[0][0]).toHaveProperty('pageSize')
  expect(sender.printToPDF).not.toHaveBeenCalled()
})

test('a dialog that is answered while Quire is locked writes and chooses nothing', async () => {
  const before = readdirSync(documents)
  const shown = vi
    .spyOn(dialog, 'showMessageBox')
    .mockClear()
    .mockResolvedValueOnce({ response: 0 })
  vi.spyOn(dialog, 'showOpenDialog').mockResolvedValueOnce({ filePaths: [documents] })
  const answers = Promise.all([saveHtml(owner, 'Diary', '<p>Diary</p>'), askForFolder(owner)])
  refuseWhileLocked(true)
  expect(await answers.finally(() => refuseWhileLocked(null))).toEqual([
    { ok: true, value: null },
    null,
  ])
  expect(readdirSync(documents)).toEqual(before)
  expect(shown.mock.lastCall.at(-1).message).toBe('The file wasn’t saved')
})

test('a dialog that is answered after its window has gone says that nothing was saved', async () => {
  const before = readdirSync(documents)
  const shown = vi
    .spyOn(dialog, 'showMessageBox')
    .mockClear()
    .mockResolvedValueOnce({ response: 0 })
  const gone = new BrowserWindow({})
  const answer = saveHtml({ ...owner, contents: gone.webContents }, 'Diary', '<p>Diary</p>')
  gone.destroy()
  expect(await answer).toEqual({ ok: true, value: null })
  expect(readdirSync(documents)).toEqual(before)
  expect(shown.mock.lastCall.at(-1).message).toBe('The file wasn’t saved')
})

test('an encrypted collection proposes no title in a dialog that would outlast the lock', async () => {
  refuseWhileLocked(false)
  try {
    expect(['linux', 'win32', 'darwin'].map(mayProposeTitles)).toEqual([false, false, true])
    const { value } = await saveHtml(owner, 'Diary', '<p>Diary</p>')
    expect(value).toBe(process.platform === 'darwin' ? 'Diary.html' : 'Quire.html')
  } finally {
    refuseWhileLocked(null)
  }
})
