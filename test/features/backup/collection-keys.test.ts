/** [K11] The backups of an encrypted collection. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { afterEach, expect, test } from 'vitest'
import { changeEncryption } from '../../../src-main/entry/cli/engine/encryption.ts'
import { decodeChecked, encodeChecked } from '../../../src-main/features/backup/checked-json.ts'
import { unlock } from '../../../src-main/features/backup/identity-file.ts'
import { fileVault } from '../../../src-main/network/identity/vault.ts'
import { recipientOf } from '../../../src-main/storage/sealed/envelope.ts'
import { withWords } from '../../app/encryption/folders.ts'
import {
  applied,
  errorOf,
  Household,
  textOf,
  until,
  value,
  wait,
} from '../../app/support/devices.ts'
import { backupsOn, run } from '../../app/support/operations.ts'
import { encryptFolder, keyOf, testPassphrase } from '../../support/encrypted-folder.ts'
import { isInstalled, testIf } from '../../support/skipping.ts'
import { unpack } from '../upgrade/fixture.ts'
import {
  bytesOf,
  cheap,
  decryptByManual,
  fill,
  passphrase,
  picture,
  putFile,
  sealedFixtureFile,
  soup,
} from './support.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const start = (dir, key, more = {}) =>
  house.start('Laptop', dir, { ...cheap, key, onEncryptionTurned: () => undefined, ...more })
const backUp = async (device, disk) => value(await backupsOn(device).create(disk)).path

/** It has been opened only by its recovery code. `before` runs while it is still plain. */
async function encrypted(before = async (_device, _disk) => undefined) {
  const dir = await house.newDir()
  const disk = await house.newDir()
  const plain = await house.start('Laptop', dir, cheap)
  const id = await fill(plain)
  await before(plain, disk)
  await house.stop(plain)
  const { key, recoveryCode: code } = await encryptFolder(dir)
  return { dir, disk, id, key, code, device: await start(dir, key) }
}

const withOwn = async (device) => void value(await backupsOn(device).setPassphrase(passphrase))

/** Those of the secrets that open the backup on a computer that has no keys. */
async function opening(path: string, ...secrets: string[]): Promise<string[]> {
  const opened = await Promise.allSettled(secrets.map((each) => unlock(path, { passphrase: each })))
  return secrets.filter((_secret, at) => opened[at].status === 'fulfilled' && opened[at].value)
}

async function restoredFrom(restoreFrom: string, secret: string, dir?: string, key?) {
  return start(dir, key, { restoreFrom, restore: { passphrase: () => secret } })
}

test('a folder that 0.8.0 encrypted makes daily backups without a word, while locked and given no secret', async () => {
  const packed = readFileSync(new URL('../../app/encryption/version-1.json.gz', import.meta.url))
  const { files, id, recoveryCode } = JSON.parse(String(gunzipSync(packed)))
  const dir = unpack({ files }, await house.newDir())
  const { dataKey } = await keyOf(dir)
  const device = await start(dir, { dataKey, startsLocked: true })
  const { backups } = device.backup
  const disk = await house.newDir()
  expect(await backups.schedule(disk)).toMatchObject({
    isEncrypted: true,
    opensWith: ['recovery-code'],
  })
  await until('the daily backup', () => backups.status.verifiedAt !== null)
  expect(device.lock.isLocked).toBe(true)
  expect(withWords(disk)).toEqual([])
  const [{ path }] = await backups.list(disk)
  await expect(restoredFrom(path, testPassphrase)).rejects.toThrow('only the code opens it')
  const byHand = recoveryCode.toLowerCase().replaceAll('-', ' ')
  expect(await textOf(await restoredFrom(disk, byHand), id)).toBe('Diary\n\nquokka\n')
})

