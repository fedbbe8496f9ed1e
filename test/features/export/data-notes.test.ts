import { buffer } from 'node:stream/consumers'
import { unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import { withNoteLinks } from '../../../src-main/core/note-files/canvas-links.ts'
import { zipOfNotes } from '../../../src-main/features/export/write-zip.ts'
import { exampleNote } from '../../core/note-files/example-notes.ts'

test('without a list of files, as in a salvage, canvases and bases are written under their own endings, and only their links change', async () => {
  const linking = exampleNote(1, { title: 'A: b', body: '![[Plan.canvas]]' })
  const body = '\ufeff{"nodes":[{"id":"a","type":"text","text":"[[A: b]]"}]}\r\n'
  const notes = [
    linking,
    exampleNote(2, { title: 'Plan', notebook: 'Work', dataKind: 'canvas', body }),
    exampleNote(3, { title: 'Books', dataKind: 'base', body: 'views: []\n' }),
    exampleNote(4, { title: 'Books', dataKind: 'base', body: '' }),
  ]
  const entries = Object.entries(unzipSync(await buffer(zipOfNotes(notes))))
  const { 'quire.json': manifest = '', ...files } = Object.fromEntries(
    entries.map(([path, bytes]) => [path, Buffer.from(bytes).toString()]),
  )
  expect(files).toEqual({
    'A b.md': linking.body,
    'Work/Plan.canvas': body.replace('A: b', 'A b'),
    'Books.base': 'views: []\n',
    'Books (2).base': '',
  })
  expect(JSON.parse(manifest)).toMatchObject({
    notes: [{ id: linking.id }],
    files: [{ name: 'Books (2).base' }, { name: 'Books.base' }, { name: 'Work/Plan.canvas' }],
  })
})

test('the names in views are written as the files are called, and can be changed back', async () => {
  const spec = (name: string) => `filters: 'file.hasLink("${name}")'\n`
  const text = (name: string) => `[[A b]]\n\`\`\`dataview\nLIST FROM [[${name}]]\n\`\`\`\n`
  const notes = [
    exampleNote(1, { title: 'A: b', body: text('A: b') }),
    exampleNote(2, { title: 'Books', dataKind: 'base', body: spec('A: b') }),
  ]
  const unpacked = unzipSync(await buffer(zipOfNotes(notes)))
  const read = (path: string) => String(Buffer.from(unpacked[path]))
  expect([read('A b.md'), read('Books.base')]).toEqual([text('A b'), spec('A b')])
  const listed = JSON.parse(read('quire.json'))
  expect(withNoteLinks('A b.md', text('A b'), listed.notes[0].links)).toBe(text('A: b'))
  expect(withNoteLinks('Books.base', spec('A b'), listed.files[0].links)).toBe(spec('A: b'))
})

test('the spaces around a name in a view outlast an export', async () => {
  const spec = (name: string) => `filters: 'kind == "[[ ${name} |b]]"'\n`
  const notes = [
    exampleNote(1, { title: 'A: b', body: '' }),
    exampleNote(2, { title: 'Books', dataKind: 'base', body: spec('A: b') }),
  ]
  const unpacked = unzipSync(await buffer(zipOfNotes(notes)))
  const read = (path: string) => String(Buffer.from(unpacked[path]))
  const { links } = JSON.parse(read('quire.json')).files[0]
  expect(read('Books.base')).toBe(spec('A b'))
  expect(withNoteLinks('Books.base', spec('A b'), links)).toBe(spec('A: b'))
})

test('a note from before 1970 is exported, with its date in the manifest', async () => {
  const updatedAt = '1969-07-20T20:17:00.000Z'
  const old = exampleNote(1, { title: 'Moon', body: 'Landed', updatedAt })
  const unpacked = unzipSync(await buffer(zipOfNotes([old])))
  expect(String(Buffer.from(unpacked['Moon.md']))).toBe('Landed')
  expect(String(Buffer.from(unpacked['quire.json']))).toContain(updatedAt)
})
