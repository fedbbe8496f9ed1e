/** A real device turns encryption on and off. The faults of the disk are in test/storage/sealed. */
import { mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { afterEach, expect, test } from 'vitest'
import { isKeyLocked, openDevice } from '../../../src-main/app/device/open-device.ts'
import { convertFolder } from '../../../src-main/app/encryption/closed-folder.ts'
import { folderKeys, keyBySecret, keyByVault } from '../../../src-main/app/encryption/folder-key.ts'
import { isOwnName } from '../../../src-main/core/data-dir/own-names.ts'
import { importInbox } from '../../../src-main/entry/serve/inbox.ts'
import { fileVault } from '../../../src-main/network/identity/vault.ts'
import { DiskFailed } from '../../../src-main/storage/disk/disk.ts'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import {
  encryptFolder,
  keyOf,
  testPassphrase,
  testWorkFactor,
} from '../../support/encrypted-folder.ts'
import { testOnPosix } from '../../support/skipping.ts'
import { applied, errorOf, Household, textOf, until, value, wait } from '../support/devices.ts'
import { run, versionsOf } from '../support/operations.ts'
import { attachmentOf, filesOf, withWords } from './folders.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const converting = { workFactor: testWorkFactor, onEncryptionTurned: () => undefined }
const closed = (dataDir) => ({ dataDir, listen: { host: '127.0.0.1', port: 0 }, discovery: false })
const keyring = {
  name: 'keyring',
  seal: async (secret) => secret.map((byte) => byte ^ 0x55),
  open: async (sealed, by) => (by === 'keyring' ? sealed.map((byte) => byte ^ 0x55) : null),
}

/** A stopped device with two versions of a note, and an attachment. */
async function usedFolder(more = {}) {
  const dir = await house.newDir()
  const device = await house.start('Laptop', dir, more)
  const { id } = applied(await device.notes.create({ body: 'Diary\n\nwombat\n' }, wait))
  applied(await run(device, 'PUT /v1/notes/{id}', { id, body: 'Diary\n\nquokka\n' }, wait))
  value(await device.files.put('numbat.txt', [Buffer.from('a bilby')], wait, true))
  await house.stop(device)
  return { dir, id }
}

async function expectWhole(device, id) {
  expect(await textOf(device, id)).toBe('Diary\n\nquokka\n')
  expect(JSON.stringify(await versionsOf(device).read(id, 1))).toContain('wombat')
  expect(String(await attachmentOf(device, 'numbat.txt'))).toBe('a bilby')
}

test('encryption is turned on and off, with its progress, and nothing is lost', async () => {
  const { dir, id } = await usedFolder()
  writeFileSync(join(dir, 'my own.txt'), 'not by Quire')
  let key = null
  const options = { ...converting, onEncryptionTurned: (given) => (key = given) }
  const plain = await house.start('Laptop', dir, options)
  const { recoveryCode } = value(await plain.encryption.prepare(testPassphrase))
  expect(errorOf(await plain.encryption.turnOn(testPassphrase)).kind).toBe('wrong-code')
  expect(value(await folderKeys(dir))).toBeNull()
  value(await plain.encryption.turnOn(recoveryCode))
  expect(plain.encryption.status().state).toBe('turning-on')
  expect(errorOf(await plain.lock.lock()).kind).toBe('not-now')
  expect(errorOf(await plain.encryption.turnOff(testPassphrase)).kind).toBe('not-now')
  const late = applied(await plain.notes.create({ body: 'Typed before the restart' }, wait))
  await house.stop(plain)
  expect(withWords(dir)).not.toEqual([])

  const progress = []
  value(await convertFolder(dir, { key, onConverting: (each) => progress.push(each) }))
  const { totalBytes } = progress[0]
  expect(progress[0]).toEqual({ isEncrypting: true, doneBytes: 0, totalBytes })
  expect(progress.at(-1).doneBytes).toBe(totalBytes)
  expect(progress.length).toBeGreaterThan(5)
  expect(withWords(dir)).toEqual([])

  const encrypted = await house.start('Laptop', dir, { ...options, key: await keyOf(dir) })
  expect([encrypted.id, encrypted.install]).toEqual([plain.id, plain.install])
  await expectWhole(encrypted, id)
  expect(errorOf(await encrypted.encryption.prepare(testPassphrase)).kind).toBe('not-now')
  expect(errorOf(await encrypted.encryption.turnOff('a guess')).kind).toBe('wrong-passphrase')
  value(await encrypted.encryption.turnOff(recoveryCode))
  await house.stop(encrypted)
  expect(withWords(dir)).toEqual([])

  // The start converts what the shell has not.
  const again = await house.start('Laptop', dir, { key })
  expect(again.encryption.status().state).toBe('off')
  await expectWhole(again, id)
  expect(await textOf(again, late.id)).toBe('Typed before the restart')
  expect([...filesOf(dir).keys()].filter((name) => /^(keys|sealed)/.test(name))).toEqual([])
  expect(readFileSync(join(dir, 'my own.txt'), 'utf8')).toBe('not by Quire')
})

test('an encrypted device is a member like any other, and syncs and votes while it is locked', async () => {
  const dir = await house.newDir()
  const { key } = await encryptFolder(dir)
  const desk = await house.start('Desk')
  const laptop = await house.start('Laptop', dir, { key })
  const own = applied(await laptop.notes.create({ body: 'A wombat of its own' }, wait))
  await house.pair(desk, laptop, true)
  await house.settled([desk, laptop])
  value(await laptop.lock.lock())
  const { id } = applied(await desk.notes.create({ body: 'A quokka' }, wait))
  await until('the note has arrived', async () => (await textOf(laptop, id)) === 'A quokka')
  await until('its own was brought', async () => (await textOf(desk, own.id)) !== null)
  await house.stop(laptop)
  expect(withWords(dir)).toEqual([])
})

test('[LK4] a wrong passphrase changes no byte, and no key opens nothing', async () => {
  const { dir } = await usedFolder()
  await encryptFolder(dir)
  const before = filesOf(dir)
  const keys = value(await folderKeys(dir))
  for (const guess of ['', 'plum harbor', `${testPassphrase} `])
    expect(errorOf(await keyBySecret(keys, guess)).kind).toBe('wrong-passphrase')
  expect(filesOf(dir)).toEqual(before)
  expect(errorOf(await openDevice(closed(dir))).kind).toBe('encrypted')
  const { key } = await encryptFolder(await house.newDir())
  expect(errorOf(await openDevice({ ...closed(dir), key })).kind).toBe('damaged')
  expect(filesOf(dir)).toEqual(before)
})

test('[LK4] without its keys, an encrypted folder is refused and stays whole', async () => {
  const { dir } = await usedFolder()
  const { key } = await encryptFolder(dir)
  for (const name of ['keys.json', 'keys-copy.json', 'identity/identity.json'])
    rmSync(join(dir, name))
  const before = filesOf(dir)
  expect(errorOf(await openDevice({ ...closed(dir), key })).message).toMatch(/neither keys\.json/)
  expect(filesOf(dir)).toEqual(before)
})

test('[LK5] the passphrase is changed, also by the recovery code, and a start mends the other copy', async () => {
  const { dir, id } = await usedFolder()
  const { key, recoveryCode } = await encryptFolder(dir)
  const former = readFileSync(join(dir, 'keys.json'))
  const device = await house.start('Laptop', dir, { ...converting, key })
  const change = (secret, next) => device.encryption.changePassphrase(secret, next)
  expect(errorOf(await change('a guess', 'a new passphrase')).kind).toBe('wrong-passphrase')
  expect(errorOf(await change(testPassphrase, 'short')).kind).toBe('malformed')
  value(await change(testPassphrase, 'forgotten at once'))
  value(await change(recoveryCode, 'a new passphrase'))
  value(await device.lock.lock())
  expect(errorOf(await device.lock.unlock(testPassphrase)).kind).toBe('wrong-passphrase')
  value(await device.lock.unlock('a new passphrase'))
  await house.stop(device)
  writeFileSync(join(dir, 'keys-copy.json'), former)
  await expectWhole(
    await house.start('Laptop', dir, { key: await keyOf(dir, 'a new passphrase') }),
    id,
  )
  expect(readFileSync(join(dir, 'keys-copy.json'))).toEqual(readFileSync(join(dir, 'keys.json')))
})

test.each([
  ['keys.json', testPassphrase],
  ['keys-copy.json', 'a new passphrase'],
])(
  '[LK5] if the disk is full at %s, the answer tells which passphrase counts',
  async (name, valid) => {
    const dir = await house.newDir()
    const { key } = await encryptFolder(dir)
    const disk = new NodeDisk(dir)
    const device = await house.start('Laptop', dir, { ...converting, key, disk })
    const write = disk.write.bind(disk)
    disk.write = (path, ...rest) =>
      path === `${name}.tmp`
        ? Promise.reject(new DiskFailed('full', path, 'no room'))
        : write(path, ...rest)
    const changed = await device.encryption.changePassphrase(testPassphrase, 'a new passphrase')
    expect(changed.ok).toBe(valid !== testPassphrase)
    expect(await device.encryption.isSecret(valid)).toBe(true)
    expect(await keyOf(dir, valid)).toMatchObject({ ...key, isRecovered: false })
  },
)

test('the keyring starts a device locked, and is never the only way in', async () => {
  const { dir, id } = await usedFolder({ vault: keyring })
  const { key } = await encryptFolder(dir)
  const fromKeyring = async (vault = keyring) => keyByVault(value(await folderKeys(dir)), vault)
  expect(await fromKeyring()).toBeNull()
  expect(await isKeyLocked(dir, fileVault, key)).toBe(true)
  expect(await isKeyLocked(dir, keyring, key)).toBe(false)
  const first = await house.start('Laptop', dir, { key, vault: keyring })
  expect([first.lock.isLocked, first.encryption.status().keyring]).toEqual([false, 'unused'])
  value(await first.encryption.useKeyring(true))
  await house.stop(first)
  expect(await fromKeyring(fileVault)).toBeNull()
  expect(await fromKeyring({ ...keyring, open: async () => Buffer.alloc(32) })).toBeNull()
  expect((await keyOf(dir)).dataKey).toEqual(key.dataKey)

  const second = await house.start('Laptop', dir, { key: await fromKeyring(), vault: keyring })
  expect([second.lock.isLocked, second.encryption.status().keyring]).toEqual([true, 'used'])
  value(await second.lock.unlock(testPassphrase))
  await expectWhole(second, id)
  value(await second.encryption.useKeyring(false))
  expect(await fromKeyring()).toBeNull()
})

test('without a keyring, the key is never stored as it is', async () => {
  const dir = await house.newDir()
  const device = await house.start('Laptop', dir, await encryptFolder(dir))
  expect(device.encryption.status().keyring).toBe('missing')
  expect(errorOf(await device.encryption.useKeyring(true)).kind).toBe('not-now')
})

test('a conversion is refused without room, and where nobody can restart the device', async () => {
  const { dir } = await usedFolder()
  const headless = await house.start('Laptop', dir)
  expect(headless.encryption.status().canConvert).toBe(false)
  expect(errorOf(await headless.encryption.prepare(testPassphrase)).message).toMatch(/command/)
  await house.stop(headless)
  let free = 10 ** 9
  const measureSpace = async () => ({ free, total: 10 ** 10 })
  const device = await house.start('Laptop', dir, { ...converting, measureSpace })
  const { recoveryCode } = value(await device.encryption.prepare(testPassphrase))
  free = 100_000
  expect(errorOf(await device.encryption.turnOn(recoveryCode)).message).toMatch(/\d MB more room/)
  expect(value(await folderKeys(dir))).toBeNull()
})

test('a disk that fills during a conversion says so, and the next start goes on', async () => {
  const { dir, id } = await usedFolder()
  const device = await house.start('Laptop', dir, converting)
  value(
    await device.encryption.turnOn(
      value(await device.encryption.prepare(testPassphrase)).recoveryCode,
    ),
  )
  await house.stop(device)
  const disk = new NodeDisk(dir)
  const write = disk.write.bind(disk)
  disk.write = (path, ...rest) =>
    path.startsWith('sealed/wal/')
      ? Promise.reject(new DiskFailed('full', path, 'no room'))
      : write(path, ...rest)
  const key = await keyOf(dir)
  expect(errorOf(await openDevice({ ...closed(dir), key, disk })).message).toMatch(/became full/)
  await expectWhole(await house.start('Laptop', dir, { key }), id)
})

testOnPosix(
  'a link in the place of a directory is refused, or its files would be left behind',
  async () => {
    for (const linked of ['files', 'notes/derived']) {
      const { dir } = await usedFolder()
      const elsewhere = join(await house.newDir(), 'moved')
      mkdirSync(join(dir, linked), { recursive: true })
      renameSync(join(dir, linked), elsewhere)
      symlinkSync(elsewhere, join(dir, linked))
      const device = await house.start('Laptop', dir, converting)
      expect(errorOf(await device.encryption.prepare(testPassphrase)).message).toMatch(
        `${linked} in the data folder is a link`,
      )
    }
  },
)

test('a folder of version 1 opens whole, by either secret', async () => {
  const packed = readFileSync(new URL('version-1.json.gz', import.meta.url))
  const { files, id, waitingId, recoveryCode } = JSON.parse(gunzipSync(packed).toString())
  const dir = await house.newDir()
  for (const [name, bytes] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, name)), { recursive: true })
    writeFileSync(join(dir, name), Buffer.from(bytes, 'base64'))
  }
  const key = await keyOf(dir)
  const { takePassphrase, ...kept } = key
  expect([takePassphrase()?.text, takePassphrase()]).toEqual([testPassphrase, undefined])
  expect(await keyOf(dir, recoveryCode)).toEqual({ ...kept, isRecovered: true })
  const device = await house.start('Laptop', dir, { key })
  await expectWhole(device, id)
  expect(device.lock.autoLock).toEqual({ idleMinutes: 15, isWithScreen: false })
  await importInbox(device)
  await until('the text of the inbox', async () => (await textOf(device, waitingId)) === 'Call Ada')
})

test('every name of the stored formats is converted, or is known to stay plain', () => {
  const page = readFileSync(new URL('../../../docs/formats.md', import.meta.url), 'utf8')
  const section = page.split('\n## ').find((each) => each.startsWith('The data folder'))
  const paths = [...section.matchAll(/^\| `([^`]+)`/gm)].map(([, path]) => path)
  const tops = new Set(paths.map((path) => path.replace(/\/.*/, '/')))
  expect(tops.size).toBeGreaterThan(20)
  expect([...tops].filter((name) => !isOwnName(name)).sort()).toEqual([
    'api.json',
    'channel.json',
    'inbox/',
    'keys.json',
    'sealed/',
  ])
})
