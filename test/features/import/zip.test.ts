import { expect, test } from 'vitest'
import type { ImportItem } from '../../../src-main/features/import/importer.ts'
import {
  archiveEntriesMax,
  archiveTextBytesMax,
  unconfirmedBytesMax,
  unconfirmedGrowthMax,
  uploadBytesMax,
} from '../../../src-main/features/import/limits.ts'
import { DiskFailed } from '../../../src-main/storage/disk/disk.ts'
import { mergedBodyBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { WatchedDisk } from '../../support/watched-disk.ts'
import { type RawEntry, rawZip } from '../export/raw-zip.ts'
import { read, withItems } from './items.ts'

const name = 'import.zip'

async function* inChunks(bytes: Uint8Array, chunkBytes = 1_000): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += chunkBytes) yield bytes.subarray(at, at + chunkBytes)
}

async function members(bytes: Uint8Array): Promise<ImportItem[]> {
  const disk = new WatchedDisk()
  const found: ImportItem[] = []
  const outcome = await withItems(disk, { name, bytes: inChunks(bytes, 60_000) }, async (each) => {
    for await (const member of each) found.push(member)
  })
  expect(disk.fileNames()).toEqual([])
  if (!outcome.ok) throw new Error(outcome.error.message)
  return found
}

/** Paths and texts of what was taken, paths and reasons of what was not. */
async function outcomesOf(entries: readonly RawEntry[]): Promise<[string, string][]> {
  const found = await members(rawZip(entries))
  return found
    .filter((each) => each.kind !== 'warning' && each.kind !== 'note')
    .map((each) => {
      if (each.kind === 'refused') return [each.path, each.reason]
      const text = each.kind === 'file' ? Buffer.from(each.file.bytes).toString() : 'not a note'
      return [each.file.path, text]
    })
}

test('files are read in zip order, compressed or not, and folders are skipped', async () => {
  const entries = [
    { name: 'folder.md/', mode: 0o040755 },
    { name: 'folder.md/ä.md', data: 'stored' },
    { name: 'b.md', data: 'packed '.repeat(1_000), isPacked: true },
    { name: 'empty.md' },
  ]
  expect(await outcomesOf(entries)).toEqual([
    ['folder.md/ä.md', 'stored'],
    ['b.md', 'packed '.repeat(1_000)],
    ['empty.md', ''],
  ])
})

test('an empty zip is valid', async () => {
  expect(await members(rawZip([]))).toEqual([])
})

/** Names with which zips have written outside their folder. */
test.each([
  '../evil.md',
  '../../../../../../tmp/evil.md',
  'a/../../evil.md',
  '/evil.md',
  '//host/share/evil.md',
  'C:/evil.md',
  'C:evil.md',
  'c:\\evil.md',
  '..\\evil.md',
  '\\\\host\\share\\evil.md',
  'a/..\\..\\evil.md',
  'evil.md\0.png',
  '\x1b[2J.md',
])('the entry %j is rejected and the next file is read', async (evil) => {
  for (const system of [0, 3]) {
    const [rejected, imported] = await outcomesOf([
      { name: evil, data: 'evil', system },
      { name: 'good.md', data: 'good' },
    ])
    expect(rejected?.[1]).toMatch(/^It/)
    expect(imported).toEqual(['good.md', 'good'])
  }
})

test('a backslash from Windows is a slash', async () => {
  expect(await outcomesOf([{ name: 'a\\b.md', data: 'x', system: 0 }])).toEqual([['a/b.md', 'x']])
})

test('names without the flag are UTF-8 where they can be, and else need a code page', async () => {
  const entries = [
    { name: 'naïve.md', flags: 0 },
    { name: Uint8Array.from([0x81, 0x2e, 0x6d, 0x64]), flags: 0 },
  ]
  expect(await outcomesOf(entries)).toEqual([
    ['\ufffd.md', expect.stringContaining('code page')],
    ['naïve.md', expect.any(String)],
  ])
  const { files } = await read('a.zip', rawZip(entries), { codePage: 'cp437' })
  expect(Object.keys(files)).toEqual(['naïve.md', 'ü.md'])
})

test('a flagged name that is not UTF-8 is rejected', async () => {
  const [told1] = await outcomesOf([{ name: Uint8Array.from([0xe9, 0x2e, 0x6d, 0x64]) }])
  expect(told1?.[1]).toBe('Its name is not valid Unicode.')
})

