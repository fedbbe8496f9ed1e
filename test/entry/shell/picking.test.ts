/** File dialogs and the clipboard, with scripted answers. */
import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import * as fc from 'fast-check'
import { afterAll, afterEach, beforeEach, expect, test, vi } from 'vitest'
import { SettingsFile } from '../../../src-main/entry/shell/desktop-settings.ts'
import { askForFolder, askWhereToSave } from '../../../src-main/entry/shell/file-dialogs.ts'
import { pickFiles, picksMax, readPicked } from '../../../src-main/entry/shell/files-in.ts'
import { saveAs } from '../../../src-main/entry/shell/files-out.ts'
import { copyText } from '../../../src-main/entry/shell/outside.ts'
import { pickOnDesktop } from '../../../src-renderer/bridge/picked-files.ts'
import { fromPicker } from '../../../src-renderer/features/import/chosen-files.ts'
import { batchesOf } from '../../../src-renderer/features/import/sending.ts'
import { pickedBytesMax } from '../../../src-shared/ipc/desktop.ts'
import { cases } from '../../support/volume.ts'

const { dialog, clipboard, app } = vi.hoisted(() => ({
  dialog: { showSaveDialog: vi.fn(), showOpenDialog: vi.fn(), showMessageBox: vi.fn() },
  clipboard: { writeText: vi.fn() },
  app: { getPath: vi.fn() },
}))
vi.mock('electron', () => {
  const window = { isVisible: () => true, isMinimized: () => false, isDestroyed: () => false }
  return { dialog, clipboard, app, BrowserWindow: { fromWebContents: () => window } }
})

const root = mkdtempSync(join(tmpdir(), 'quire-picking-'))
const { platform } = process
const runOn = (value: string) => Object.defineProperty(process, 'platform', { value })
const zip = { use: 'export', name: 'Quire.zip', format: { name: 'Zip', ending: 'zip' } } as const
let home: string
let owner: { contents: object; settings: SettingsFile }

function reset(): void {
  vi.resetAllMocks()
  home = mkdtempSync(join(root, 'home-'))
  owner = { contents: {}, settings: new SettingsFile(home) }
  app.getPath.mockImplementation((name) => join(home, name))
  runOn('linux')
}
beforeEach(reset)
afterEach(() => runOn(platform))
afterAll(() => rmSync(root, { recursive: true }))

function write(path: string, content: string): string {
  mkdirSync(join(home, path, '..'), { recursive: true })
  writeFileSync(join(home, path), content)
  return join(home, path)
}

function pick(purpose: string, ...filePaths: string[]) {
  dialog.showOpenDialog.mockResolvedValue({ filePaths })
  return pickFiles(owner, { purpose, endings: ['.md'] })
}

test('a save replaces only the file that the user agreed to replace', async () => {
  const names = ['notes', 'notes.zip', 'notes.ZIP', 'v1.2', 'v1.2.zip', 'Übersicht.zip']
  const tries = fc.array(fc.record({ name: fc.constantFrom(...names), agrees: fc.boolean() }), {
    maxLength: 3,
  })
  const property = fc.property(fc.subarray(names), tries, async (existing, typed) => {
    reset()
    for (const name of existing) write(name, 'mine')
    const left = [...typed]
    const agreed: string[] = []
    let current = left[0]
    dialog.showSaveDialog.mockImplementation(async () => {
      current = left.shift()
      return { canceled: current === undefined, filePath: join(home, current?.name ?? '') }
    })
    dialog.showMessageBox.mockImplementation(async (_window, { message, buttons }) => {
      if (current.agrees) agreed.push(/“(.*)”/.exec(message)[1].toLowerCase())
      return { response: buttons.indexOf(current.agrees ? 'Replace' : 'Cancel') }
    })
    const { value: saved } = await saveAs(owner, zip, Readable.from(['new']))
    for (const name of existing.filter((each) => !agreed.includes(each.toLowerCase()))) {
      expect(readFileSync(join(home, name), 'utf8')).toBe('mine')
    }
    if (saved === null) return void expect(agreed).toEqual([])
    expect(saved).toMatch(/\.zip$/i)
    expect(readFileSync(join(home, saved), 'utf8')).toBe('new')
  })
  await fc.assert(property, cases(60, 4))
})

test.each(['darwin', 'win32'])(
  'on %s the system’s own question is not repeated',
  async (system) => {
    runOn(system)
    const filePath = write('Quire.zip', 'mine')
    dialog.showSaveDialog.mockResolvedValue({ canceled: false, filePath })
    expect(await askWhereToSave(owner, zip)).toBe(filePath)
    expect(dialog.showMessageBox).not.toHaveBeenCalled()
  },
)

