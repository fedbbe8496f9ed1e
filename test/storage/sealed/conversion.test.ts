/** Turning encryption on and off, and changing the passphrase, with a fault at any call. */
import { scryptSync } from 'node:crypto'
import { setImmediate as turn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { DiskFailed } from '../../../src-main/storage/disk/disk.ts'
import { readWhole } from '../../../src-main/storage/disk/durable.ts'
import { filesAtOnce } from '../../../src-main/storage/disk/in-parallel.ts'
import {
  batchBytesMax,
  batchFilesMax,
  openSealed,
  sealFolder,
  shortFileBytes,
  unsealFolder,
} from '../../../src-main/storage/sealed/conversion.ts'
import { readKeys, storeKeys, unlock } from '../../../src-main/storage/sealed/key-files.ts'
import {
  createKeys,
  keysSchema,
  withPassphrase,
  workFactorMax,
} from '../../../src-main/storage/sealed/keys.ts'
import { flipBit, LyingDisk, luck } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { seedRange } from '../../support/volume.ts'

const hash = 'c0ffee'.repeat(11).slice(0, 64)
const stub = { name: 'identity/identity.json', bytes: Buffer.from('{"version":99}') }
const foreign = new Map([
  ['my photo.jpg', Buffer.from('not written by Quire')],
  ['logs/quire.log', Buffer.from('started')],
])
const passphrase = (text) => ({ kind: 'passphrase', text })

class Folder {
  constructor(seed: number, own?: Map<string, Buffer>) {
    const random = seededRandom(seed)
    const words = (length) => Buffer.alloc(length, 'zanzibar ')
    this.random = random
    this.ports = {
      random,
      workFactor: 1,
      stretch: async (text, salt, factor) => scryptSync(text, salt, 32, { N: 2 ** factor }),
    }
    this.own =
      own ??
      new Map([
        [stub.name, words(90)],
        ['identity/confirmed.json', words(30)],
        ['settings.json', words(40)],
        ['wal/mark', Buffer.alloc(200, 1)],
        ['wal/0000000001-0000000000000001', words(random.below(150_000))],
        [`notes/${hash.slice(0, 32)}.json`, words(random.below(900))],
        ['notes/state.db.tmp', words(0)],
        [`files/${hash}`, words(random.below(3_000))],
        ['old/12/outbox/0000000001.log', words(70)],
      ])
  }

  async create(): Promise<this> {
    const disk = new LyingDisk()
    for (const [name, bytes] of [...this.own, ...foreign]) {
      if (name.includes('/')) await disk.makeDir(name.slice(0, name.lastIndexOf('/')))
      disk.tamper(name, bytes)
    }
    this.disk = disk.copy()
    this.made = await createKeys(this.ports, 'old')
    return this
  }

  get conversion() {
    const isOwn = (name) => !/^(my photo|logs\/|sealed\/|keys)/.test(name)
    return { disk: this.disk, random: this.random, isOwn, stub }
  }

  /** As a start does it. Null: nothing is encrypted. */
  async open(passphrases = ['old']) {
    const keys = await readKeys(this.disk)
    expect(keys.ok).toBe(true)
    if (keys.value === null) return null
    const code = { kind: 'recovery-code', text: this.made.recoveryCode }
    expect((await unlock(this.ports, keys.value, code)).ok, '[LK5] the recovery code').toBe(true)
    const tried = await Promise.all(
      passphrases.map((text) => unlock(this.ports, keys.value, passphrase(text))),
    )
    expect(
      tried.filter(({ ok }) => ok),
      '[LK5] one passphrase',
    ).toHaveLength(1)
    return tried.find(({ ok }) => ok).value
  }

  /** Repeats the work until it ends, with a power cut, a kill, a failed sync or a full disk in most attempts. */
  async despiteFaults(work: () => Promise<unknown>, callsMax: number): Promise<number> {
    const { random } = this
    for (let attempt = 0; ; attempt++) {
      const at = this.disk.calls + 1 + random.below(callsMax * (1 + attempt / 4))
      const kind = ['cut', 'kill', 'broken', 'full', 'short'][random.below(5)]
      this.disk.fault = ({ number }) => {
        if (kind === 'short' && number >= at) return number % 3 ? null : { kind, bytes: 700 }
        if (number !== at) return null
        if (kind === 'kill') throw new DiskFailed('broken', '', 'killed')
        return kind === 'cut' ? { kind } : { kind: 'fail', failure: kind }
      }
      const isDone = await work().then(
        () => true,
        (cause) => {
          if (!(cause instanceof DiskFailed)) throw cause
          return false
        },
      )
      this.disk.fault = () => null
      if (isDone || kind === 'cut' || random.below(4) === 0)
        this.disk = this.disk.crash(luck(random))
      if (isDone) return attempt
    }
  }

  async requireSealed(open): Promise<void> {
    expect(open.keys.state).toBe('sealed')
    expect(await filesOf(openSealed(this.conversion, open)), '[LK6]').toEqual(hexOf(this.own))
    const stored = this.disk.files()
    for (const [name, bytes] of stored) {
      expect(name).not.toContain('c0ffee')
      expect(bytes.includes('zanzibar'), name).toBe(false)
    }
    for (const [name, bytes] of [...foreign, [stub.name, stub.bytes]])
      expect(stored.get(name)).toEqual(bytes)
  }
}

const hexOf = (files) =>
  Object.fromEntries([...files].map(([name, bytes]) => [name, bytes.toString('hex')]))

async function filesOf(disk, dir = '') {
  const files = {}
  for (const name of await disk.names(dir)) {
    const path = dir === '' ? name : `${dir}/${name}`
    if (path.endsWith('/')) Object.assign(files, await filesOf(disk, path.slice(0, -1)))
    else files[path] = (await readWhole(disk, path)).toString('hex')
  }
  return files
}

async function story(seed: number, own?: Map<string, Buffer>, callsMax = 150): Promise<number> {
  const folder = await new Folder(seed, own).create()
  const isTakenBack = seed % 5 === 0
  let faults = await folder.despiteFaults(async () => {
    const open = await folder.open()
    // The user changes their mind while it is half done.
    if (isTakenBack && open !== null) return
    if (open?.keys.state === 'sealed') await storeKeys(folder.disk, open.keys)
    else await sealFolder(folder.conversion, open ?? folder.made)
  }, callsMax)
  let passphrases = ['old']
  if (!isTakenBack) {
    await folder.requireSealed(await folder.open())
    faults += await folder.despiteFaults(async () => {
      const { keys } = await withPassphrase(folder.ports, await folder.open(['old', 'new']), 'new')
      await storeKeys(folder.disk, keys)
    }, 14)
    passphrases = ['new']
    await folder.requireSealed(await folder.open(passphrases))
  }
  faults += await folder.despiteFaults(async () => {
    const open = await folder.open(passphrases)
    if (open !== null) await unsealFolder(folder.conversion, open)
  }, callsMax)
  // A kill may have left the last removal in the page cache.
  const left = await folder.open(passphrases)
  if (left !== null) await unsealFolder(folder.conversion, left)
  expect(await filesOf(folder.disk), '[LK6]').toEqual(hexOf([...folder.own, ...foreign]))
  return faults
}

test('[LK5] [LK6] each conversion resumes with equal contents, and a secret always opens it', async () => {
  const seeds = seedRange(60)
  let faults = 0
  for (const seed of seeds)
    faults += await story(seed).catch((error) => {
      throw Object.assign(error, { message: `seed ${seed}: ${error.message}` })
    })
  expect(faults).toBeGreaterThan(seeds.length)
})

test('[LK6] the same with files that are copied at the same time, short ones between long ones', async () => {
  const sizes = [0, 1, shortFileBytes - 1, shortFileBytes, shortFileBytes + 1]
  const notes = Array.from({ length: 3 * filesAtOnce }, (_, at) => {
    const bytes = Buffer.alloc(sizes[at] ?? 40 * at, `zanzibar ${at % 7} `)
    return [`notes/${at}.json`, bytes] as const
  })
  const seeds = seedRange(12)
  let faults = 0
  for (const seed of seeds)
    faults += await story(seed, new Map([...new Folder(seed).own, ...notes]), 400)
  expect(faults).toBeGreaterThan(seeds.length)
})

test('a conversion that fails has no call left running, since the folder is unlocked next', async () => {
  const own = new Map(Array.from({ length: 40 }, (_, at) => [`notes/${at}`, Buffer.from('a')]))
  const folder = await new Folder(1, own).create()
  let syncing = 0
  let syncingMax = 0
  folder.disk.fault = async ({ verb, name }) => {
    if (verb !== 'sync' || !name.startsWith('sealed/notes/')) return null
    if (name === 'sealed/notes/1') return { kind: 'fail', failure: 'broken' }
    syncingMax = Math.max(syncingMax, ++syncing)
    await turn()
    syncing--
    return null
  }
  await expect(sealFolder(folder.conversion, folder.made)).rejects.toThrow('final')
  expect([syncing, syncingMax]).toEqual([0, filesAtOnce - 1])
  expect(await folder.disk.names('notes')).toHaveLength(own.size)
})

async function sealedFolder(own?) {
  const folder = await new Folder(1, own).create()
  const open = await sealFolder(folder.conversion, folder.made)
  return { folder, open, ports: folder.ports }
}

test('[LK4] a wrong secret is refused, and changes no byte', async () => {
  const { folder, ports } = await sealedFolder()
  const before = hexOf(folder.disk.files())
  const keys = (await readKeys(folder.disk)).value
  const { recoveryCode } = await createKeys(ports, 'old')
  for (const secret of [
    ...['', 'Old', 'old ', folder.made.recoveryCode].map(passphrase),
    ...['', 'old', recoveryCode].map((text) => ({ kind: 'recovery-code', text })),
  ])
    expect(await unlock(ports, keys, secret)).toEqual({
      ok: false,
      error: { kind: 'wrong-secret' },
    })
  expect(hexOf(folder.disk.files())).toEqual(before)
})

test('a secret is taken as people type it', async () => {
  const { ports } = new Folder(1)
  const { keys, recoveryCode } = await createKeys(ports, 'Tür')
  const typed = recoveryCode
    .toLowerCase()
    .replaceAll('-', ' ')
    .replaceAll('0', 'O')
    .replaceAll('1', 'l')
  expect(recoveryCode).toMatch(/^([\dA-F]{4}-){7}[\dA-F]{4}$/)
  expect((await unlock(ports, keys, { kind: 'recovery-code', text: typed })).ok).toBe(true)
  expect((await unlock(ports, keys, passphrase('Tür'.normalize('NFD')))).ok).toBe(true)
})

test('[LK4] missing keys never mean that nothing is encrypted, and one copy suffices', async () => {
  const { folder, open } = await sealedFolder()
  const { disk } = folder
  const { length } = disk.files().get('keys.json')
  for (let byte = 0; byte < length; byte++) {
    const copy = disk.copy()
    flipBit(copy, 'keys.json', 8 * byte + (byte % 8))
    const read = await readKeys(copy)
    expect(read.value ?? read.error.kind, `byte ${byte}`).toBeOneOf([open.keys, 'newer'])
  }
  disk.tamper('keys.json', null)
  expect((await readKeys(disk)).value).toEqual(open.keys)
  disk.tamper('keys-copy.json', null)
  expect(await readKeys(disk)).toEqual({ ok: false, error: { kind: 'keys-lost' } })
})

test('keys of a later release are reported as such', async () => {
  const { folder } = await sealedFolder()
  folder.disk.tamper('keys.json', Buffer.from('{"version":2}'))
  expect((await readKeys(folder.disk)).error).toEqual({
    kind: 'newer',
    file: 'keys.json',
    version: 2,
  })
})

test('nobody turns encryption off by editing the keys', async () => {
  const { open, ports } = await sealedFolder()
  const forged = await unlock(ports, { ...open.keys, state: 'unsealing' }, passphrase('old'))
  expect(forged.error).toEqual({ kind: 'state-forged' })
})

test('the work factor has a limit', async () => {
  const { keys } = await createKeys(new Folder(1).ports, 'old')
  const isRead = (workFactor) =>
    keysSchema.safeParse({ ...keys, passphrase: { ...keys.passphrase, workFactor } }).success
  expect([isRead(workFactorMax), isRead(workFactorMax + 1)]).toEqual([true, false])
})

test.each([
  ['files', Array(batchFilesMax + 1).fill(1), batchFilesMax],
  ['bytes', [batchBytesMax - shortFileBytes, shortFileBytes, shortFileBytes], 2],
])('a batch has a limit of %s', async (_, sizes, copiedFirst) => {
  const own = new Map(sizes.map((size, at) => [`notes/${at}`, Buffer.alloc(size, 'a')]))
  const folder = await new Folder(1, own).create()
  const calls = []
  folder.disk.fault = ({ verb, name }) => void calls.push(`${verb} ${name}`)
  await sealFolder(folder.conversion, folder.made)
  const before = calls.slice(0, calls.indexOf('remove notes/0'))
  expect(before.filter((call) => call.startsWith('sync sealed/notes/'))).toHaveLength(copiedFirst)
})

test('a copy that reads back with other bytes leaves its source', async () => {
  const folder = await new Folder(1).create()
  folder.disk.fault = ({ verb, name }) => {
    if (verb === 'sync' && name === 'sealed/settings.json') flipBit(folder.disk, name, 400)
  }
  await expect(sealFolder(folder.conversion, folder.made)).rejects.toThrow('other bytes')
  expect(folder.disk.files().get('settings.json')).toEqual(folder.own.get('settings.json'))
})
