/** [K10] Backups into a folder whose files a sync client holds open. Waiting takes virtual time. */
import { existsSync, mkdtempSync, promises, readdirSync, rmSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { intervalMs } from '../../../src-main/features/backup/backup-state.ts'
import { Backups, checkMs } from '../../../src-main/features/backup/backups.ts'
import { setOf } from '../../../src-main/features/backup/folder.ts'
import {
  cleaningMsMax,
  Patience,
  pauseMs,
  writingMsMax,
} from '../../../src-main/features/backup/patience.ts'
import { freeze, newState } from '../../../src-main/logic/replicated/state.ts'
import { fileVault } from '../../../src-main/network/identity/vault.ts'
import { sha256 } from '../../../src-main/storage/contents/content-file.ts'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import { systemClock } from '../../../src-main/storage/host/system-clock.ts'
import { systemRandom } from '../../../src-main/storage/host/system-random.ts'

const install = 'abcdef01'
const picture = Buffer.from('water lilies')
let root = ''
let now = 0
let check = () => undefined
/** The code by which a call fails now; null: it works. */
let refusal: (call: string, name: string) => string | null
const folder = () => join(root, 'OneDrive')
const set = () => setOf(folder(), install)
const names = () => readdirSync(set()).filter((name) => name !== 'files')

const clock = {
  ...systemClock,
  now: () => now,
  wall: () => new Date(Date.parse('2026-05-04T04:10:00Z') + now).toISOString(),
  after(ms: number, call: () => undefined) {
    if (ms === checkMs) {
      check = call
      return () => undefined
    }
    if (ms === pauseMs) now += ms
    return systemClock.after(ms === pauseMs ? 0 : ms, call)
  },
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'quire-synced-'))
  now = 0
  refusal = () => null
  for (const call of ['rename', 'rm', 'readdir'] as const) {
    const real = promises[call]
    vi.spyOn(promises, call).mockImplementation(async (path, ...rest) => {
      const code = String(path).startsWith(folder()) ? refusal(call, basename(path)) : null
      if (code !== null) throw Object.assign(new Error(code), { code, syscall: call })
      return real(path, ...rest)
    })
  }
  syncBuiltinESMExports()
})

afterEach(() => {
  vi.restoreAllMocks()
  syncBuiltinESMExports()
  rmSync(root, { recursive: true, force: true })
})

async function open(): Promise<Backups> {
  const dataDir = join(root, 'data')
  const disk = new NodeDisk(dataDir)
  await disk.makeDir('')
  const quiet = () => undefined
  const file = { source: '', path: 'pond.png', hash: sha256(picture), size: picture.length }
  const backups = new Backups({
    dataDir,
    disk,
    clock,
    install,
    platform: 'win32',
    random: systemRandom,
    changed: quiet,
    log: { warn: quiet, error: quiet },
    vault: fileVault,
    name: () => 'Laptop',
    input: async () => ({
      clusterId: 'a'.repeat(32),
      index: 1,
      term: 1,
      notes: 0,
      trashed: 0,
      pending: [],
      pendingFiles: [],
      fileChanges: [],
      files: [file],
      state: freeze(newState()),
      content: async () => ReadableStream.from([picture]),
    }),
  })
  onTestFinished(() => backups.close())
  onTestFinished(() => disk.close())
  return backups
}

function idle(backups: Backups): Promise<void> {
  return expect.poll(() => backups.status.isRunning, { timeout: 120_000, interval: 5 }).toBe(false)
}

/** Two scheduled backups of one day, of which the first has expired. Returns its name. */
async function backUpTwice(backups: Backups, hold: (name: string) => void): Promise<string> {
  await backups.schedule(folder())
  await idle(backups)
  const [first] = names()
  hold(first)
  now += 60_000
  await backups.schedule(null)
  await backups.schedule(folder())
  await idle(backups)
  return first
}

