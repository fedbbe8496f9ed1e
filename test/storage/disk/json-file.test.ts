import { expect, test } from 'vitest'
import { z } from 'zod'
import { DiskFailed } from '../../../src-main/storage/disk/disk.ts'
import { smallFileBytesMax } from '../../../src-main/storage/disk/durable.ts'
import {
  decodeJsonFile,
  encodeJsonFile,
  isDeclaredBy,
  type JsonFile,
  memberOf,
  NewerFile,
  readJsonFile,
  removeJsonFile,
  writeJsonFile,
} from '../../../src-main/storage/disk/json-file.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

const file: JsonFile<{ names: string[] }> = {
  path: 'list.json',
  version: 3,
  schema: z.object({ names: z.array(z.string()) }),
  migrations: { 2: z.object({ name: z.string() }).transform(({ name }) => ({ names: [name] })) },
}

function diskWith(text: string): LyingDisk {
  const disk = new LyingDisk()
  disk.tamper(file.path, Buffer.from(text))
  return disk
}

const textOn = (disk: LyingDisk) => disk.files().get(file.path)?.toString()
const unreadable = { ok: false, error: { kind: 'unreadable', file: file.path } }

test.each([
  ['{"version":3,"names":["Ana"],"more":1}', { ok: true, value: { names: ['Ana'] } }],
  ['\ufeff{"version":3,"names":[]}', { ok: true, value: { names: [] } }],
  ['{"version":2,"name":"Ana"}', { ok: true, value: { names: ['Ana'] } }],
  ['{"version":4,"names":7}', { ok: false, error: { kind: 'newer', file: file.path, version: 4 } }],
  ['{"version":1,"names":[]}', unreadable],
  ['{"version":3,"names":7}', unreadable],
  ['{"names":[]}', unreadable],
  ['{"version":4,"nam', unreadable],
  ['null', unreadable],
  ['', unreadable],
])('reading %j', async (text, expected) => {
  expect(await readJsonFile(diskWith(text), file)).toMatchObject(expected)
})

test('a missing file is null, and a written one begins with its version', async () => {
  const disk = new LyingDisk()
  expect(await readJsonFile(disk, file)).toEqual({ ok: true, value: null })
  await writeJsonFile(disk, file, { names: ['Ana'] })
  expect(textOn(disk)).toBe('{"version":3,"names":["Ana"]}')
})

test.each([0, smallFileBytesMax])(
  'a newer file with %i more bytes is neither replaced nor removed',
  async (size) => {
    const text = JSON.stringify({ padding: 'x'.repeat(size), version: 4 })
    const disk = diskWith(text)
    await expect(writeJsonFile(disk, file, { names: [] })).rejects.toThrow(NewerFile)
    await expect(removeJsonFile(disk, file)).rejects.toThrow(/list\.json: .*update Quire/)
    expect(textOn(disk) === text).toBe(true)
  },
)

test('a long list is read whole', async () => {
  const disk = new LyingDisk()
  const names = Array.from({ length: smallFileBytesMax / 64 }, (_, at) => String(at).padEnd(64))
  await writeJsonFile(disk, file, { names })
  const read = await readJsonFile(disk, file)
  expect(read.ok && read.value?.names.length).toBe(names.length)
})

test.each([
  ['a newer cache', '{"version":4}', true],
  ['a damaged file', '{"version":3,"na', false],
])('%s is replaced', async (_, text, isCache) => {
  const disk = diskWith(text)
  await writeJsonFile(disk, { ...file, isCache }, { names: [] })
  expect(textOn(disk)).toBe('{"version":3,"names":[]}')
})

test('a file that another program holds is not replaced unseen', async () => {
  const disk = diskWith('{"version":4}')
  const read = disk.read.bind(disk)
  disk.read = (name, from, to) =>
    name === file.path ? Promise.reject(new DiskFailed('busy', name, 'held')) : read(name, from, to)
  await expect(writeJsonFile(disk, file, { names: [] })).rejects.toMatchObject({ failure: 'busy' })
  expect(textOn(disk)).toBe('{"version":4}')
})

test('an implied first version is not written, and a stated later one is newer', () => {
  const implied = { ...file, version: 1, isFirstVersionImplied: true }
  const bytes = encodeJsonFile(implied, { names: [] })
  expect(Buffer.from(bytes).toString()).toBe('{"names":[]}')
  expect(decodeJsonFile(implied, bytes)).toEqual({ ok: true, value: { names: [] } })
  expect(decodeJsonFile(implied, Buffer.from('{"version":2}'))).toMatchObject({
    error: { kind: 'newer' },
  })
})

test('a family declares its members, and not their temporary files', () => {
  const family = { ...file, path: 'names/list-*' }
  const paths = [memberOf(family, 7).path, 'names/list-7.tmp', 'names/other-7']
  expect(paths.filter((path) => isDeclaredBy(family, path))).toEqual(['names/list-7'])
})