test('no word is in a later backup or in the copy before a recovery, and no secret is stored', async () => {
  const { device, dir, disk, code } = await encrypted()
  const { id } = applied(await device.notes.create({ body: 'A wombat', tags: ['quokka'] }, wait))
  applied(await device.notes.putText(id, { body: 'Gone', baseRev: null }, wait))
  await putFile(device, 'numbat.txt', Buffer.from('a bilby'))
  value(await device.lock.unlock(testPassphrase))
  const other = await house.start('Desk')
  await house.pair(device, other)
  await house.settled([device, other])
  await house.stop(other)
  await until('the other is missed', async () => (await device.group.recovering()).allowed)
  await device.notes.create({ body: 'An unsynced wombat' }, { ms: 0 })
  const before = await backUp(device, disk)
  value(await device.group.recover('Laptop'))
  for (const path of [before, await backUp(device, disk)])
    expect(await opening(path, code, testPassphrase)).toEqual([code, testPassphrase])
  expect([withWords(disk), withWords(dir)]).toEqual([[], []])
  const stored = String(Buffer.from(await device.copies.disk.read('backup-keys/keys.json', 0, 1e5)))
  for (const text of [stored, readFileSync(join(before, 'recovery.json'), 'utf8')])
    for (const secret of [code, testPassphrase, 'AGE-SECRET']) expect(text).not.toContain(secret)
})

test.each([
  ['at an unlock', async ({ device }) => value(await device.lock.unlock(testPassphrase)) && device],
  [
    'with a backup',
    async ({ device, disk }) =>
      value(await backupsOn(device).create(disk, testPassphrase)) && device,
  ],
  [
    'at a start',
    async ({ device, dir }) => house.stop(device).then(async () => start(dir, await keyOf(dir))),
  ],
])(
  'the passphrase is added to earlier and later backups when it is given %s',
  async (_when, give) => {
    const made = await encrypted()
    const { disk, code } = made
    const earlier = await backUp(made.device, disk)
    expect(await opening(earlier, code, testPassphrase)).toEqual([code])
    const device = await give(made)
    for (const path of [await backUp(device, disk), earlier]) {
      expect(await opening(path, code, testPassphrase, 'a guess')).toEqual([code, testPassphrase])
      value(await backupsOn(device).verify(path, code))
    }
    expect(device.backup.backups.status.opensWith).toEqual([
      'recovery-code',
      'collection-passphrase',
    ])
  },
)

test('a changed passphrase opens all backups, and an old copy of the former one no later backup', async () => {
  const { device, disk, code } = await encrypted()
  value(await device.lock.unlock(testPassphrase))
  const earlier = await backUp(device, disk)
  const former = readFileSync(join(earlier, 'identity.age'))
  value(await device.encryption.changePassphrase(code, 'black coffee'))
  const later = await backUp(device, disk)
  for (const path of [earlier, later])
    expect(await opening(path, code, testPassphrase, 'black coffee')).toEqual([
      code,
      'black coffee',
    ])
  writeFileSync(join(later, 'identity.age'), former)
  expect(await opening(later, testPassphrase)).toEqual([])
})

test('a passphrase that the command has changed opens no later backup', async () => {
  const { device, dir, disk, code, key } = await encrypted()
  value(await device.lock.unlock(testPassphrase))
  const earlier = await backUp(device, disk)
  await house.stop(device)
  const outdated = await keyOf(dir)
  value(await changeEncryption(dir, { key }, (each) => each.changePassphrase(code, 'black coffee')))
  const later = await backUp(await start(dir, outdated), disk)
  expect(await opening(later, code, testPassphrase)).toEqual([code])
  expect(await opening(earlier, code, testPassphrase)).toEqual([code, testPassphrase])
})

test('a backup passphrase goes on working beside the collection’s secrets, through changes of both', async () => {
  let first = ''
  const { device, disk, code } = await encrypted(async (plain, to) => {
    first = value(await backupsOn(plain).create(to, passphrase)).path
  })
  const paths = [first, await backUp(device, disk)]
  const all = [code, passphrase, testPassphrase, 'black coffee', 'green tea']
  const expectOpenBy = async (...secrets) => {
    paths.push(await backUp(device, disk))
    for (const path of paths) expect(await opening(path, ...all)).toEqual(secrets)
  }
  await expectOpenBy(code, passphrase)
  value(await device.encryption.changePassphrase(code, 'black coffee'))
  await expectOpenBy(code, passphrase, 'black coffee')
  value(await backupsOn(device).setPassphrase('green tea'))
  await expectOpenBy(code, 'green tea')
  value(await device.lock.unlock('black coffee'))
  await expectOpenBy(code, 'black coffee', 'green tea')
  expect(errorOf(await backupsOn(device).create(disk, passphrase)).kind).toBe('wrong-passphrase')
})

