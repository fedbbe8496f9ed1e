/** What the shell does on macOS and Windows, against a mock of Electron. */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { afterAll, afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { parse } from 'yaml'
import { changeCollections } from '../../../src-main/entry/collections/changes.ts'
import { closingOf, quitQuestion } from '../../../src-main/entry/shell/closing.ts'
import { SettingsFile } from '../../../src-main/entry/shell/desktop-settings.ts'
import { fileServer } from '../../../src-main/entry/shell/file-server.ts'
import { lossQuestion } from '../../../src-main/entry/shell/flushing.ts'
import { keyRing } from '../../../src-main/entry/shell/key-ring.ts'
import { applyLanguage, systemTimeLocale } from '../../../src-main/entry/shell/language.ts'
import { openAtLogin, opensAtLogin } from '../../../src-main/entry/shell/login-item.ts'
import { readOwnCollection } from '../../../src-main/entry/shell/own-collection.ts'
import { preparePlatform } from '../../../src-main/entry/shell/platform-setup.ts'
import { Preferences } from '../../../src-main/entry/shell/preferences.ts'
import {
  failureQuestion,
  openErrorQuestion,
  openKeyQuestion,
} from '../../../src-main/entry/shell/problem.ts'
import { notice, showQuestion } from '../../../src-main/entry/shell/question.ts'
import { afterPack } from '../../../src-main/entry/shell/resources/after-pack.mjs'
import { currentLocale, setLanguage } from '../../../src-shared/i18n/translate.ts'
import {
  app,
  BrowserWindow,
  globalShortcut,
  safeStorage,
  system,
  systemPreferences,
} from './support/mock-electron.ts'

vi.mock('electron', () => import('./support/mock-electron.ts'))

const folder = mkdtempSync(join(tmpdir(), 'quire-platforms-'))
const builder = parse(readFileSync('electron-builder.yml', 'utf8'))
const { platform, argv, execPath } = process
const runOn = (value: string) => Object.defineProperty(process, 'platform', { value })
afterAll(() => rmSync(folder, { recursive: true }))
afterEach(() => {
  runOn(platform)
  process.argv = argv
  process.execPath = execPath
})
system.home = folder

test('on macOS a dialog never blocks the device, with a minimized window or with none', async () => {
  runOn('darwin')
  const minimized = new BrowserWindow({})
  minimized.minimize()
  for (const window of [null, minimized]) {
    const withdraw = new AbortController()
    const response = showQuestion(notice('Title', 'Detail'), window, withdraw.signal)
    // Without a parent, it would stop the event loop.
    expect(system.questions).toEqual([{ parent: expect.any(BrowserWindow) }])
    withdraw.abort()
    expect(await response).toBe('ok')
    expect(BrowserWindow.getAllWindows()).toEqual([minimized])
  }
})

test('a keychain that the user denies counts as no key ring', async () => {
  runOn('darwin')
  const { vault, caution } = await keyRing(safeStorage, 'darwin')
  expect([vault.name, caution === null]).toEqual(['file', false])
})

test('on macOS the app opts out of App Nap, from source and when packaged', () => {
  runOn('darwin')
  preparePlatform()
  expect(systemPreferences.setUserDefault).toHaveBeenCalledWith(
    'NSAppSleepDisabled',
    'boolean',
    true,
  )
  expect(builder.mac.extendInfo.NSAppSleepDisabled).toBe(true)
})

test('the macOS app is signed again after its fuses are changed', () => {
  expect(builder.electronFuses.resetAdHocDarwinSignature).toBe(true)
})

/** A Mach-O file with one other load command before its UUID, which is at byte 56. */
function executable(cpuType: number): Buffer {
  const words = [0xfeedfacf, cpuType, 0, 2, 2, 40, 0, 0, 0x2a, 16, 1, 2, 0x1b, 24, 7, 7, 7, 7, 9]
  return Buffer.from(Uint32Array.from(words).buffer)
}

async function pack(id: string, bytes: Buffer): Promise<Buffer> {
  const path = join(folder, 'Quire.app/Contents/MacOS/Quire')
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, bytes)
  const packager = { appInfo: { id, productFilename: 'Quire' } }
  await afterPack({ electronPlatformName: 'darwin', appOutDir: folder, packager })
  return readFileSync(path)
}

