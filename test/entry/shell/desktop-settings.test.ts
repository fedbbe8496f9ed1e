import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { autostartEntry } from '../../../src-main/entry/shell/autostart-entry.ts'
import { defaultSettings, SettingsFile } from '../../../src-main/entry/shell/desktop-settings.ts'

const folders: string[] = []
afterEach(() => {
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true })
})

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quire-settings-'))
  folders.push(folder)
  return folder
}

test('settings survive a restart', () => {
  const folder = newFolder()
  const note = '0123456789abcdef0123456789abcdef'
  const bounds = { x: 1, y: 2, width: 800, height: 600 }
  const windows = [{ bounds, maximised: false, fullScreen: true, note }]
  new SettingsFile(folder).change({ keepsRunning: 'no', windows })
  expect(new SettingsFile(folder).get()).toEqual({
    ...defaultSettings,
    keepsRunning: 'no',
    windows,
  })
})

test('the settings of 0.4.0 are kept, and reminders are on', () => {
  const folder = newFolder()
  const old = {
    keepsRunning: 'yes',
    spelling: true,
    quickNoteKeys: true,
    colours: 'dark',
    language: 'de',
    shortcuts: {},
    isOpenKeyAgreed: true,
    windows: [],
  }
  writeFileSync(join(folder, 'desktop.json'), JSON.stringify(old))
  const settings = new SettingsFile(folder)
  expect(settings.get()).toEqual({ ...old, reminders: true, folders: {}, asksBeforeQuitting: true })
  settings.change({ reminders: false })
  const stored = JSON.parse(readFileSync(join(folder, 'desktop.json'), 'utf8'))
  expect(stored).toEqual({
    ...old,
    version: 3,
    reminders: false,
    folders: {},
    asksBeforeQuitting: true,
  })
})

test('the settings of version 2 are kept, and quitting asks about unsynced edits', () => {
  const folder = newFolder()
  const old = { keepsRunning: 'no', reminders: false, folders: { export: 'Documents' } }
  writeFileSync(join(folder, 'desktop.json'), JSON.stringify({ version: 2, ...old }))
  expect(new SettingsFile(folder).get()).toMatchObject({ ...old, asksBeforeQuitting: true })
})

test('unreadable or unwritable settings do not stop the app', () => {
  const folder = newFolder()
  writeFileSync(join(folder, 'desktop.json'), '{"spelling": tr')
  expect(new SettingsFile(folder).get()).toEqual(defaultSettings)
  const invalid = { spelling: 'yes', colours: 'pink', windows: [7] }
  writeFileSync(join(folder, 'desktop.json'), JSON.stringify({ ...invalid, language: 'de' }))
  expect(new SettingsFile(folder).get()).toEqual({ ...defaultSettings, language: 'de' })
  const nowhere = new SettingsFile(join(folder, 'missing'))
  nowhere.change({ spelling: true })
  expect(nowhere.get().spelling).toBe(true)
})

test('on Linux the autostart entry works for any folder name', () => {
  const exec = (...command: string[]) => /^Exec=(.*)$/m.exec(autostartEntry(command))?.[1]
  expect(exec('/opt/Quire/quire', '--background')).toBe('"/opt/Quire/quire" "--background"')
  expect(exec('/home/a/100 % "$x"/q')).toBe(String.raw`"/home/a/100 %% \\"\\$x\\"/q"`)
})