test.for([
  ['win32', 'EPERM', true],
  ['win32', 'EACCES', true],
  ['win32', 'EBUSY', true],
  ['win32', 'ENOENT', false],
  ['darwin', 'EBUSY', true],
  ['darwin', 'EPERM', false],
  ['linux', 'EBUSY', true],
  ['linux', 'EACCES', false],
] as const)('on %s, %s is waited for: %s', async ([platform, code, waits]) => {
  const patience = new Patience({ clock, platform, signal: new AbortController().signal }, 2_000)
  refusal = () => code
  await expect(patience.remove(folder())).rejects.toThrow(waits ? 'Another program' : code)
  expect(now).toBe(waits ? 2_000 : 0)
  await expect(patience.remove(folder())).rejects.toThrow()
  expect(now, 'it gives up only once').toBe(waits ? 2_000 : 0)
})

test('a backup waits for each file and for its folder, up to the limit', async () => {
  const since = new Map<string, number>()
  refusal = (call, name) => {
    if (call !== 'rename') return null
    since.set(name, since.get(name) ?? now)
    const heldMs = name.endsWith('.partial') ? writingMsMax : 10_000
    return now - since.get(name) < heldMs ? 'EPERM' : null
  }
  const backups = await open()
  expect(await backups.create(folder())).toMatchObject({ verified: true, files: 1 })
  expect([...since.keys()]).toContain(`${sha256(picture)}.tmp`)
  expect([names().length, backups.status.error]).toEqual([1, null])
})

test('a folder that stays held is named, and does not stop the next backup', async () => {
  refusal = (call, name) =>
    call !== 'readdir' && name.endsWith('00-000Z.partial') ? 'EPERM' : null
  const backups = await open()
  await expect(backups.create(folder())).rejects.toThrow(/Another program is using .*\.partial/)
  expect([now, await backups.list(folder())]).toEqual([writingMsMax, []])
  now += 1_000
  expect(await backups.create(folder())).toMatchObject({ verified: true })
  expect(backups.status).toMatchObject({
    error: null,
    cleanupError: expect.stringContaining('.partial'),
  })
  refusal = () => null
  await backups.create(folder())
  expect([names().length, backups.status.cleanupError]).toEqual([2, undefined])
})

test('closing does not wait for a held folder', async () => {
  const backups = await open()
  refusal = (call, name) => {
    if (call !== 'rename' || !name.endsWith('.partial')) return null
    void backups.close()
    return 'EBUSY'
  }
  await expect(backups.create(folder())).rejects.toThrow('closing')
  expect(now).toBe(pauseMs)
})

test.for([
  ['rename', '', 'EPERM'],
  ['rm', '.partial', 'EBUSY'],
  ['rm', '.partial', 'ENOTEMPTY'],
])('pruning waits while %s of NAME%s fails with %s', async ([held, ending, code]) => {
  const backups = await open()
  const first = await backUpTwice(backups, (expired) => {
    const until = now + 60_000 + cleaningMsMax
    refusal = (call, name) =>
      call === held && name === expired + ending && now < until ? code : null
  })
  expect([names().length, names().includes(first)]).toEqual([1, false])
  expect(backups.status.cleanupError).toBeUndefined()
})

test('an expired backup that stays held is reported, and goes at a later check', async () => {
  const backups = await open()
  const first = await backUpTwice(backups, (expired) => {
    refusal = (call, name) => (call === 'rename' && name === expired ? 'EPERM' : null)
  })
  expect(backups.status).toMatchObject({
    error: null,
    cleanupError: expect.stringContaining(first),
  })
  expect(await backups.verify(join(set(), first))).toMatchObject({ verified: true })
  refusal = () => null
  expect(now).toBeLessThan(intervalMs)
  check()
  await expect.poll(names, { timeout: 120_000 }).toHaveLength(1)
  expect([names().includes(first), backups.status.cleanupError]).toEqual([false, undefined])
})

test('[K4] a set that cannot be listed loses no attachment', async () => {
  const backups = await open()
  refusal = (call, name) => (call === 'readdir' && name === basename(set()) ? 'UNKNOWN' : null)
  await backups.create(folder())
  expect(existsSync(join(set(), 'files', sha256(picture)))).toBe(true)
  expect(backups.status.cleanupError).toContain('UNKNOWN')
})