test('packing gives the macOS executable a stable UUID of its own, and changes nothing else', async () => {
  expect(builder.afterPack).toBe('src-main/entry/shell/resources/after-pack.mjs')
  const arm = executable(0x100000c)
  const intel = executable(0x1000007)
  const packed = await pack('app.quire.Quire', arm)
  const rest = (file: Buffer) => [file.subarray(0, 56), file.subarray(72)]
  expect(rest(packed)).toEqual(rest(arm))
  expect(packed).not.toEqual(arm)
  expect(await pack('app.quire.Quire', packed)).toEqual(packed)
  expect(await pack('app.other', arm)).not.toEqual(packed)

  const fatWords = [0xcafebabe, 2, 0, 0, 48, 76, 0, 0, 0, 124, 76, 0]
  const header = Buffer.from(Uint32Array.from(fatWords).buffer).swap32()
  expect(await pack('app.quire.Quire', Buffer.concat([header, arm, intel]))).toEqual(
    Buffer.concat([header, packed, await pack('app.quire.Quire', intel)]),
  )
  await expect(pack('app.quire.Quire', Buffer.alloc(80))).rejects.toThrow('not 64-bit Mach-O')
})

test('on Windows a data folder with a space is quoted once in the command that runs at login', () => {
  process.argv = ['quire', '--data-dir', '/my notes']
  process.execPath = 'quire.exe'
  openAtLogin('win32', true)
  expect([...system.loginCommands.values()]).toEqual([
    `quire.exe "--data-dir=${resolve('/my notes')}" --background`,
  ])
  expect(opensAtLogin('win32')).toBe(true)
})

test.for(['C:\\Program Files\\Quire\\Quire.exe', 'C:\\Quire\\Quire.exe'])(
  'on Windows the start at login of a second collection is turned on and off, for %s',
  async (path) => {
    const home = mkdtempSync(join(folder, 'home-'))
    const work = (await changeCollections(home, { kind: 'create', name: 'Work' })).value
    onTestFinished(() => readOwnCollection(folder, folder))
    process.execPath = path
    readOwnCollection(home, home)
    openAtLogin('win32', true)
    readOwnCollection(home, work)
    for (const isOn of [false, true, false]) {
      openAtLogin('win32', isOn)
      expect(opensAtLogin('win32')).toBe(isOn)
    }
    readOwnCollection(home, home)
    expect(opensAtLogin('win32')).toBe(true)
  },
)

test.for(['darwin', 'win32'])(
  'on %s the formats are the system’s, whatever its language',
  (name) => {
    runOn(name)
    system.locale = 'de-DE'
    expect(systemTimeLocale()).toBe('de-DE')
  },
)

test('on Windows Ctrl-C quits cleanly', () => {
  runOn('win32')
  const once = vi.spyOn(process, 'once').mockReturnValue(process)
  preparePlatform()
  const [[signal, listener]] = once.mock.calls
  once.mockRestore()
  listener()
  expect(signal).toBe('SIGINT')
  expect(app.quit).toHaveBeenCalledOnce()
})

test('on Windows only the installed app has the installer’s id', () => {
  runOn('win32')
  const once = vi.spyOn(process, 'once').mockReturnValue(process)
  onTestFinished(() => once.mockRestore())
  for (const isPackaged of [true, false]) {
    Object.assign(app, { isPackaged, setAsDefaultProtocolClient: vi.fn() })
    preparePlatform()
    expect(app.setAppUserModelId.mock.lastCall?.[0] === builder.appId).toBe(isPackaged)
  }
})

