import { readFileSync } from 'node:fs'
import { crc32 } from 'node:zlib'
import { expect, test } from 'vitest'
import { readWhole, replaceFile, writeAll } from '../../../src-main/storage/disk/durable.ts'
import { frameContentBytesMax, overheadBytes } from '../../../src-main/storage/sealed/frame.ts'
import { indexedFilesMax, SealedDisk } from '../../../src-main/storage/sealed/sealed-disk.ts'
import { sizeRecordTriesMax } from '../../../src-main/storage/sealed/sealed-file.ts'
import { LyingDisk, misdirect } from '../../support/lying-disk.ts'
import { sealed } from '../../support/sealed.ts'
import { seededRandom } from '../../support/seeded-random.ts'

const textOf = async (disk, name = 'log') => (await readWhole(disk, name)).toString('latin1')
const sizeOf = (raw, name = 'log') => raw.files().get(name).length

async function logOf(...parts: string[]) {
  const raw = new LyingDisk()
  const disk = sealed(raw)
  let size = 0
  for (const part of parts) size += await disk.write('log', size, Buffer.from(part))
  return { raw, disk }
}

test('a frame holds up to its limit', async () => {
  for (const [more, frames] of [
    [0, 1],
    [1, 2],
  ]) {
    const text = 'a'.repeat(frameContentBytesMax + more)
    const { raw } = await logOf(text)
    expect(sizeOf(raw)).toBe(text.length + frames * overheadBytes)
    expect(await textOf(sealed(raw))).toBe(text)
  }
})

test('hashes in names are hidden, and are listed in their own order', async () => {
  const raw = new LyingDisk()
  const disk = sealed(raw)
  const dir = `history/${'0'.repeat(32)}`
  const names = [...'123456'].map((digit) => `${digit.repeat(64)}-7.json`)
  await disk.makeDir(dir)
  for (const name of names) await replaceFile(disk, `${dir}/${name}`, Buffer.from(name))
  expect(await disk.names(dir)).toEqual(names)
  expect(await sealed(raw).list(dir)).toEqual(names.map((name) => ({ name, size: name.length })))
  expect([...raw.files().keys()].join()).not.toMatch(/(\d)\1{15}/)
})

test('the mark is plain and is overwritten in place, also in a folder that is put aside', async () => {
  const raw = new LyingDisk()
  const disk = sealed(raw)
  await disk.makeDir('joining/wal')
  await replaceFile(disk, 'joining/wal/mark', Buffer.from('one two'))
  await disk.write('joining/wal/mark', 0, Buffer.from('six'))
  await disk.rename('joining/wal', 'wal')
  expect(String(raw.files().get('wal/mark'))).toBe('six two')
  expect(await disk.list('wal')).toEqual([{ name: 'mark', size: 7 }])
})

test('a name means its new file after a rename, also of its directory', async () => {
  const disk = sealed(new LyingDisk())
  for (const dir of ['a', 'b']) {
    await disk.makeDir(dir)
    await writeAll(disk, `${dir}/log`, 0, Buffer.from(dir.repeat(dir === 'a' ? 1 : 3)))
  }
  await disk.rename('a', 'c')
  await disk.rename('b', 'a')
  expect(await textOf(disk, 'a/log')).toBe('bbb')
  await Promise.all(
    [disk.rename('a/log', 'c/log'), disk.rename('c/log', 'a/log')].map((each) =>
      each.catch(() => null),
    ),
  )
  expect(await textOf(disk, 'a/log')).toBe('bbb')
  await expect(disk.read('b/log', 0, 9)).rejects.toMatchObject({ failure: 'missing' })
})

test('calls for one file run in the order in which they were made', async () => {
  const { disk } = await logOf()
  const writes = ['one ', 'two ', 'six '].map((text, at) =>
    disk.write('log', 4 * at, Buffer.from(text)),
  )
  const [read] = await Promise.all([disk.read('log', 0, 99), ...writes])
  expect(Buffer.from(read).toString()).toBe('one two six ')
})

test('[LK3] a frame counts only in its own place and file', async () => {
  const part = (letter) => letter.repeat(512 - overheadBytes)
  const { raw, disk } = await logOf(part('a'), part('b'), part('c'))
  await disk.write('other', 0, Buffer.from(part('x')))
  await disk.write('other', part('x').length, Buffer.from(part('y')))
  for (const [name, at] of [
    ['log', 1024],
    ['other', 512],
  ]) {
    const copy = raw.copy()
    misdirect(copy, { name, at, other: 'log', to: 512, sectorBytes: 512 })
    const rest = name === 'log' ? '' : part('\xff') + part('c')
    expect(await textOf(sealed(copy))).toBe(part('a') + rest)
  }
})