test.each<[string, RawEntry, string]>([
  [
    'a symbolic link',
    { name: 'link.md', data: '/etc/passwd', mode: 0o120777 },
    'a link or a special file',
  ],
  ['a device', { name: 'device.md', mode: 0o020666 }, 'a special file'],
  [
    'encrypted',
    { name: 'secret.md', data: 'x'.repeat(13), claims: { size: 1 }, flags: 0x801 },
    'encrypted',
  ],
  ['packed with bzip2', { name: 'b.md', data: 'x', claims: { method: 12 } }, 'not supported'],
  ['a wrong checksum', { name: 'c.md', data: 'x', claims: { crc: 1 } }, 'checksum'],
  ['JSON of no known app', { name: 'p.json', data: '{}' }, 'This JSON file'],
  [
    'more bytes than declared',
    { name: 'm.md', data: 'x'.repeat(5_000_000), isPacked: true, claims: { size: 10 } },
    'damaged',
  ],
  [
    'fewer bytes than declared',
    { name: 'l.md', data: 'x', isPacked: true, claims: { size: 10 } },
    'damaged',
  ],
  [
    'invalid compressed data',
    { name: 'n.md', data: '\xff\xff\xff', claims: { method: 8 } },
    'damaged',
  ],
])('an entry is rejected and the next file is read: %s', async (_, entry, reason) => {
  const [rejected, imported] = await outcomesOf([entry, { name: 'good.md', data: 'good' }])
  expect(rejected).toEqual([entry.name, expect.stringContaining(reason)])
  expect(imported).toEqual(['good.md', 'good'])
})

test('a file may be as long as a note plus a byte order mark, and no longer', async () => {
  const data = Buffer.alloc(mergedBodyBytesMax + 3, 0x61)
  const [fits] = await members(rawZip([{ name: 'a.md', data, isPacked: true }]))
  expect(fits?.kind).toBe('file')
  const [rejected] = await outcomesOf([
    { name: 'a.md', claims: { size: mergedBodyBytesMax + 4, method: 8 } },
  ])
  expect(rejected).toEqual(['a.md', 'It is larger than 32 MiB.'])
})

async function importError(
  bytes: AsyncIterable<Uint8Array>,
  disk = new WatchedDisk(),
  isConfirmed = true,
) {
  let isUsed = false
  const outcome = await withItems(disk, { name, bytes, isConfirmed }, async () => {
    isUsed = true
  })
  expect(isUsed).toBe(outcome.ok)
  expect(disk.fileNames()).toEqual([])
  return outcome.ok ? null : outcome.error
}

test('a zip is accepted at the limit of entries, and rejected whole above it', async () => {
  const entry = { name: 'a.png' }
  expect(await importError(inChunks(rawZip([entry], archiveEntriesMax), 1 << 20))).toBeNull()
  const error = await importError(inChunks(rawZip([entry], archiveEntriesMax + 1), 1 << 20))
  expect(error).toMatchObject({
    kind: 'too-large',
    message: 'The zip contains more than 100,000 files.',
  })
})

test('a zip bomb is rejected by its declared size before unpacking', async () => {
  const entry = { name: 'a.md', isPacked: true, claims: { size: mergedBodyBytesMax } }
  expect(
    await importError(inChunks(rawZip([entry], archiveTextBytesMax / mergedBodyBytesMax))),
  ).toBeNull()
  const error = await importError(
    inChunks(rawZip([entry], archiveTextBytesMax / mergedBodyBytesMax + 1)),
  )
  expect(error).toMatchObject({
    kind: 'too-large',
    message: 'The files in the zip add up to more than 1024 MiB.',
  })
})

test('a highly compressed zip is imported only after confirmation', async () => {
  const zipOf = (size: number, stored = 0) =>
    rawZip([
      { name: 'a.md', isPacked: true, claims: { size: size / 2 } },
      { name: 'b.md', isPacked: true, claims: { size: size / 2 } },
      { name: 'picture.png', data: Buffer.alloc(stored) },
    ])
  const errorOfZip = (zip: Uint8Array, isConfirmed = false) =>
    importError(inChunks(zip, 1 << 20), new WatchedDisk(), isConfirmed)
  expect(await errorOfZip(zipOf(unconfirmedBytesMax))).toBeNull()
  const larger = unconfirmedBytesMax + 2
  expect(await errorOfZip(zipOf(larger))).toMatchObject({
    kind: 'to-confirm',
    message: 'This 1 KiB zip expands to 64 MiB, which will be stored on every device.',
  })
  expect(await errorOfZip(zipOf(larger), true)).toBeNull()
  // Not more than may be expected of a zip of this size.
  expect(await errorOfZip(zipOf(larger, Math.ceil(larger / (unconfirmedGrowthMax - 1))))).toBeNull()
})

