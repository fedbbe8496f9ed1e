/** Data from a log or a snapshot is rejected unless every field is valid. */
import { expect, test } from 'vitest'
import { decodeEntry, encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import type { Command } from '../../../src-main/logic/replicated/command-tuple.ts'
import {
  encodeNote,
  readRecord,
  snapshotReader,
} from '../../../src-main/logic/replicated/snapshot-codec.ts'
import { freeze, putMembers, putSeries } from '../../../src-main/logic/replicated/state.ts'
import { fromUtf8, toUtf8 } from '../../../src-shared/basics/utf8.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { entryBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { encodeState } from '../../support/encode-state.ts'
import {
  at,
  change,
  command,
  create,
  Log,
  noteId,
  one,
  originAt,
  setting,
  two,
} from './commands.ts'

/** The same value again and again, each time with one thing in it that is of the wrong kind. */
function* spoiled(value: unknown): Iterable<unknown> {
  yield typeof value === 'object' && value !== null ? 7 : {}
  if (typeof value === 'number') yield* [-1, 0.5, `${value}`]
  // A number that reads like a device's id is none; neither is any other word where an id or a time stands.
  if (typeof value === 'string' && /^(\d+|[0-9a-f]{32}|\d{4}-.*Z)$/.test(value)) yield* [1001, 'x']
  if (Array.isArray(value)) {
    for (const [position, item] of value.entries()) {
      for (const wrong of spoiled(item)) yield value.with(position, wrong)
    }
  } else if (typeof value === 'object' && value !== null) {
    for (const [key, item] of Object.entries(value)) {
      for (const wrong of spoiled(item)) yield { ...value, [key]: wrong }
    }
  }
}

const conflictRecord = { base: 0, changes: [5, [0, '!']], over: [1, 1] } as const
const from = originAt('a.md', true)
const header = { noteId, client: one, seq: 2, at }

const commands: readonly Command[] = [
  create({ title: 'T', tags: ['x'], origin: from }),
  change({ receipt: conflictRecord }),
  change({ resolves: { receipt: 3, as: 'both' } }),
  { kind: 'note.title', ...header, title: 'T', before: 'S' },
  { kind: 'note.tags', ...header, add: ['x'], remove: ['y'] },
  setting('pinned', true, header),
  setting('notebook', 'N', header),
  setting('icon', 'N', header),
  { kind: 'note.dates', ...header, createdAt: at, updatedAt: at },
  { kind: 'note.resolve', ...header, receipt: 3, as: 'mine' },
  { kind: 'note.forget', ...header, before: 2, text: 'f'.repeat(64) },
  { kind: 'note.purge', ...header },
  { kind: 'device.rename', id: two, name: 'Desk', base: 1, client: one, at },
  { kind: 'device.voters', maxVoters: 5, base: 1, client: one, at },
]

function entryOf(command: Command): Uint8Array {
  const encoded = encodeCommand(command)
  if (!encoded.ok) throw new Error(encoded.error.kind)
  return encoded.value[0]
}

test.each(commands.map((each) => [each.kind, each] as const))(
  'a command with a mistyped or extra field is rejected: %s',
  (_, sound) => {
    const entry = entryOf(sound)
    const fields = JSON.parse(fromUtf8(entry.subarray(1)) ?? '') as unknown[]
    const reads = (value: unknown) =>
      decodeEntry(Uint8Array.of(entry[0] ?? 0, ...toUtf8(JSON.stringify(value)))).ok
    expect(reads(fields)).toBe(true)
    for (const wrong of [...spoiled(fields), [...fields, 0]]) {
      expect(reads(wrong), JSON.stringify(wrong)).toBe(false)
    }
  },
)

test('a mistyped, empty or oversized part of a long command is rejected', () => {
  const entry = entryOf(create({ body: 'x'.repeat(entryBytesMax) }))
  const end = entry.indexOf(0x0a)
  const fields = JSON.parse(fromUtf8(entry.subarray(2, end)) ?? '') as unknown[]
  const reads = (header: unknown, bytes = entry.subarray(end + 1)) =>
    decodeEntry(Buffer.concat([Buffer.from(`\x01P${JSON.stringify(header)}\n`), bytes])).ok
  expect(reads(fields)).toBe(true)
  for (const wrong of [...spoiled(fields), fields.with(2, 0), fields.with(5, 10_000)]) {
    expect(reads(wrong), JSON.stringify(wrong)).toBe(false)
  }
  expect([reads(fields, new Uint8Array(0)), reads(fields, entry)]).toEqual([false, false])
})

test('a snapshot record with a mistyped field is rejected', () => {
  const log = new Log()
  for (const each of [create({ tags: ['x'], origin: from }), change()] as NoteCommand[])
    log.apply(each)
  log.apply(create({ noteId: 'b'.repeat(32) }))
  log.apply({ ...command('note.purge', { seq: 2 }), noteId: 'b'.repeat(32) })
  const series = { client: one, noteId, seq: 3, series: 'one of a kind', of: 3 }
  putSeries(log.state, one, { ...series, parts: [Uint8Array.of(1), Uint8Array.of(2, 3)] })
  const member = { id: one, name: 'Desk', addresses: ['h:1'], pin: 'f'.repeat(64), addedAt: 1 }
  const removed = { changedAt: 4, removedAt: 4, removedBy: two, reads: 3 }
  putMembers(log.state, new Map([[one, { ...member, ...removed }]]))
  const made = { rev: 2, index: 2, client: one, at }
  const full = encodeNote({
    ...log.note,
    title: 'T',
    fields: { notebook: 'N' },
    historyStart: { rev: 2, text: 'f'.repeat(64) },
    conflicts: [
      { kind: 'text', ...made, ...conflictRecord },
      { kind: 'title', ...made, lost: 'S' },
    ],
  })
  const records = [...encodeState(freeze(log.state)), full]
  for (const { key, bytes } of records) {
    const end = 6 + new DataView(bytes.buffer, bytes.byteOffset).getUint32(2)
    const header: unknown = JSON.parse(fromUtf8(bytes.subarray(6, end)) ?? '')
    const reads = (value: unknown): boolean => {
      const json = toUtf8(JSON.stringify(value))
      const record = Buffer.concat([bytes.subarray(0, 6), json, bytes.subarray(end)])
      record.writeUInt32BE(json.length, 2)
      return readRecord(snapshotReader(), record).ok
    }
    expect(reads(header)).toBe(true)
    for (const wrong of spoiled(header)) {
      expect(reads(wrong), `${key}: ${JSON.stringify(wrong)}`).toBe(false)
    }
  }
  const noText = Buffer.concat([full.bytes, Uint8Array.of(0xff)])
  expect(readRecord(snapshotReader(), noText).ok).toBe(false)
})
