import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { fileVault, type Vault } from '../../../src-main/network/identity/vault.ts'
import { sha256 } from '../../../src-main/storage/contents/content-file.ts'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import {
  passphraseLengthMax,
  passphraseLengthMin,
  validatePassphrase,
} from '../../../src-shared/ipc/backup-passphrase.ts'
import { errorOf, Household, textOf, until, value } from '../../app/support/devices.ts'
import { backupsOn, membersOn, versionsOf } from '../../app/support/operations.ts'
import { isInstalled, testIf } from '../../support/skipping.ts'
import {
  bytesOf,
  cheap,
  decryptByManual,
  filesIn,
  fill,
  passphrase,
  picture,
  soup,
  unpackFixture,
} from './support.ts'

let house = new Household()
afterEach(async () => {
  vi.restoreAllMocks()
  await house.close()
  house = new Household()
})

const inverted = (bytes: Uint8Array): Uint8Array => bytes.map((byte) => ~byte)
const keychain: Vault = {
  name: 'keychain',
  seal: async (secret) => inverted(secret),
  open: async (sealed, by) => (by === 'keychain' ? inverted(sealed) : null),
}

async function laptop(options = {}) {
  const dir = await house.newDir()
  const disk = await house.newDir()
  const device = await house.start('Kitchen laptop', dir, { ...cheap, ...options })
  return { device, dir, disk, id: await fill(device) }
}

const restoredFrom = (restoreFrom: string, given: string) =>
  house.start('New', undefined, { restoreFrom, restore: { passphrase: () => given } })

async function opens(device: Device, path: string, given?: string): Promise<true | string> {
  const read = await device.backup.contents(path, { passphrase: given })
  return read.ok || read.error.kind
}

test('[K8] nothing that is ever written to the disk holds a text, a name, a hash or a key', async () => {
  const { device, disk, id } = await laptop()
  const write = vi.spyOn(NodeDisk.prototype, 'write')
  value(await backupsOn(device).setPassphrase(passphrase))
  const { path } = value(await backupsOn(device).create(disk))
  value(await backupsOn(device).verify(path))
  value(await device.backup.restore(path, [id]))
  // The set's disk is the one that writes an unfinished backup. Its temporary files pass here too.
  const { calls, contexts } = write.mock
  const set = contexts[calls.findIndex(([name]) => name.includes('.partial/'))]
  const written = calls.filter((_call, at) => contexts[at] === set)
  expect(written.map(([name]) => name)).toContainEqual(expect.stringMatching(/^files.*\.tmp$/))
  const seen = Buffer.concat([
    ...written.flatMap(([name, _at, bytes]) => [Buffer.from(name), bytes]),
    ...filesIn(disk).flatMap((file) => [Buffer.from(file), readFileSync(file)]),
  ])
  const secrets = ['Lentil', 'Cumin', 'Parsley', 'recipes', 'pond.png', 'lilies', 'Kitchen', id]
  for (const secret of [...secrets, sha256(picture), passphrase, 'AGE-SECRET-KEY'])
    expect(seen.includes(secret), secret).toBe(false)
})

test('the passphrase alone restores a new device, which goes on encrypting', async () => {
  const { device, disk, id } = await laptop()
  value(await backupsOn(device).create(disk, passphrase))
  const restored = await restoredFrom(disk, passphrase.normalize('NFD'))
  expect(await textOf(restored, id)).toBe(soup)
  expect(value(await versionsOf(restored).read(id, 1)).text).toContain('Parsley')
  expect(await bytesOf(restored, 'pond.png')).toEqual(picture)
  const { path, isEncrypted } = value(await backupsOn(restored).create(disk))
  expect(isEncrypted).toBe(true)
  expect(await opens(await house.start('Other'), path, passphrase)).toBe(true)
})

