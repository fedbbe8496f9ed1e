import { buffer } from 'node:stream/consumers'
import { unzipSync } from 'fflate'
import { expect, test } from 'vitest'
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

test('a note from before 1970 is exported, with its date in the manifest', async () => {
  const updatedAt = '1969-07-20T20:17:00.000Z'
  const old = exampleNote(1, { title: 'Moon', body: 'Landed', updatedAt })
  const unpacked = unzipSync(await buffer(zipOfNotes([old])))
  expect(String(Buffer.from(unpacked['Moon.md']))).toBe('Landed')
  expect(String(Buffer.from(unpacked['quire.json']))).toContain(updatedAt)
})
