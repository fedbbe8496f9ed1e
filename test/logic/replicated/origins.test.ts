import { expect, test } from 'vitest'
import { decodeEntry, encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import { digestHex } from '../../../src-main/logic/replicated/digest.ts'
import {
  finishReading,
  readRecord,
  snapshotReader,
} from '../../../src-main/logic/replicated/snapshot-codec.ts'
import { freeze } from '../../../src-main/logic/replicated/state.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import {
  importChangesLengthMax,
  notebookLengthMax,
} from '../../../src-shared/notes/replicated/limits.ts'
import type { ImportState } from '../../../src-shared/notes/replicated/note.ts'
import { deepDigest } from '../../support/deep-digest.ts'
import { encodeState } from '../../support/encode-state.ts'
import { command, create, Log } from './commands.ts'

const imported: ImportState = { source: 'vault', text: textHash('hello'), rev: 1 }
const origin = { path: 'a/b.md', bom: true, imported }
const placed = create({
  origin,
  fields: { notebook: 'a'.repeat(notebookLengthMax) },
  createdAt: '2019-01-01T00:00:00.000Z',
  updatedAt: '2020-01-01T00:00:00.000Z',
})

function through(state: Log['state']): Log['state'] {
  const reading = snapshotReader()
  for (const { bytes } of encodeState(freeze(state))) readRecord(reading, bytes)
  const read = finishReading(reading)
  if (!read.ok) throw new Error(JSON.stringify(read.error))
  return read.value
}

test('a note’s origin survives the log and a snapshot', () => {
  const encoded = encodeCommand(placed)
  if (!encoded.ok) throw new Error('it fits')
  expect(decodeEntry(encoded.value[0])).toMatchObject({ ok: true, value: { command: placed } })
  const log = new Log()
  expect(log.apply(placed).result.kind).toBe('applied')
  const { fields, createdAt, updatedAt } = placed
  expect(log.note).toMatchObject({ origin, fields, createdAt, updatedAt })
  const again = { ...origin, imported: { ...imported, rev: 1, changes: [5, [0, '!']] as const } }
  log.apply(command('note.origin', { seq: 2, origin: again }))
  expect(log.note.origin).toEqual(again)
  const late = through(log.state)
  expect(late.notes.get(log.note.id)).toEqual(log.note)
  expect(digestHex(late.digest)).toBe(digestHex(log.state.digest))
  expect(deepDigest(freeze(late))).toBe(deepDigest(freeze(log.state)))
})

test('origin fields are limited at their exact edges', () => {
  const resultOf = (other: Partial<ImportState>) => {
    const log = new Log()
    return log.apply(create({ origin: { ...origin, imported: { ...imported, ...other } } })).result
      .kind
  }
  expect(resultOf({ changes: [[0, 'x'.repeat(importChangesLengthMax - 1)]] })).toBe('applied')
  expect(resultOf({ changes: [[0, 'x'.repeat(importChangesLengthMax)]] })).toBe('invalid')
  for (const other of [{ rev: 0 }, { text: 'x' }, { source: '\ud800' }]) {
    expect(resultOf(other), JSON.stringify(other)).toBe('invalid')
  }
  const encoded = encodeCommand(
    command('note.origin', {
      seq: 2,
      origin: {
        ...origin,
        imported: { ...imported, changes: [[0, '\u0001'.repeat(importChangesLengthMax - 1)]] },
      },
    }),
  )
  expect(encoded.ok && encoded.value).toHaveLength(1)
})
