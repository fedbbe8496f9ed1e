/** Restoring a whole backup while the device runs [K14]. */
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { keyPorts } from '../../../src-main/app/encryption/folder-key.ts'
import { findCopies } from '../../../src-main/core/data-dir/copies.ts'
import { createFilled } from '../../../src-main/entry/collections/filling.ts'
import { readCollections } from '../../../src-main/entry/collections/list.ts'
import { unlock } from '../../../src-main/features/backup/identity-file.ts'
import { replaceFile } from '../../../src-main/storage/disk/durable.ts'
import { systemRandom } from '../../../src-main/storage/host/system-random.ts'
import { storeKeys } from '../../../src-main/storage/sealed/key-files.ts'
import { createKeys } from '../../../src-main/storage/sealed/keys.ts'
import {
  applied,
  errorOf,
  Household,
  textOf,
  until,
  value,
  wait,
} from '../../app/support/devices.ts'
import { backupsOn, notesOn, run, versionsOf } from '../../app/support/operations.ts'
import { encryptFolder, keyOf, testPassphrase } from '../../support/encrypted-folder.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { filesWithWord } from '../../support/marker-words.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { firstSeed, runCount } from '../../support/volume.ts'
import {
  bytesOf,
  cheap,
  filesIn,
  fill,
  passphrase,
  picture,
  putFile,
  settled,
  soup,
} from './support.ts'

const lost = new Household()
let house = new Household()
const unlinked = Buffer.from('a receipt that no note links to')
let id = ''
let plain = ''
let encrypted = ''
let notes: unknown
let backupIdentities: readonly string[] = []

async function notesOf(device: Device) {
  const { machine } = await device.member()
  return [...machine.state.notes.values()].map(({ id, rev, createdAt, updatedAt, trashed }) => ({
    id,
    rev,
    createdAt,
    updatedAt,
    trashed,
  }))
}

beforeAll(async () => {
  const device = await lost.start('Laptop', undefined, cheap)
  id = await fill(device)
  await putFile(device, 'receipt.txt', unlinked)
  applied(await device.notes.create({ body: 'Beans' }, wait))
  await settled(device)
  notes = await notesOf(device)
  const { backups } = device.backup
  plain = (await backups.create(await lost.newDir())).path
  encrypted = (await backups.create(await lost.newDir(), { passphrase })).path
  backupIdentities = (await backups.keys.open()).cipher.identities
  await lost.stop(device)
})
afterEach(async () => {
  await house.close()
  house = new Household()
})
afterAll(() => lost.close())

async function restore(device: Device, more = {}) {
  const request = { path: encrypted, passphrase, isPartial: false, collection: null, ...more }
  return (await device.restorer()).restore(request)
}

async function purge(device: Device, note: string): Promise<void> {
  applied(await notesOn(device).trash(note, wait))
  applied(await notesOn(device).purge(note, wait))
}

const targetOf = async (device: Device) => (await (await device.restorer()).plan()).target

async function expectWhole(device: Device): Promise<void> {
  expect(await notesOf(device)).toEqual(expect.arrayContaining(notes))
  expect(await textOf(device, id)).toBe(soup)
  expect(value(await versionsOf(device).read(id, 1)).text).toContain('Parsley')
  expect(await bytesOf(device, 'pond.png')).toEqual(picture)
  expect(await bytesOf(device, 'receipt.txt')).toEqual(unlinked)
  expect(device.backup.backups.status.opensWith).toContain('backup-passphrase')
}