test('the entries imported from a zip in a folder match those counted', async () => {
  const imported = async (source: string, entries: readonly RawEntry[]) => {
    const paths: string[] = []
    const zip = { name, source, bytes: inChunks(rawZip(entries)) }
    const outcome = await withItems(new WatchedDisk(), zip, async (each) => {
      for await (const member of each) if ('file' in member) paths.push(member.file.path)
    })
    return outcome.ok ? paths : outcome.error.kind
  }
  expect(await imported('notes', [{ name: 'notes/a.md' }, { name: '.git/config.md' }])).toEqual([
    'a.md',
  ])
  const large = { name: '.trash/a.png', isPacked: true, claims: { size: unconfirmedBytesMax + 1 } }
  expect(await imported('.trash', [large])).toBe('to-confirm')
})

test('reading stops when a zip exceeds the size limit', async () => {
  const disk = new WatchedDisk()
  let written = 0
  disk.write = async (_, at, bytes) => {
    written = at + bytes.length
    return bytes.length
  }
  const chunk = new Uint8Array(1 << 24)
  let isStopped = false
  async function* endless() {
    try {
      for (;;) yield chunk
    } finally {
      isStopped = true
    }
  }
  const error = await importError(endless(), disk)
  expect(error).toMatchObject({ kind: 'too-large', message: 'The file is larger than 4 GiB.' })
  expect(written).toBe(uploadBytesMax)
  expect(isStopped).toBe(true)
})

test('a non-zip or truncated zip is rejected with a message', async () => {
  const whole = rawZip([{ name: 'a.md', data: 'text' }])
  for (const bytes of [
    new Uint8Array(0),
    Buffer.from('# Not a zip'),
    whole.slice(0, -5),
    new Uint8Array(100),
  ]) {
    expect(await importError(inChunks(bytes))).toMatchObject({ kind: 'malformed' })
  }
})

test('any damage to a zip at worst rejects the zip or one entry', async () => {
  const zip = rawZip([
    { name: 'a.md', data: 'text '.repeat(30), isPacked: true },
    { name: 'b.md', data: 'more' },
  ])
  for (let at = 0; at < zip.length; at++) {
    const bytes = zip.slice()
    bytes[at] = (bytes[at] as number) ^ 0xff
    const disk = new WatchedDisk()
    const found: ImportItem[] = []
    const outcome = await withItems(disk, { name, bytes: inChunks(bytes) }, async (each) => {
      for await (const member of each) found.push(member)
    })
    if (!outcome.ok) continue
    for (const each of found) {
      if (each.kind === 'file')
        expect(['text '.repeat(30), 'more']).toContain(Buffer.from(each.file.bytes).toString())
    }
  }
})

test('a disk failure is not reported as a bad zip', async () => {
  const zip = rawZip([{ name: 'a.md', data: 'text' }])
  for (const verb of ['read', 'write'] as const) {
    const disk = new WatchedDisk()
    disk.fails = (called) => (called === verb ? 'broken' : null)
    const using = withItems(disk, { name, bytes: inChunks(zip) }, async () => undefined)
    await expect(using).rejects.toBeInstanceOf(DiskFailed)
  }
  const full = new WatchedDisk()
  full.freeBytes = 10
  const using = withItems(full, { name, bytes: inChunks(zip) }, async () => undefined)
  await expect(using).rejects.toMatchObject({ failure: 'full' })
  expect(full.fileNames()).toEqual([])
})

test('a disk that fails while a file is read ends the import, and is not reported as a bad file', async () => {
  const disk = new WatchedDisk()
  // More than is read ahead.
  const zip = rawZip([{ name: 'a.md', data: 'text'.repeat(100_000) }])
  const using = withItems(disk, { name, bytes: inChunks(zip) }, async (each) => {
    disk.fails = (called) => (called === 'read' ? 'broken' : null)
    for await (const _ of each);
  })
  await expect(using).rejects.toBeInstanceOf(DiskFailed)
})

test('leftovers of a killed import do no harm', async () => {
  const disk = new WatchedDisk()
  disk.put(name, new Uint8Array(100_000))
  const zip = rawZip([{ name: 'a.md', data: 'text' }])
  const outcome = await withItems(disk, { name, bytes: inChunks(zip) }, async () => 'used')
  expect(outcome).toEqual({ ok: true, value: 'used' })
})
