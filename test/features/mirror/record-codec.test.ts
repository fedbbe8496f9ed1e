import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { decodeRecord, encodeRecord } from '../../../src-main/features/mirror/record-codec.ts'
import { cases } from '../../support/volume.ts'

const noteId = 'a'.repeat(32)
const entryOf = (text, at) => ({
  hash: 'h',
  stamp: '1 2',
  noteId,
  at,
  base: text === null ? null : { text, links: [] },
})

test('a record gives back each of its past texts', async () => {
  const text = fc.option(fc.string({ unit: fc.constantFrom('a', '\n', '😀', '😁') }))
  const check = (now, texts) => {
    const past = texts.map((each, at) => ({ ...entryOf(each, at), until: at + 1 }))
    const record = { path: 'a.md', now: now === null ? null : entryOf(now, 99), past }
    expect(decodeRecord(encodeRecord(record), 0)).toEqual(record)
  }
  await fc.assert(fc.property(text, fc.array(text), check), cases(300))
})

test('a stored record of version 2 opens', () => {
  const common = `"hash":"h","stamp":"1 2","noteId":"${noteId}"`
  const stored = `{"version":2,"path":"List.md","staged":"replacement",
    "now":{${common},"at":5,"base":{"text":"List\\nTea\\n","links":[]}},
    "past":[{${common},"at":1,"until":5,"isRead":true,"shared":[5,1],"base":{"text":"Milk","links":[]}}]}`
  expect(decodeRecord(Buffer.from(stored), 0)).toEqual({
    path: 'List.md',
    staged: 'replacement',
    now: entryOf('List\nTea\n', 5),
    past: [{ ...entryOf('List\nMilk\n', 1), until: 5, isRead: true }],
  })
})
