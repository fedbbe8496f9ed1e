import { crc32 } from 'node:zlib'
import { expect, test } from 'vitest'
import { encodeFrames, readFrame } from '../../../src-main/storage/history-files/frames.ts'

const noteId = 'ab'.repeat(16)
const at = '2026-01-01T00:00:00.000Z'
const command = { kind: 'note.trash', noteId, client: '7', seq: 2, at }
const tuple = `["trash","${noteId}","7",2,"${at}"]`

function framed(json: string): Buffer {
  const header = Buffer.alloc(8)
  header.writeUInt32LE(json.length)
  header.writeUInt32LE(crc32(json), 4)
  return Buffer.concat([header, Buffer.from(json)])
}

test.each([
  [`{"i":5,"t":1,"c":${tuple}}`, { kind: 'step', index: 5, term: 1, command, removed: '' }],
  [
    `{"i":5,"t":1,"c":${tuple},"r":"x"}`,
    { kind: 'step', index: 5, term: 1, command, removed: 'x' },
  ],
  ['{"x":3,"b":"text"}', { kind: 'text', rev: 3, body: 'text' }],
  ['{"g":[1,2,"c"]}', { kind: 'gap', rev: 1, index: 2, chain: 'c' }],
  ['{"k":[1,2,"c"]}', { kind: 'start', rev: 1, index: 2, chain: 'c' }],
])('the frame %s is written as exactly these bytes, and read back', (json, frame) => {
  const bytes = framed(json)
  expect(Buffer.from(encodeFrames([frame]))).toEqual(bytes)
  expect(readFrame(bytes, 0)).toEqual({ kind: 'frame', frame, length: bytes.length })
})

test.each([
  'null',
  '[]',
  '{',
  '{"i":5,"t":1}',
  `{"i":-1,"t":1,"c":${tuple}}`,
  `{"i":5,"t":1,"c":${tuple},"r":0}`,
  '{"x":1.5,"b":""}',
  '{"g":[1,2]}',
  '{"k":[1,"2","c"]}',
])('the payload %s counts as torn, although its checksum matches', (json) => {
  expect(readFrame(framed(json), 0)).toEqual({ kind: 'torn' })
})

test.each(['é', 'я', 'éя', 'ש😀', '中', '\ud800'])(
  'a text of %j is read back whole at every length',
  (letters) => {
    for (let count = 0; count < 200; count++) {
      const frame = { kind: 'text', rev: 1, body: letters.repeat(count) }
      const bytes = encodeFrames([frame])
      expect(readFrame(bytes, 0)).toEqual({ kind: 'frame', frame, length: bytes.length })
    }
  },
)