/** Also on a sealed disk, whose names keep their directories. */
function leftOn(disk: LyingDisk): string[] {
  return [...disk.files().keys()].filter((name) => /(^|\/)(joining|files)\//.test(name))
}

async function expectUntouched(device: Device, disk: LyingDisk, deviceId: string): Promise<void> {
  expect(device.id).toBe(deviceId)
  expect(await textOf(device, id)).toBeNull()
  expect(leftOn(disk)).toEqual([])
  const identities = (await device.backup.backups.keys.open())?.cipher.identities ?? []
  expect(identities.filter((each) => backupIdentities.includes(each))).toEqual([])
}

async function emptyDevice(isSealed = false) {
  const disk = new LyingDisk()
  const open = isSealed ? await createKeys(keyPorts(systemRandom, 1), testPassphrase) : null
  if (open !== null) await storeKeys(disk, open.keys)
  const key = open === null ? undefined : { dataKey: open.dataKey, startsLocked: false }
  const start = (on: LyingDisk) => house.start('New', undefined, { disk: on, key, ...cheap })
  const device = await start(disk)
  await house.settled([device])
  return { device, disk, start, recoveryCode: open?.recoveryCode }
}

async function expectNextBackupOpensBy(device: Device, ...secrets: string[]): Promise<void> {
  const { path } = await device.backup.backups.create(await house.newDir())
  for (const secret of secrets)
    await expect(unlock(path, { passphrase: secret }), secret).resolves.not.toBeNull()
}

/** How many calls of the disk a restore takes. */
async function callsOfRestore(): Promise<number> {
  const { device, disk } = await emptyDevice()
  const before = disk.calls
  value(await restore(device))
  return disk.calls - before
}

describe('in place', () => {
  test('everything comes back, also after a restart, and the next backup is encrypted', async () => {
    const { device, disk, start } = await emptyDevice()
    const restorer = await device.restorer()
    const steps = new Set<string>()
    disk.fault = () => {
      if (restorer.progress !== null) steps.add(restorer.progress.step)
      return null
    }
    expect(await targetOf(device)).toBe('here')
    expect(value(await restore(device))).toEqual({
      kind: 'restored',
      dataDir: null,
      missing: [],
      missingFiles: 0,
      missingNotes: 0,
    })
    expect([...steps]).toEqual(['reading', 'attachments', 'history', 'notes', 'finishing'])
    expect(restorer.progress).toBeNull()
    await expectWhole(device)
    expect(value(await backupsOn(device).create(await house.newDir())).isEncrypted).toBe(true)
    expect(await findCopies(disk)).toEqual([])
    applied(await device.notes.create({ body: 'After the restore' }, wait))
    await house.stop(device)
    await expectWhole(await start(disk))
  })

  test.for<[string, (device: Device) => Promise<unknown>]>([
    [
      'a deleted note',
      async (device) =>
        purge(device, applied(await device.notes.create({ body: 'Mine' }, wait)).id),
    ],
    [
      'a deleted attachment',
      async (device) => {
        await putFile(device, 'mine.txt', Buffer.from('mine'))
        await device.files.mark('mine.txt', 'purged')
      },
    ],
    [
      'damaged edits',
      async ({ copies: { disk } }) => {
        await disk.makeDir('outbox')
        await replaceFile(disk, 'outbox/1.log.damaged', Buffer.from('Mine'))
      },
    ],
  ])('a replaced collection with %s is listed as a copy', async ([, use]) => {
    const { device, disk } = await emptyDevice()
    await use(device)
    await settled(device)
    value(await restore(device))
    expect((await findCopies(disk)).map(({ kind }) => kind)).toEqual(['before-restore'])
  })

  test('a backup passphrase that was set here goes on opening the new backups', async () => {
    const { device } = await emptyDevice()
    const { backups } = device.backup
    await backups.setPassphrase(testPassphrase)
    value(await restore(device))
    const { path } = await backups.create(await house.newDir())
    const next = (await emptyDevice()).device
    value(await restore(next, { path, passphrase: testPassphrase }))
    await expectWhole(next)
  })

  test('after a restore into an encrypted collection, its own code and the backup passphrase open its backups', async () => {
    const { device, recoveryCode } = await emptyDevice(true)
    value(await restore(device))
    const { path } = await device.backup.backups.create(await house.newDir())
    for (const secret of [recoveryCode, passphrase]) {
      const next = (await emptyDevice()).device
      value(await restore(next, { path, passphrase: secret }))
      await expectWhole(next)
    }
  })

  test('the passphrase that started or unlocked an empty collection opens the first backup after the restore', async () => {
    const dir = await house.newDir()
    const { recoveryCode } = await encryptFolder(dir)
    const started = await house.start('New', dir, { key: await keyOf(dir), ...cheap })
    await house.settled([started])
    expect(errorOf(await restore(started, { passphrase: 'a guess' })).kind).toBe('wrong-passphrase')
    value(await restore(started))
    await expectNextBackupOpensBy(started, testPassphrase, recoveryCode, passphrase)

    const { device, disk } = await emptyDevice(true)
    value(await device.lock.unlock(testPassphrase))
    value(await restore(device))
    await expectNextBackupOpensBy(device, testPassphrase, passphrase)
    const stored = await device.copies.disk.read('backup-keys/keys.json', 0, 1e5)
    expect(filesWithWord([...disk.files(), ['keys', stored]], testPassphrase)).toEqual([])
  })

  test('the passphrase is not held past a lock, or in a collection with notes', async () => {
    const locked = (await emptyDevice(true)).device
    value(await locked.lock.unlock(testPassphrase))
    value(await locked.lock.lock())
    const used = (await emptyDevice(true)).device
    const mine = applied(await used.notes.create({ body: 'Mine' }, wait)).id
    value(await used.lock.unlock(testPassphrase))
    await purge(used, mine)
    for (const device of [locked, used]) {
      value(await restore(device))
      await expectNextBackupOpensBy(device, passphrase)
      expect(device.backup.backups.status.opensWith).not.toContain('collection-passphrase')
    }
  })

  test('a missing or wrong passphrase and a full disk change nothing', async () => {
    const { device, disk } = await emptyDevice()
    const before = device.id
    const refusal = async (more) => errorOf(await restore(device, more))
    expect((await refusal({ passphrase: undefined })).kind).toBe('passphrase-needed')
    expect((await refusal({ passphrase: 'not this one' })).kind).toBe('wrong-passphrase')
    disk.fault = ({ verb, name }) =>
      verb === 'write' && name.startsWith('joining/history/')
        ? { kind: 'fail', failure: 'full' }
        : null
    expect((await refusal({})).message).toContain('isn’t enough space on this computer')
    await expectUntouched(device, disk, before)
    disk.fault = () => null
    value(await restore(device))
    await expectWhole(device)
  })

  test('the intact part of a damaged backup is restored only on request', async () => {
    const { device, disk } = await emptyDevice()
    const before = device.id
    const pool = join(dirname(plain), 'files')
    const file = filesIn(pool).find((each) => readFileSync(each).equals(unlinked))
    writeFileSync(file, 'rot')
    try {
      const missing = [{ kind: 'attachment', name: 'receipt.txt' }]
      expect(errorOf(await restore(device, { path: plain })).missing).toEqual(missing)
      await expectUntouched(device, disk, before)
      const partial = await restore(device, { path: plain, isPartial: true })
      expect(value(partial)).toMatchObject({ kind: 'restored', missing })
      expect(await bytesOf(device, 'pond.png')).toEqual(picture)
      expect(await textOf(device, id)).toBe(soup)
    } finally {
      writeFileSync(file, unlinked)
    }
  })

  test.for<[string, (device: Device) => Promise<unknown>]>([
    ['a note', (device) => device.notes.create({ body: 'Mine' }, { ms: 0 })],
    ['an attachment', (device) => putFile(device, 'mine.txt', Buffer.from('mine'))],
    ['a phone', (device) => device.guests.admit('77', 'Phone')],
    ['another device', async (device) => house.pair(device, await house.start('Other'))],
  ])('a collection with %s is not replaced', async ([, use]) => {
    const device = await house.start('New')
    await house.settled([device])
    await use(device)
    const before = device.id
    expect(await targetOf(device)).toBe('nowhere')
    expect(errorOf(await restore(device)).message).toContain('isn’t empty')
    expect(device.id).toBe(before)
  })

  test('meanwhile, a second restore and a join are refused', async () => {
    const other = await house.start('Other')
    const { device, disk } = await emptyDevice()
    const refusals = []
    disk.fault = async ({ name }) => {
      if (!name.startsWith('joining/history/')) return null
      disk.fault = () => null
      refusals.push(errorOf(await restore(device)).message)
      const { code, address } = value(await device.pairing.open())
      void other.pairing.add({ ref: null, address, code, bring: false })
      const hasFailed = async () => {
        const state = await device.pairing.state()
        return state.state === 'failed' && JSON.stringify(state)
      }
      refusals.push(await until('the join to fail', hasFailed))
      return null
    }
    value(await restore(device))
    expect(refusals).toEqual([
      expect.stringContaining('is being restored'),
      expect.stringContaining('already switching'),
    ])
    await expectWhole(device)
  })
})

describe('[K14] at a seeded moment', () => {
  test.for([false, true])(
    'a kill or a power cut leaves what was there, or all of the backup (sealed: %s)',
    async (isSealed) => {
      const random = seededRandom(firstSeed())
      const { device, disk, start } = await emptyDevice(isSealed)
      const before = device.id
      const imageOf = (of: LyingDisk) =>
        random.below(3) === 0 ? of.copy() : of.crash(() => random.below(2) === 0)
      const staging: LyingDisk[] = []
      const switching: LyingDisk[] = []
      disk.fault = ({ verb }) => {
        const isSwitching = [...disk.files().keys()].some((name) => name.includes('switch.json'))
        if (verb !== 'read' && verb !== 'list')
          (isSwitching ? switching : staging).push(imageOf(disk))
        return null
      }
      value(await restore(device))
      disk.fault = () => null
      const draw = (images: LyingDisk[]) =>
        Array.from({ length: runCount(20) }, () => images[random.below(images.length)].copy())
      const outcomes = new Set<boolean>()
      const ends = [switching[0].copy(), imageOf(disk)]
      for (const image of [...draw(staging), ...draw(switching), ...ends]) {
        // The start that cleans up may be cut short too.
        const later: LyingDisk[] = []
        image.fault = ({ verb }) => {
          if (verb === 'rename' || verb === 'remove') later.push(imageOf(image))
          return null
        }
        await house.stop(await start(image))
        image.fault = () => null
        for (const each of [image, later[random.below(later.length)]]) {
          const started = await start(each)
          const isRestored = started.id !== before
          outcomes.add(isRestored)
          if (isRestored) await expectWhole(started)
          else await expectUntouched(started, each, before)
          expect(leftOn(each).filter((name) => name.includes('joining/'))).toEqual([])
          await house.stop(started)
        }
      }
      expect(outcomes.size).toBe(2)
      for (const image of isSealed ? [...staging, ...switching, disk] : [])
        for (const word of ['Lentil', 'lilies', 'receipt'])
          expect(filesWithWord(image.files(), word)).toEqual([])
    },
  )

  /** Runs `act` beside each restore, at its first and its last call of the disk, and at seeded ones. */
  async function* restoresWith<T>(act: (device: Device) => Promise<T>) {
    const random = seededRandom(firstSeed())
    const calls = await callsOfRestore()
    const drawn = Array.from({ length: runCount(20) }, () => random.below(calls))
    for (const moment of [10, ...drawn, calls - 10]) {
      const { device, disk } = await emptyDevice()
      const before = device.id
      const due = disk.calls + moment
      let acting: Promise<T> | null = null
      disk.fault = ({ number }) => {
        if (number >= due) acting ??= act(device)
        return null
      }
      const result = await restore(device)
      disk.fault = () => null
      yield { device, disk, before, result, acted: await (acting ?? act(device)) }
      await house.stop(device)
    }
  }

  test('a cancel leaves what was there, or is too late and says so', async () => {
    const kinds = new Set<string>()
    const cancel = async (device: Device) => (await device.restorer()).cancel()
    for await (const { device, disk, before, result } of restoresWith(cancel)) {
      const { kind } = value(result)
      kinds.add(kind)
      if (kind === 'canceled') await expectUntouched(device, disk, before)
      else await expectWhole(device)
    }
    expect(kinds.size).toBe(2)
  })

  test('words that are typed meanwhile are kept, and stop the restore if they come before the switch', async () => {
    const outcomes = new Set<boolean>()
    const type = (device: Device) => device.notes.create({ body: 'Typed meanwhile' }, wait)
    for await (const { device, disk, before, result, acted } of restoresWith(type)) {
      outcomes.add(result.ok)
      await settled(device)
      expect(await textOf(device, value(acted).id)).toBe('Typed meanwhile')
      if (result.ok) await expectWhole(device)
      else {
        expect(result.error.message).toContain('isn’t empty any more')
        await expectUntouched(device, disk, before)
      }
    }
    expect(outcomes.size).toBe(2)
  })
})

describe('as a new collection', () => {
  async function deviceInUse() {
    const defaultDir = join(await house.newDir(), 'Quire')
    const maker = { defaultDir, dataDir: defaultDir }
    const createCollection = (name, fill) => createFilled(maker, name, fill)
    const device = await house.start('Desk', defaultDir, { createCollection, ...cheap })
    const mine = applied(await device.notes.create({ body: 'Mine' }, wait)).id
    const folder = `${defaultDir}-collections`
    const made = () => (existsSync(folder) ? readdirSync(folder).sort() : [])
    const names = () => readCollections(defaultDir).all.map(({ name }) => name)
    return { device, mine, made, names, home: dirname(defaultDir) }
  }

  test('it has everything, and this one stays as it is', async () => {
    const { device, mine, made, names } = await deviceInUse()
    expect(await targetOf(device)).toBe('new-collection')
    const collection = { name: 'Old laptop', isEncrypted: false }
    const { dataDir } = value(await restore(device, { collection }))
    expect(names()).toEqual([null, 'Old laptop'])
    expect(made()).toEqual(['collections.json', 'old-laptop-1'])
    await expectWhole(await house.start('Desk', dataDir))
    expect((await notesOf(device)).map(({ id }) => id)).toEqual([mine])
    expect(device.backup.backups.status.isEncrypted).toBe(false)
    expect(errorOf(await restore(device, { collection })).message).toContain('already a collection')
  })

  test('an encrypted one needs its recovery code typed back, and no word is readable', async () => {
    const { device, home } = await deviceInUse()
    const { newKeys } = await device.restorer()
    const collection = { name: 'Sealed', isEncrypted: true }
    const { recoveryCode } = value(await newKeys.prepare(testPassphrase))
    expect(errorOf(await newKeys.confirm('0000')).kind).toBe('wrong-code')
    expect(errorOf(await restore(device, { collection })).message).toContain('Choose a passphrase')
    value(await newKeys.confirm(recoveryCode))
    const { dataDir } = value(await restore(device, { collection }))
    const files = filesIn(home).map((path) => [path, readFileSync(path)] as const)
    for (const word of ['Lentil', 'lilies']) expect(filesWithWord(files, word)).toEqual([])
    await expectWhole(await house.start('Desk', dataDir, { key: await keyOf(dataDir) }))
    const again = { collection: { name: 'Second', isEncrypted: true } }
    expect(errorOf(await restore(device, again)).message).toContain('Choose a passphrase')
  })

  test('its passphrase opens its first backup, also if that has never unlocked it', async () => {
    const { device } = await deviceInUse()
    const { newKeys } = await device.restorer()
    const { recoveryCode } = value(await newKeys.prepare(testPassphrase))
    value(await newKeys.confirm(recoveryCode))
    const collection = { name: 'Sealed', isEncrypted: true }
    const { dataDir } = value(await restore(device, { collection }))
    const key = await keyOf(dataDir, recoveryCode)
    const restored = await house.start('Desk', dataDir, { key, ...cheap })
    await expectNextBackupOpensBy(restored, testPassphrase, recoveryCode, passphrase)
  })

  test('a cancel or a wrong passphrase leaves no folder and no entry', async () => {
    const { device, made, names } = await deviceInUse()
    const collection = { name: 'Old laptop', isEncrypted: false }
    const wrong = await restore(device, { collection, passphrase: 'not this one' })
    expect(errorOf(wrong).kind).toBe('wrong-passphrase')
    const restorer = await device.restorer()
    const running = restore(device, { collection })
    while (restorer.progress?.step !== 'history') await new Promise(setImmediate)
    restorer.cancel()
    expect(value(await running)).toEqual({ kind: 'canceled' })
    expect(made()).toEqual([])
    expect(names()).toEqual([null])
  })
})

test('backups are found by their own folder, also renamed, by their set and by the folder above', async () => {
  const restorer = await (await house.start('New')).restorer()
  const found = async (folder: string) => {
    const result = await restorer.find(folder)
    return result.ok ? result.value.map(({ path }) => path) : result.error.message
  }
  for (const path of [plain, encrypted])
    for (const folder of [path, dirname(path), dirname(dirname(path))])
      expect(await found(folder)).toEqual([path])
  const renamed = join(dirname(plain), 'Keep this')
  const partial = `${plain}.partial`
  renameSync(plain, renamed)
  expect(await found(renamed)).toEqual([renamed])
  renameSync(renamed, partial)
  expect(await found(partial)).toContain('isn’t a complete Quire backup')
  renameSync(partial, plain)
  const empty = await house.newDir()
  expect(await found(empty)).toContain('There are no Quire backups')
  expect(await found(join(empty, 'usb'))).toContain('Is its disk connected?')
  expect(await found(join(plain, 'data'))).toContain('is a file')
  expect(await found('usb')).toContain('full path')
})

test('a backup’s secret can be checked beforehand, which changes nothing', async () => {
  const { device, disk } = await emptyDevice()
  const before = device.id
  const check = (secret: string) =>
    run(device, 'restoring/check-secret', { path: encrypted, passphrase: secret })
  expect(errorOf(await check('not this one')).kind).toBe('wrong-passphrase')
  expect(value(await check(passphrase))).toBeNull()
  await expectUntouched(device, disk, before)
})