test('a script’s passphrase becomes the backup passphrase, but a mistyped code does not', async () => {
  const { device, disk, code } = await encrypted()
  const mistyped = code.replace(/^./, (digit) => (digit === 'A' ? 'B' : 'A'))
  expect(errorOf(await backupsOn(device).create(disk, mistyped)).kind).toBe('wrong-passphrase')
  value(await backupsOn(device).create(disk, code))
  const { path } = value(await backupsOn(device).create(disk, passphrase))
  expect(await opening(path, code, passphrase)).toEqual([code, passphrase])
})

test.each(['code', 'collection', 'own'])(
  'a plain collection that is restored by the secret “%s” goes on encrypting for all three',
  async (which) => {
    const { device, disk, id, code } = await encrypted(withOwn)
    value(await device.lock.unlock(testPassphrase))
    await backUp(device, disk)
    const secrets = { code, collection: testPassphrase, own: passphrase }
    const all = Object.values(secrets)
    const restored = await restoredFrom(disk, secrets[which])
    expect([await textOf(restored, id), await bytesOf(restored, 'pond.png')]).toEqual([
      soup,
      picture,
    ])
    expect(await opening(await backUp(restored, disk), ...all)).toEqual(all)
    value(await backupsOn(restored).setPassphrase('green tea'))
    const path = await backUp(restored, disk)
    expect(await opening(path, ...all, 'green tea')).toEqual([code, 'green tea'])
  },
)

test.each([
  ['without', undefined, []],
  ['with', withOwn, [passphrase]],
])(
  'an encrypted collection that is restored %s a backup passphrase uses its own secrets',
  async (_how, before, kept) => {
    const { device, disk, id, code } = await encrypted(before)
    value(await device.lock.unlock(testPassphrase))
    const source = await backUp(device, disk)
    const dir = await house.newDir()
    const { recoveryCode: newCode } = await encryptFolder(dir, 'black coffee')
    const restored = await restoredFrom(disk, code, dir, await keyOf(dir, 'black coffee'))
    expect(await textOf(restored, id)).toBe(soup)
    const path = await backUp(restored, disk)
    const tried = [newCode, 'black coffee', testPassphrase, passphrase]
    expect(await opening(path, ...tried)).toEqual([newCode, 'black coffee', ...kept])
    expect(await opening(source, code, testPassphrase)).toEqual([code, testPassphrase])
  },
)

async function turnedOff(device, dir, key) {
  value(await device.encryption.turnOff(testPassphrase))
  await house.stop(device)
  return start(dir, key)
}

test('backups stay encrypted after encryption is turned off, and get the new secrets when it is on again', async () => {
  const { device, dir, disk, key, code } = await encrypted()
  const first = await backUp(device, disk)
  const plain = await turnedOff(device, dir, key)
  const second = await backUp(plain, disk)
  for (const path of [first, second])
    expect(await opening(path, code, testPassphrase)).toEqual([code, testPassphrase])
  await house.stop(plain)
  const { recoveryCode: newCode } = await encryptFolder(dir, 'black coffee')
  const third = await backUp(await start(dir, await keyOf(dir, 'black coffee')), disk)
  const all = [code, testPassphrase, newCode, 'black coffee']
  for (const path of [first, second])
    expect(await opening(path, ...all)).toEqual([code, newCode, 'black coffee'])
  expect(await opening(third, ...all)).toEqual([newCode, 'black coffee'])
  // It has only the secret that opened it, and never none.
  const restored = await restoredFrom(first, code)
  expect(await opening(await backUp(restored, await house.newDir()), ...all)).toEqual([code])
})

test('the command adds the present passphrase before it decrypts the folder', async () => {
  const { device, dir, disk, key, code } = await encrypted()
  await backUp(device, disk)
  await house.stop(device)
  value(await changeEncryption(dir, { key: await keyOf(dir) }, (each) => each.turnOff(code)))
  const path = await backUp(await start(dir, key), disk)
  expect(await opening(path, code, testPassphrase)).toEqual([code, testPassphrase])
})

test('a collection that never made an encrypted backup makes plain ones once it is plain', async () => {
  const { device, dir, disk, key } = await encrypted()
  const plain = await turnedOff(device, dir, key)
  expect(value(await backupsOn(plain).create(disk)).isEncrypted).toBe(false)
})

