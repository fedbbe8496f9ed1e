/** What the shell says and stores for one of several collections, against a mock of Electron. */
import { existsSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { changeCollections } from '../../../src-main/entry/collections/changes.ts'
import {
  argumentsOfSibling,
  deviceOptions,
  withCollection,
} from '../../../src-main/entry/shell/arguments.ts'
import { openAtLogin, opensAtLogin } from '../../../src-main/entry/shell/login-item.ts'
import {
  appTitle,
  quickNoteCollection,
  quickNoteLabel,
  quitLabel,
  readOwnCollection,
} from '../../../src-main/entry/shell/own-collection.ts'

const home = realpathSync.native(mkdtempSync(join(tmpdir(), 'quire-own-')))
const defaultDir = join(home, 'Quire')
const registry = vi.hoisted(() => new Map<string, readonly string[]>())
vi.mock('electron', () => ({
  app: {
    getPath: () => home,
    setLoginItemSettings: ({ openAtLogin, args, name = 'Quire' }) =>
      openAtLogin ? registry.set(name, args) : registry.delete(name),
    getLoginItemSettings: () => ({
      openAtLogin: registry.has('Quire'),
      launchItems: [...registry.keys()].map((name) => ({ name, enabled: true })),
    }),
  },
}))

let work = ''
const { argv } = process
beforeAll(async () => {
  process.argv = ['quire']
  readOwnCollection(defaultDir, defaultDir)
  expect([appTitle(), quitLabel(), quickNoteLabel()]).toEqual(['Quire', 'Quit Quire', 'Quick note'])
  work = (await changeCollections(defaultDir, { kind: 'create', name: 'R&D' })).value
})
afterAll(() => {
  process.argv = argv
  rmSync(home, { recursive: true })
})

test('with two collections, dialogs and menus say which one they mean', () => {
  readOwnCollection(defaultDir, work)
  expect([appTitle(), quitLabel(), quickNoteLabel()]).toEqual([
    'R&D · Quire',
    'Quit “R&&D”',
    'Quick note in “My notes”',
  ])
})

test('a folder that is not on the list is named after itself, and takes its own quick notes', () => {
  readOwnCollection(defaultDir, join(home, 'trial'))
  expect([appTitle(), quickNoteCollection()]).toEqual(['trial · Quire', null])
})

test.each(['linux', 'win32', 'darwin'])(
  'on %s each collection starts at login by itself',
  (platform) => {
    const states = () =>
      [defaultDir, work].map((dataDir) => {
        readOwnCollection(defaultDir, dataDir)
        return opensAtLogin(platform)
      })
    const turn = (dataDir: string, on: boolean): void => {
      readOwnCollection(defaultDir, dataDir)
      openAtLogin(platform, on)
    }
    turn(work, true)
    expect(states()).toEqual([false, true])
    const folder = join(home, platform === 'linux' ? 'autostart' : 'Library/LaunchAgents')
    const [item] = existsSync(folder)
      ? readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'))
      : [[...registry.values()].join()]
    expect(item).toMatch(/--collection=.*r-d-1.*--background/)
    turn(defaultDir, true)
    expect(states()).toEqual([true, true])
    turn(work, false)
    expect(states()).toEqual([true, false])
    turn(defaultDir, false)
  },
)

test('another collection starts with this machine’s options, and none of this folder’s', () => {
  const own = [
    '.',
    '--no-sandbox',
    '--data-dir',
    'a',
    '--mirror=b',
    '--peer-port',
    '4711',
    '--public-address',
    'nas:4711',
  ]
  const once = ['--restore=c', '--quick-note', `quire-note:${'a'.repeat(32)}`, '--no-discovery']
  const kept = ['.', '--no-sandbox', '--no-discovery']
  expect(argumentsOfSibling([...own, ...once], work)).toEqual([...kept, `--collection=${work}`])
  expect(argumentsOfSibling([...kept, '--collection', 'Work'], null)).toEqual(kept)
})

test('a link stays the last argument when the collection is named by its folder', () => {
  const link = `quire-note:${'a'.repeat(32)}`
  const named = withCollection(['quire', '--collection', 'R&D', link], work)
  expect(named).toEqual(['quire', `--collection=${work}`, link])
})

test('a collection and a data folder cannot both be given', () => {
  const args = ['--collection=Work', '--data-dir=a']
  expect(deviceOptions(args, { from: home, dataDir: defaultDir }).ok).toBe(false)
})