test('another device lists the backup as locked, and is told that a passphrase is needed or wrong', async () => {
  const { encrypted: path, disk } = unpackFixture(await house.newDir())
  const other = await house.start('Other')
  expect((await backupsOn(other).list(disk))[0]).toMatchObject({ path, isLocked: true, device: '' })
  expect(await opens(other, path)).toBe('passphrase-needed')
  expect(errorOf(await backupsOn(other).verify(path, 'Tee um fünf'))).toMatchObject({
    kind: 'wrong-passphrase',
    message: 'Wrong passphrase.',
  })
  expect((await backupsOn(other).list(disk))[0].verified).toBe(true)
  expect(value(await backupsOn(other).verify(path, passphrase))).toMatchObject({ notes: 1 })
  await expect(restoredFrom(path, 'Tee um fünf')).rejects.toThrow('Wrong passphrase.')
})

test.each(['plain', 'encrypted'])('the %s fixture of version 2 restores', async (kind) => {
  const restored = await restoredFrom(unpackFixture(await house.newDir())[kind], passphrase)
  const [{ id, tags }] = await restored.notes.all()
  expect([await textOf(restored, id), tags]).toEqual([soup, ['recipes']])
  expect(await bytesOf(restored, 'pond.png')).toEqual(picture)
})

test('a new passphrase opens all backups, and the old one none, also on a disk that was away', async () => {
  const { device, disk } = await laptop()
  const away = join(await house.newDir(), 'usb')
  const other = await house.start('Other')
  const near = value(await backupsOn(device).create(disk, passphrase)).path
  const far = value(await backupsOn(device).create(away)).path
  const formerKey = readFileSync(join(near, 'identity.age'))
  renameSync(away, `${away}-unplugged`)
  value(await backupsOn(device).setPassphrase('black coffee'))
  renameSync(`${away}-unplugged`, away)
  expect(await opens(other, far, passphrase)).toBe(true)
  const later = value(await backupsOn(device).create(away)).path
  for (const path of [near, far, later]) {
    expect(await opens(other, path, 'black coffee')).toBe(true)
    expect(await opens(device, path, passphrase)).toBe('wrong-passphrase')
    value(await backupsOn(device).verify(path))
  }
  writeFileSync(join(later, 'identity.age'), formerKey)
  expect(await opens(other, later, passphrase)).toBe('wrong-passphrase')
  expect(errorOf(await backupsOn(device).create(disk, passphrase)).kind).toBe('wrong-passphrase')
})

test('after the passphrase is removed, new backups are plain and the older ones still open', async () => {
  const { device, dir, disk } = await laptop()
  const { path } = value(await backupsOn(device).create(disk, passphrase))
  value(await backupsOn(device).setPassphrase(null))
  await house.stop(device)
  const restarted = await house.start('Kitchen laptop', dir)
  expect(value(await backupsOn(restarted).create(disk)).isEncrypted).toBe(false)
  value(await backupsOn(restarted).verify(path))
  expect(await opens(await house.start('Other'), path, passphrase)).toBe(true)
})

test('older plain backups get a warning until they are deleted, and their attachments then go', async () => {
  const { device, disk } = await laptop()
  const { path } = value(await backupsOn(device).create(disk))
  const warning = expect.stringContaining('1 older backup isn’t encrypted')
  expect(value(await backupsOn(device).setPassphrase(passphrase))).toMatchObject({ warning })
  value(await backupsOn(device).create(disk))
  expect(device.backup.backups.status).toMatchObject({ warning })
  value(await backupsOn(device).verify(path))
  rmSync(path, { recursive: true })
  value(await backupsOn(device).create(disk))
  expect(device.backup.backups.status.warning).toBeNull()
  expect(filesIn(disk).filter((file) => readFileSync(file).includes('lilies'))).toEqual([])
})

test('the key moves into the keychain, and without it a backup needs the passphrase', async () => {
  const { device, dir, disk } = await laptop()
  value(await backupsOn(device).setPassphrase(passphrase))
  await house.stop(device)
  const desktop = await house.start('Kitchen laptop', dir, { vault: keychain })
  value(await backupsOn(desktop).create(disk))
  await house.stop(desktop)
  const { sealed } = JSON.parse(readFileSync(join(dir, 'backup-keys/keys.json'), 'utf8'))
  expect(Buffer.from(sealed, 'base64').includes('AGE-SECRET-KEY')).toBe(false)
  const terminal = await house.start('Kitchen laptop', dir, { vault: fileVault, isOffline: true })
  expect(errorOf(await backupsOn(terminal).create(disk)).message).toContain('keychain')
  expect(value(await backupsOn(terminal).create(disk, passphrase)).isEncrypted).toBe(true)
})