test('the packaged app takes its About icon from outside the archive', () => {
  app.isPackaged = true
  Object.assign(process, { resourcesPath: '/opt/Quire/resources' })
  const built = '/opt/Quire/resources/app.asar/dist'
  new Preferences({
    settings: new SettingsFile(folder),
    windows: { front: null },
    notes: folder,
    built,
  }).apply()
  app.isPackaged = false
  expect(app.setAboutPanelOptions).toHaveBeenLastCalledWith(
    expect.objectContaining({ iconPath: join('/opt/Quire/resources/icon.png') }),
  )
})

test('a shortcut that a Wayland desktop refuses later is turned off, and the user is told', async () => {
  const settings = new SettingsFile(mkdtempSync(join(folder, 'shortcut-')))
  settings.change({ quickNoteKeys: true })
  const front = new BrowserWindow()
  onTestFinished(() => {
    front.destroy()
    system.questions.length = 0
    globalShortcut.removeAllListeners()
  })
  new Preferences({ settings, windows: { front, all: [] }, notes: folder, built: folder }).apply()
  const [accelerator] = globalShortcut.register.mock.lastCall
  globalShortcut.emit('registration-resolved', accelerator, true)
  expect(settings.get().quickNoteKeys).toBe(true)
  globalShortcut.emit('registration-resolved', accelerator, false)
  expect(settings.get().quickNoteKeys).toBe(false)
  expect(globalShortcut.unregister).toHaveBeenCalledWith(accelerator)
  await expect.poll(() => system.questions).toHaveLength(1)
})

test('web images use the proxy that the system names', async () => {
  const setProxyResolver = vi.fn()
  fileServer({ setProxyResolver })
  system.proxy = 'PROXY cache.example:3128'
  const [[proxyFor]] = setProxyResolver.mock.calls
  expect(await proxyFor('https://example.com/')).toEqual({ host: 'cache.example', port: 3128 })
})

test('the shell uses the chosen language, else the first supported system language', async () => {
  onTestFinished(() => setLanguage('en', {}))
  system.languages = ['fr-FR', 'de-AT', 'en-GB']
  await applyLanguage('system')
  expect(currentLocale()).toBe('de')
  await Promise.all([applyLanguage('zh-Hans'), applyLanguage('en')])
  expect(currentLocale()).toBe('en')
})

test('every text of the dialogs comes from the catalog', () => {
  setLanguage('en-XA', {})
  onTestFinished(() => setLanguage('en', {}))
  const closing = { keepsRunning: 'ask', hasKeys: true, unsentDetail: '⟦whom⟧' }
  const questions = [
    closingOf({ ...closing, hasTray: true, others: 1, unsent: 2 }),
    closingOf({ ...closing, hasTray: false, others: 0, unsent: 0 }),
    closingOf({ ...closing, hasTray: false, canMinimize: true, others: 0, unsent: 0 }),
    quitQuestion({ ...closing, unsent: 1 }),
    lossQuestion({ notes: 2, why: '⟦why⟧' }),
    failureQuestion(new Error('⟦why⟧'), true),
    failureQuestion(new Error('⟦why⟧'), false),
    openErrorQuestion({ kind: 'damaged', message: '⟦why⟧' }, 'linux'),
    ...['linux', 'darwin', 'win32'].flatMap((each) => [
      openKeyQuestion(each),
      openErrorQuestion({ kind: 'locked', message: '' }, each),
    ]),
  ]
  const texts = questions.flatMap(({ message, detail, choices }) => [
    message,
    ...detail.split('\n\n'),
    ...choices.map(([label]) => label),
  ])
  expect(texts.filter((text) => !/^⟦.*⟧$/.test(text))).toEqual([])
})

test('a stray space or Enter neither stores the key in a file nor replaces it', () => {
  expect(openKeyQuestion('linux').usual).toBe('again')
  expect(openErrorQuestion({ kind: 'locked', message: '' }, 'linux').usual).toBe('again')
})