test('[LK3] a header with a matching checksum moves no text and cuts none', async () => {
  for (const from of [0, 2, 9]) {
    const { raw } = await logOf('one ', 'two ')
    const at = 4 + overheadBytes
    const bytes = Buffer.from(raw.files().get('log'))
    bytes.writeUIntLE(from, at + 4, 6)
    const position = Buffer.of(at, 0, 0, 0, 0, 0)
    bytes.writeUInt32LE(crc32(Buffer.concat([bytes.subarray(at, at + 38), position])), at + 38)
    raw.tamper('log', bytes)
    expect(await textOf(sealed(raw))).toMatch(/^one \xff+$/)
  }
})

test('[LK3] another key reads no text', async () => {
  const { raw } = await logOf('one ')
  expect(await textOf(new SealedDisk(raw, Buffer.alloc(32), seededRandom(1)))).toBe(
    '\xff'.repeat(4),
  )
})

test('a truncation to the end of a frame needs no room', async () => {
  const { raw, disk } = await logOf('one ', 'two ')
  raw.capacity = 0
  await expect(disk.truncate('log', 6)).rejects.toMatchObject({ failure: 'full' })
  await disk.truncate('log', 4)
  expect(await textOf(sealed(raw.crash(() => true)))).toBe('one ')
})

test('a size record is tried a limited number of times', async () => {
  const truncateAfter = async (shorts: number) => {
    const { raw, disk } = await logOf('one ')
    let left = shorts
    raw.fault = ({ verb }) => (verb === 'write' && left-- > 0 ? { kind: 'short', bytes: 70 } : null)
    const failure = await disk.truncate('log', 2).catch((cause) => cause.failure)
    return [failure, await textOf(sealed(raw))]
  }
  expect(await truncateAfter(sizeRecordTriesMax - 1)).toEqual([undefined, 'on'])
  expect(await truncateAfter(sizeRecordTriesMax)).toEqual(['full', 'one '])
})

test('the frames of a limited number of files are remembered', async () => {
  const readsAfter = async (others: number) => {
    const { raw, disk } = await logOf('one ')
    for (let at = 0; at < others; at++) await disk.write(`other-${at}`, 0, Buffer.from('a'))
    const before = raw.calls
    expect(Buffer.from(await disk.read('log', 0, 9)).toString()).toBe('one ')
    return raw.calls - before
  }
  expect([await readsAfter(indexedFilesMax - 1), await readsAfter(indexedFilesMax)]).toEqual([1, 2])
})

test('a file of version 1 opens', async () => {
  const fixture = JSON.parse(readFileSync(new URL('version-1.json', import.meta.url), 'utf8'))
  const raw = new LyingDisk()
  raw.tamper(fixture.name, Buffer.from(fixture.bytes, 'base64'))
  expect(await textOf(sealed(raw), `${'ab'.repeat(16)}.json`)).toBe('milk and honey')
})

test('a truncation within a frame also repeats one whose sync had failed', async () => {
  const raw = new LyingDisk()
  const first = sealed(raw)
  for (const [at, text] of [
    [0, 'milk'],
    [4, ' and honey, and a loaf of bread. '.repeat(9)],
  ])
    await writeAll(first, 'log', at, Buffer.from(text))
  await first.sync('log')
  await first.syncDir('')
  raw.fault = ({ verb }) => (verb === 'sync' ? { kind: 'fail', failure: 'broken' } : null)
  await expect(first.truncate('log', 4)).rejects.toThrow()
  raw.fault = () => null
  await sealed(raw).truncate('log', 2)
  expect(await textOf(sealed(raw.crash(() => false)), 'log')).toBe('mi')
})

test('a slice of what was read is a copy, as on a plain disk', async () => {
  const disk = sealed(new LyingDisk())
  await writeAll(disk, 'log', 0, Buffer.from('milk honey'))
  const into = new Uint8Array(5)
  const kept = (await disk.read('log', 0, 4, into)).slice()
  await disk.read('log', 5, 10, into)
  expect(Buffer.from(kept).toString()).toBe('milk')
})