test('the user’s choice of plain backups outlasts a restart and an unlock, and can be taken back', async () => {
  const { device, dir, disk, code } = await encrypted()
  value(await backupsOn(device).setPassphrase(null))
  await house.stop(device)
  const again = await start(dir, await keyOf(dir))
  expect(value(await backupsOn(again).create(disk)).isEncrypted).toBe(false)
  value(await run(again, 'backups/encrypt', null))
  expect(await opening(await backUp(again, disk), code, testPassphrase)).toHaveLength(2)
})

test('a removed backup passphrase opens its backups and no later one', async () => {
  let first = ''
  const { device, disk, code } = await encrypted(async (plain, to) => {
    first = value(await backupsOn(plain).create(to, passphrase)).path
    value(await backupsOn(plain).setPassphrase(null))
  })
  value(await device.lock.unlock(testPassphrase))
  const later = await backUp(device, disk)
  expect(await opening(later, code, testPassphrase, passphrase)).toEqual([code, testPassphrase])
  expect(await opening(first, passphrase)).toEqual([passphrase])
  value(await backupsOn(device).verify(first))
})

test('no backup waits for the keychain or for a lost key file', async () => {
  const { device, dir, disk, key, code } = await encrypted(withOwn)
  await house.stop(device)
  const desktop = await start(dir, key, {
    vault: { name: 'keychain', seal: fileVault.seal, open: async (sealed) => sealed },
  })
  await backUp(desktop, disk)
  await house.stop(desktop)
  const terminal = await start(dir, key, { isOffline: true })
  expect(await opening(await backUp(terminal, disk), code, passphrase)).toEqual([code, passphrase])
  await terminal.copies.disk.remove('backup-keys/keys.json')
  expect(await opening(await backUp(terminal, disk), code)).toEqual([code])
})

test('a damaged recovery.json fails the verification; its copy serves, and the next backup repairs it', async () => {
  const { device, disk, code } = await encrypted()
  const path = await backUp(device, disk)
  writeFileSync(join(path, 'recovery.json'), 'damaged')
  expect(errorOf(await backupsOn(device).verify(path)).message).toContain('recovery.json')
  expect(await opening(path, code)).toEqual([code])
  rmSync(join(dirname(path), 'recovery.json'))
  await expect(unlock(path, { passphrase: code })).rejects.toThrow('recovery.json is damaged')
  await backUp(device, disk)
  value(await backupsOn(device).verify(path, code))
})

test('a restored device takes no recipient that was changed in the backup', async () => {
  const { device, disk, key, code } = await encrypted()
  const path = await backUp(device, disk)
  for (const file of [path, dirname(path)].map((dir) => join(dir, 'recovery.json'))) {
    const fields = decodeChecked(readFileSync(file))
    fields.collection.recipient = recipientOf(new Uint8Array(32))
    writeFileSync(file, encodeChecked(fields))
  }
  const { collection } = await unlock(path, { passphrase: code })
  expect(collection.recipient).toBe(recipientOf(key.dataKey))
})

test('the fixture of version 4 restores by each secret, and keys of version 1 go on working', async () => {
  const { files, secrets, firstKeys } = JSON.parse(
    String(gunzipSync(readFileSync(sealedFixtureFile))),
  )
  const disk = unpack({ files }, await house.newDir())
  for (const secret of secrets) {
    const restored = await restoredFrom(disk, secret)
    expect(await textOf(restored, (await restored.notes.all())[0].id)).toBe(soup)
    expect((await restored.member()).attachments.at('old.png').state).toBe('trashed')
    expect(String(await bytesOf(restored, 'map.png'))).toBe('New map')
  }
  const dir = await house.newDir()
  await house.stop(await house.start('Laptop', dir))
  unpack({ files: { 'backup-keys/keys.json': firstKeys } }, dir)
  const { key, recoveryCode } = await encryptFolder(dir)
  const path = await backUp(await start(dir, key), disk)
  expect(await opening(path, recoveryCode, passphrase)).toEqual([recoveryCode, passphrase])
})

testIf(isInstalled('age') && isInstalled('script'), 'it needs age, and script of util-linux')(
  'age decrypts a backup with the collection’s passphrase, once that was given',
  async () => {
    const { device, disk } = await encrypted()
    const path = await backUp(device, disk)
    expect(existsSync(join(path, 'identity.age'))).toBe(false)
    value(await device.lock.unlock(testPassphrase))
    await backUp(device, disk)
    const out = await decryptByManual(path, testPassphrase, await house.newDir())
    expect(readFileSync(join(out, 'data')).includes(soup)).toBe(true)
  },
)
