import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { expect, test } from 'vitest'
import { zipOfNotes } from '../../../src-main/features/export/write-zip.ts'
import type { InputFile } from '../../../src-main/features/import/importer.ts'
import { isLeftOut, isNoteFile } from '../../../src-shared/notes/file-names.ts'
import { ImportBench } from '../../app/support/import-bench.ts'
import { exampleNote as note } from '../../core/note-files/example-notes.ts'
import { rawZip } from './raw-zip.ts'

const root = join(import.meta.dirname, '../../../node_modules')

/** Every Markdown file that came with our dependencies, and some of a kind that did not. */
function realFiles(): InputFile[] {
  const files: InputFile[] = []
  for (const each of readdirSync(root, { recursive: true, withFileTypes: true })) {
    if (!each.isFile() || !isNoteFile(each.name)) continue
    const full = join(each.parentPath, each.name)
    const path = relative(root, full)
    const isInHiddenFolder = /(?:^|[\\/])\.[^\\/]+[\\/]/.test(path)
    if (!isLeftOut(path) && !isInHiddenFolder) files.push({ path, bytes: readFileSync(full) })
  }
  const more: [string, string][] = [
    ['bom.md', '\ufeff# With a mark\r\n'],
    ['mixed ends.md', 'one\r\ntwo\nthree\rfour'],
    ['front.md', '---\ntitle: "kept: as text"\r\ntags: [a]\n---\n\n# Title'],
    ['empty.markdown', ''],
    ['深い/フォルダ/メモ.md', '# 日本語 😀\u2028'],
  ]
  return [...files, ...more.map(([path, text]) => ({ path, bytes: Buffer.from(text) }))]
}

async function* once(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes
}

test('hundreds of real files come back byte for byte, through a zip in and a zip out', async () => {
  const files = realFiles()
  expect(files.length).toBeGreaterThan(300)
  const undecodable = { name: 'binary.md', data: Uint8Array.from([0x63, 0xe9, 0x01]) }
  const zip = rawZip([
    ...files.map(({ path, bytes }) => ({ name: path, data: bytes, isPacked: true })),
    undecodable,
  ])
  const bench = await ImportBench.open()
  expect(await bench.importZip(once(zip))).toMatchObject({
    imported: files.length,
    refused: [
      {
        path: 'binary.md',
        reason: expect.stringContaining('It is not text'),
        reasonI18n: expect.objectContaining({ code: 'import.unknown-encoding' }),
      },
    ],
  })
  const out = bench.files()
  for (const { path, bytes } of files) {
    expect(out[path] === Buffer.from(bytes).toString('latin1'), path).toBe(true)
  }
  const all = { imported: 0, unchanged: files.length, refused: [] }
  expect(await bench.importZip(bench.zip())).toMatchObject(all)
  // A folder picked in the window takes the same way.
  const folder = Object.fromEntries(files.map(({ path, bytes }) => [path, bytes]))
  expect(await bench.import(folder)).toMatchObject(all)
})

test('a zip is generated lazily, as it is read', async () => {
  let made = 0
  const notes = Array.from({ length: 200 }, (_, n) => {
    const body = `${n}`.repeat(50_000)
    return Object.defineProperty(note(n), 'body', {
      get: () => {
        made += 1
        return body
      },
    })
  })
  const zip = zipOfNotes(notes)
  await zip.next()
  const titles = 200 // Their names were made of their texts.
  expect(made).toBeLessThan(2 * titles + 40)
  await zip.return(undefined)
})

test('no notes give an empty zip, and dates too early for zip are handled', async () => {
  const bench = await ImportBench.open()
  expect(await bench.importZip(zipOfNotes([]))).toMatchObject({ imported: 0, refused: [] })
  const old = [note(1, { updatedAt: '1970-01-01T00:00:00.000Z' }), note(2, { updatedAt: 'never' })]
  expect(await bench.importZip(zipOfNotes(old))).toMatchObject({ imported: 2, refused: [] })
})