test('each kind of dialog opens where it was last used, also after a restart, unless that folder is gone', async () => {
  const shownIn = (show) => show.mock.lastCall[1].defaultPath
  await pick('attach', write('Photos/map.png', ''))
  expect(shownIn(dialog.showOpenDialog)).toBe(join(home, 'documents'))
  await pick('import-files', write('Old/Trip.md', ''))
  owner = { ...owner, settings: new SettingsFile(home) }
  expect(await pick('picture')).toBeNull()
  expect(shownIn(dialog.showOpenDialog)).toBe(join(home, 'Photos'))
  await pick('replacement')
  expect(shownIn(dialog.showOpenDialog)).toBe(join(home, 'Photos'))
  expect(dialog.showOpenDialog.mock.lastCall[1].properties).toEqual(['openFile'])
  await pick('import-folder')
  expect(shownIn(dialog.showOpenDialog)).toBe(join(home, 'Old'))
  await askForFolder(owner)
  expect(shownIn(dialog.showOpenDialog)).toBe(join(home, 'documents'))
  rmSync(join(home, 'Photos'), { recursive: true })
  await pick('attach')
  expect(shownIn(dialog.showOpenDialog)).toBe(join(home, 'documents'))

  write('downloads/a b.pdf', 'mine')
  dialog.showSaveDialog.mockResolvedValue({ canceled: true, filePath: '' })
  await askWhereToSave(owner, { use: 'save', name: 'a/b.pdf' })
  expect(shownIn(dialog.showSaveDialog)).toBe(join(home, 'downloads/a b-2.pdf'))
})

test('a picked folder is sent under its name, with its paths and times', async () => {
  write('My vault/Recipes/Soup.md', 'Leeks')
  write('My vault/Empty.md', '')
  write('My vault/.obsidian/app.json', '{}')
  write('My vault/.obsidian/plugins/any/main.js', 'code')
  const desktop = {
    pickFiles: () => pick('import-folder', join(home, 'My vault')),
    readPicked: (part) => readPicked(owner.contents, part),
  }
  const sent = []
  const files = fromPicker(await pickOnDesktop(desktop, {}))
  for await (const { parts } of batchesOf(files, expect.unreachable)) sent.push(...parts)
  const part = (path: string, text: string) => ({
    source: 'My vault',
    path,
    bytes: btoa(text),
    from: 0,
    isLast: true,
    modifiedAt: expect.stringMatching(/^20\d\d-/),
  })
  expect(sent).toEqual([
    part('.obsidian/app.json', '{}'),
    part('Empty.md', ''),
    part('Recipes/Soup.md', 'Leeks'),
  ])
})

test('a file that changed or vanished after it was picked is not read', async () => {
  const paths = [write('grows.txt', 'Leeks'), write('goes.txt', 'Leeks')]
  const picked = await pick('attach', ...paths)
  const readAll = () =>
    Promise.all(picked.map(({ key }) => readPicked(owner.contents, { key, from: 1, length: 3 })))
  expect((await readAll()).map((bytes) => Buffer.from(bytes).toString())).toEqual(['eek', 'eek'])
  appendFileSync(paths[0], ' and potatoes')
  rmSync(paths[1])
  expect(await readAll()).toEqual([null, null])
})

test('a window reads only what it picked lately, a limited part at a time', async () => {
  const path = write('large.bin', 'x'.repeat(pickedBytesMax + 1))
  const [{ key }] = await pick('attach', path)
  const part = { key, from: 0, length: 1 }
  expect(await readPicked({}, part)).toBeNull()
  expect(await readPicked(owner.contents, { ...part, key: path })).toBeNull()
  expect((await readPicked(owner.contents, { ...part, length: pickedBytesMax })).length).toBe(
    pickedBytesMax,
  )
  await expect(
    readPicked(owner.contents, { ...part, length: pickedBytesMax + 1 }),
  ).rejects.toThrow()
  for (let picks = 1; picks < picksMax; picks++) await pick('attach', path)
  expect(await readPicked(owner.contents, part)).toHaveLength(1)
  await pick('attach', path)
  expect(await readPicked(owner.contents, part)).toBeNull()
})

test('a clipboard that rejects is reported, and one that returns nothing is not', async () => {
  await copyText('https://example.org/')
  expect(dialog.showMessageBox).not.toHaveBeenCalled()
  clipboard.writeText.mockRejectedValue(new Error('The clipboard is busy'))
  dialog.showMessageBox.mockResolvedValue({ response: 0 })
  await copyText('https://example.org/')
  expect(dialog.showMessageBox.mock.lastCall.at(-1).detail).toContain('The clipboard is busy')
})
