/** yazl judges the bytes. */
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import { ZipFile } from 'yazl'
import type { ExportedFiles } from '../../../src-main/core/attachments/exported-files.ts'
import { exportEntries } from '../../../src-main/features/export/export-entries.ts'
import { packedHereBytesMax, zipOfNotes } from '../../../src-main/features/export/write-zip.ts'
import {
  directoryEnd,
  directoryRecord,
  fileHeader,
  fileTrailer,
} from '../../../src-main/features/export/zip-records.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { exampleNote } from '../../core/note-files/example-notes.ts'

const files: ExportedFiles = {
  records: [{ source: '', path: 'Teich ä.png', state: 'active', hash: 'a', at: '' } as FileRecord],
  isHere: async () => true,
  stream: () =>
    Readable.from([Buffer.from('water'), new Uint8Array(0), Buffer.alloc(70_000, 'lily')]),
}

test('an export has the bytes that yazl writes, for any length and date', async () => {
  const lengths = [0, 1, packedHereBytesMax, packedHereBytesMax + 1, 2_000]
  const years = [1970, 1980, 2026, 2040, 2200]
  const notes = lengths.map((length, at) =>
    exampleNote(at, {
      title: `Füttern ${at % 2}`,
      body: ''.padEnd(length, 'Feed the fish. '),
      updatedAt: `${years[at]}-05-03T04:10:59.500Z`,
    }),
  )
  const zip = new ZipFile()
  const input = { notes, files, whole: async (note) => note, slice: () => null }
  for await (const { path, mtime, compress, content } of exportEntries(input))
    zip.addReadStream(Readable.from(await content()), path, { mtime, compress, mode: 0o100644 })
  zip.end()
  expect(await buffer(zipOfNotes(notes, files))).toEqual(await buffer(zip.outputStream))
})

test('a note from before 1970 is exported, which yazl cannot do', async () => {
  const old = exampleNote(1, {
    title: 'Moon',
    body: 'Landed',
    updatedAt: '1969-07-20T20:17:00.000Z',
  })
  const unpacked = unzipSync(await buffer(zipOfNotes([old])))
  expect(String(Buffer.from(unpacked['Moon.md']))).toBe('Landed')
})

const small = {
  path: 'a',
  mtime: new Date(0),
  compress: false,
  crc: 7,
  offset: 0,
  size: 3,
  packedSize: 3,
}

test.each(['size', 'packedSize', 'offset'])('from 4 GiB on, a file’s %s takes ZIP64', (field) => {
  const last = { ...small, [field]: 2 ** 32 - 2 }
  expect([fileTrailer(last).length, directoryRecord(last).length]).toEqual([16, 56])
  const large = { ...small, [field]: 2 ** 32 - 1 }
  const zip = new ZipFile()
  zip.addReadStreamLazy('a', { ...small, mode: 0o100644 }, () => undefined)
  const judge = Object.assign(zip.entries[0], {
    crc32: large.crc,
    uncompressedSize: large.size,
    compressedSize: large.packedSize,
    relativeOffsetOfLocalHeader: large.offset,
  })
  expect(fileTrailer(large)).toEqual(judge.getDataDescriptor())
  expect(directoryRecord(large)).toEqual(judge.getCentralDirectoryRecord())
})

test('the end takes ZIP64 from 65,535 files or 4 GiB on', () => {
  const ends = [
    [0xfffe, 0, 2 ** 32 - 2],
    [0xffff, 0, 9],
    [1, 0, 2 ** 32 - 1],
  ]
  expect(ends.map((end) => directoryEnd(...end).length)).toEqual([22, 98, 98])
  const empty = { ...small, crc: 0, size: 0, packedSize: 0 }
  const front = Buffer.concat([fileHeader(empty), fileTrailer(empty)])
  const directory = Buffer.concat(Array(0x10000).fill(directoryRecord(empty)))
  const end = directoryEnd(0x10000, front.length, front.length + directory.length)
  let count = 0
  unzipSync(Buffer.concat([front, directory, end]), { filter: () => ++count === 0 })
  expect(count).toBe(0x10000)
})

test.each(['', '/a', '../a', 'a/../b', 'a\\..\\b', 'C:a'])('the path "%s" is refused', (path) => {
  expect(() => fileHeader({ ...small, path })).toThrow('inside its folder')
})
