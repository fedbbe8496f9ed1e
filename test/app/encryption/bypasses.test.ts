/** [LK7] What does not pass through the device's disk as a matter of course. */
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { listCopies } from '../../../src-main/app/device/deleted-data/kept-copies.ts'
import { writeInboxText } from '../../../src-main/app/encryption/inbox-files.ts'
import { importInbox, writeToInbox } from '../../../src-main/entry/serve/inbox.ts'
import { Contents } from '../../../src-main/storage/contents/contents.ts'
import { readWhole } from '../../../src-main/storage/disk/durable.ts'
import { logBytesMax, openDiskLog } from '../../../src-main/storage/host/file-log.ts'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import {
  openEnvelope,
  recipientOf,
  sealEnvelope,
} from '../../../src-main/storage/sealed/envelope.ts'
import { encryptFolder, testPassphrase } from '../../support/encrypted-folder.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { sealed } from '../../support/sealed.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { applied, Household, textOf, until, value, wait } from '../support/devices.ts'
import { backupsOn, membersOn, run } from '../support/operations.ts'
import { withWords } from './folders.ts'

let house = new Household()
afterEach(async () => {
  vi.restoreAllMocks()
  await house.close()
  house = new Household()
})

const id = 'ab'.repeat(16)

async function encrypted() {
  const dir = await house.newDir()
  const { key } = await encryptFolder(dir)
  const start = () => house.start('Laptop', dir, { key, onEncryptionTurned: () => undefined })
  return { dir, start }
}

async function expectImported(dir, device) {
  await importInbox(device)
  await until('the note', async () => (await textOf(device, id)) === 'A wombat')
  expect(readdirSync(join(dir, 'inbox'))).toEqual([])
}

test('a text is added without the key, and becomes a note', async () => {
  const { dir, start } = await encrypted()
  await writeToInbox(dir, 'A wombat', id)
  expect(withWords(dir)).toEqual([])
  await expectImported(dir, await start())
})

test('a text that waits in the inbox outlives the encryption', async () => {
  const { dir, start } = await encrypted()
  const device = await start()
  await writeToInbox(dir, 'A wombat', id)
  value(await device.encryption.turnOff(testPassphrase))
  await house.stop(device)
  await expectImported(dir, await start())
})

test('a text that is added while the encryption ends is not lost', async () => {
  const { dir, start } = await encrypted()
  const disk = new NodeDisk(dir)
  const rename = disk.rename.bind(disk)
  vi.spyOn(disk, 'rename').mockImplementationOnce(async (from, to) => {
    const device = await start()
    value(await device.encryption.turnOff(testPassphrase))
    await house.stop(device)
    await house.stop(await start())
    await rename(from, to)
  })
  expect(await writeInboxText(disk, id, 'A wombat')).toBe(`inbox/${id}.md`)
  await disk.close()
  await expectImported(dir, await start())
})

test('without its keys, a folder takes no text in plain', async () => {
  const { dir, start } = await encrypted()
  await house.stop(await start())
  for (const name of ['keys.json', 'keys-copy.json']) rmSync(join(dir, name))
  await expect(writeToInbox(dir, 'A wombat')).rejects.toThrow(/keys/)
  expect(withWords(dir)).toEqual([])
})

test('an envelope opens only whole, and only with its key', () => {
  const random = seededRandom(1)
  const key = random.bytes(32)
  const envelope = sealEnvelope(recipientOf(key), Buffer.from('Tür'), random)
  expect(String(openEnvelope(key, envelope))).toBe('Tür')
  expect(openEnvelope(random.bytes(32), envelope)).toBeNull()
  for (let at = 0; at < envelope.length; at++) {
    const flipped = Buffer.from(envelope)
    flipped[at] ^= 1 << (at % 8)
    expect([flipped, envelope.subarray(0, at)].map((each) => openEnvelope(key, each))).toEqual([
      null,
      null,
    ])
  }
})