test('erasing a device removes the keys of its backups', async () => {
  const { device, dir, disk } = await laptop()
  value(await backupsOn(device).setPassphrase(passphrase))
  const { path } = value(await backupsOn(device).create(disk))
  const desktop = await house.start('Desktop')
  await house.pair(device, desktop)
  await house.settled([device, desktop])
  value(await membersOn(desktop).remove(device.id))
  await until('it knows', async () => (await device.status()).device.role === 'removed')
  expect(existsSync(join(dir, 'backup-keys/keys.json'))).toBe(true)
  value(await device.group.erase('Kitchen laptop'))
  expect(filesIn(dir).filter((file) => file.includes('backup-keys'))).toEqual([])
  expect((await device.backup.contents(path)).ok).toBe(false)
  expect(await opens(device, path, passphrase)).toBe(true)
})

test.each([
  ['its key file is deleted', (dir) => rmSync(join(dir, 'backup-keys/keys.json'))],
  ['its key file is damaged', (dir) => writeFileSync(join(dir, 'backup-keys/keys.json'), '{}')],
  ['its settings are damaged', (dir) => writeFileSync(join(dir, 'backups.json'), 'x')],
])('[K8] a device makes no plain backup after %s', async (_what, damage) => {
  const { device, dir, disk } = await laptop()
  const { path } = value(await backupsOn(device).create(disk, passphrase))
  await house.stop(device)
  damage(dir)
  const restarted = await house.start('Kitchen laptop', dir, cheap)
  await backupsOn(restarted).create(disk)
  value(await backupsOn(restarted).setPassphrase('black coffee'))
  value(await backupsOn(restarted).create(disk))
  expect((await backupsOn(restarted).list(disk)).filter((each) => !each.isEncrypted)).toEqual([])
  const verified = [passphrase, 'black coffee'].map((each) =>
    backupsOn(restarted).verify(path, each),
  )
  expect((await Promise.all(verified)).filter(({ ok }) => ok)).toHaveLength(1)
})

test('a damaged copy of the key fails the verification, and the next backup repairs it', async () => {
  const { device, disk } = await laptop()
  const { path } = value(await backupsOn(device).create(disk, passphrase))
  writeFileSync(join(path, 'identity.age'), 'damaged')
  expect(errorOf(await backupsOn(device).verify(path)).message).toContain('identity.age')
  expect(await opens(device, path, passphrase)).toBe(true)
  rmSync(join(dirname(path), 'identity.age'))
  expect(errorOf(await device.backup.contents(path, { passphrase })).message).toContain('damaged')
  value(await backupsOn(device).create(disk))
  value(await backupsOn(device).verify(path, passphrase))
})

test('a new passphrase is one line within the limits', () => {
  const isValid = (text: string) => validatePassphrase(text) === null
  const lengths = [passphraseLengthMin - 1, passphraseLengthMin, passphraseLengthMax]
  expect([...lengths, passphraseLengthMax + 1].map((n) => isValid('x'.repeat(n)))).toEqual([
    false,
    true,
    true,
    false,
  ])
  expect(isValid('two long\nlines')).toBe(false)
})

testIf(isInstalled('age') && isInstalled('script'), 'it needs age, and script of util-linux')(
  'age decrypts a backup with the commands of the manual, at the full cost of the passphrase',
  async () => {
    const { device, disk } = await laptop({ workFactor: undefined })
    const { path } = value(await backupsOn(device).create(disk, passphrase))
    expect(readFileSync(join(path, 'identity.age'), 'latin1')).toMatch(/^-> scrypt \S+ 18$/m)
    const out = await decryptByManual(path, passphrase, await house.newDir())
    const { hashes, files } = JSON.parse(readFileSync(join(out, 'manifest.json'), 'utf8'))
    const data = readFileSync(join(out, 'data'))
    expect([sha256(data), data.includes(soup)]).toEqual([hashes.data, true])
    expect(readFileSync(join(out, 'files', files[0].name.replace('.age', '')))).toEqual(picture)
  },
)