test('the inbox is among the copies, and is erased with the device', async () => {
  const { dir, start } = await encrypted()
  await writeToInbox(dir, 'A wombat', id)
  writeFileSync(join(dir, 'inbox/unsaved-1.md'), 'From before the encryption')
  const device = await start()
  const other = await house.start('Desk')
  await house.pair(device, other)
  await house.settled([device, other])
  await house.stop(other)
  await until('the other is missed', async () => (await device.group.recovering()).allowed)
  const { backup } = value(await device.group.recover('Laptop'))
  expect(existsSync(backup)).toBe(true)
  expect(await listCopies(device.copies)).toMatchObject([
    { kind: 'before-recovery', at: expect.any(String) },
    { kind: 'unsaved-texts', at: expect.any(String) },
  ])
  const next = await house.start('Next')
  await house.pair(device, next)
  await house.settled([device, next])
  value(await membersOn(next).remove(device.id))
  await until(
    'the erasure',
    async () => (await run(device, 'devices/erase', { confirm: 'Laptop' })).ok,
  )
  expect(readdirSync(join(dir, 'inbox'))).toEqual([])
})

test('a backup and its trial write no word', async () => {
  const { dir, start } = await encrypted()
  const device = await start()
  applied(await device.notes.create({ body: 'A wombat' }, wait))
  value(await device.files.put('numbat.txt', [Buffer.from('a bilby')], wait, true))
  const writes = vi.spyOn(NodeDisk.prototype, 'write')
  const disk = await house.newDir()
  value(await backupsOn(device).create(disk))
  expect(withWords(disk)).toEqual([])
  const inTrial = writes.mock.calls.filter(([name]) => name.startsWith('device/'))
  expect(inTrial.length).toBeGreaterThan(3)
  expect(inTrial.filter(([, , bytes]) => /wombat|numbat|bilby/.test(Buffer.from(bytes)))).toEqual(
    [],
  )
  await house.stop(device)
  expect(withWords(dir)).toEqual([])
})

test('the log is encrypted, with the lines from before', async () => {
  const dir = await house.newDir()
  const plain = await house.start('Laptop', dir)
  plain.log.warn('files: wombat.png was already taken')
  await house.stop(plain)
  const device = await house.start('Laptop', dir, await encryptFolder(dir))
  device.log.warn('files: quokka.png was already taken')
  await house.stop(device)
  expect(withWords(dir)).toEqual([])
  expect(String(Buffer.from(await readWhole(device.copies.disk, 'logs/quire.log')))).toMatch(
    /wombat.*quokka/s,
  )
})

test('an encrypted log is rotated at its limit, and goes on after a restart', async () => {
  const raw = new LyingDisk()
  const append = async (line) => {
    const log = openDiskLog(sealed(raw))
    log.info(line)
    await log.close()
    return sealed(raw).list('')
  }
  const [{ size: empty }] = await append('')
  const full = { name: 'quire.log', size: logBytesMax }
  expect(await append('x'.repeat(logBytesMax - 2 * empty))).toEqual([full])
  expect(await append('')).toEqual([
    { ...full, name: 'quire.1.log' },
    { ...full, size: empty },
  ])
})

test.each([
  ['Scan of my wombat.pdf', 'Scan of my wombat.pdf'],
  [`${'a'.repeat(95)}ü.pdf`, `${'a'.repeat(95)}…`],
])(
  'an interrupted attachment is reported, and its name is in no file’s: %s',
  async (name, reported) => {
    const raw = new LyingDisk()
    const contentsOn = (disk) =>
      new Contents({ disk: sealed(disk), isEncrypted: true, warn: () => undefined })
    let crashed: LyingDisk
    async function* bytes() {
      yield Buffer.from('begun')
      crashed = raw.copy()
    }
    await contentsOn(raw).add(name, bytes())
    const [stored] = crashed.files().keys()
    expect(stored).toMatch(/^files\/new\/1-\.[\da-f]+$/)
    expect(stored).not.toContain(Buffer.from(name.slice(0, 4)).toString('hex'))
    expect(await contentsOn(crashed).removeInterrupted()).toEqual([reported])
  },
)
