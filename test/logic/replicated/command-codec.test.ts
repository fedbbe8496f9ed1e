import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  commandVersion,
  decodeEntry,
  decodeLongForm,
  encodeCommand,
} from '../../../src-main/logic/replicated/command-codec.ts'
import type { Command } from '../../../src-main/logic/replicated/command-tuple.ts'
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { inOrder } from '../../../src-shared/notes/replicated/field-map.ts'
import {
  bodyBytesMax,
  commandBytesMax,
  conflictRecordLengthMax,
  entryBytesMax,
  partsMax,
  sectionsMax,
} from '../../../src-shared/notes/replicated/limits.ts'
import type { Changes, Section } from '../../../src-shared/notes/replicated/splice.ts'
import { cases } from '../../support/volume.ts'
import { changesOf, text } from './arbitraries.ts'
import { at, change, create, noteId, one, originAt } from './commands.ts'

function entriesOf(command: Command): readonly Uint8Array[] {
  const encoded = encodeCommand(command)
  if (!encoded.ok) throw new Error(encoded.error.kind)
  return encoded.value
}

/** Through the bytes and back, in parts or whole. */
function through(command: Command): Command {
  const parts: Uint8Array[] = []
  for (const entry of entriesOf(command)) {
    const decoded = decodeEntry(entry)
    if (!decoded.ok) throw new Error(decoded.error.kind)
    if (decoded.value.kind === 'command') return decoded.value.command
    parts.push(decoded.value.part.bytes)
  }
  const long = decodeLongForm(Buffer.concat(parts))
  if (!long.ok) throw new Error(long.error.kind)
  return long.value
}

const header = { noteId, client: one, seq: 7, at }
const tags = fc.array(text(2), { maxLength: 3 })
/** Known, and not. */
const fieldName = fc.constantFrom('pinned', 'notebook', 'icon', 'valueOf')
const fieldValue = fc.oneof(
  text(),
  fc.boolean(),
  fc.integer(),
  fc.double({ noNaN: true, noDefaultInfinity: true }).filter((n) => !Object.is(n, -0)),
)
const fields = fc.dictionary(fieldName, fieldValue, { noNullPrototype: true }).map(inOrder)

const anyCommand: fc.Arbitrary<Command> = fc.oneof(
  fc
    .record({ title: fc.option(text(3)), body: text(), tags, fields })
    .map(
      (metadata): NoteCommand => ({ kind: 'note.create', ...header, ...metadata, origin: null }),
    ),
  text().map((path): NoteCommand => create({ origin: originAt(path, true) })),
  text()
    .chain(changesOf)
    .map((changes): NoteCommand => ({ kind: 'note.change', ...header, base: 3, changes })),
  fc
    .tuple(fc.option(text()), fc.option(text()))
    .map(([title, before]): NoteCommand => ({ kind: 'note.title', ...header, title, before })),
  fc
    .tuple(fc.option(text().chain(changesOf)), fc.nat(), fc.boolean())
    .map(([changes, conflictRecord, isChoice]): NoteCommand => {
      const over = [conflictRecord, conflictRecord + 1] as const
      const resolves = { receipt: conflictRecord, as: 'mine' as const }
      const added = isChoice ? { resolves } : { receipt: { base: 2, changes, over } }
      return { kind: 'note.change', ...header, base: 3, changes: [4], ...added }
    }),
  fc
    .constantFrom('mine' as const, 'theirs' as const, 'both' as const, 'done' as const)
    .map((as): NoteCommand => ({ kind: 'note.resolve', ...header, receipt: 12, as })),
  fc
    .tuple(fieldName, fc.option(fieldValue))
    .map(
      ([field, value]) => ({ kind: 'note.set', ...header, field, value, merge: 'last' }) as const,
    ),
  fc
    .tuple(tags, tags)
    .map(([add, remove]): NoteCommand => ({ kind: 'note.tags', ...header, add, remove })),
  fc
    .constantFrom('note.trash' as const, 'note.restore' as const, 'note.purge' as const)
    .map((kind): NoteCommand => ({ kind, ...header })),
  text().map((name): Command => {
    return { kind: 'device.rename', id: '5', name, base: 9, client: one, at }
  }),
  fc.constantFrom(3 as const, 5 as const, 'all' as const).map((maxVoters): Command => {
    return { kind: 'device.voters', maxVoters, base: 9, client: one, at }
  }),
)

test('[C2] every command round-trips through the codec', async () => {
  await fc.assert(
    fc.property(anyCommand, (command) => {
      expect(through(command)).toEqual(command)
    }),
    cases(1000),
  )
})

test('a burst of typing makes an entry of under 150 bytes', () => {
  const burst = change({
    client: '9007199254740991',
    seq: 1234,
    base: 1234,
    changes: [20_000, [0, 'and then'], 20_000],
  })
  const [entry, ...more] = entriesOf(burst)
  expect(more).toEqual([])
  expect(entry?.length).toBeLessThan(150)
})

test('[C1] no entry exceeds its limit, and a command that fits in one is not split', () => {
  const short = entriesOf(create({ body: '' }))[0]?.length ?? 0
  const edge = entryBytesMax - (short - 1) // Without the byte of version.
  expect(entriesOf(create({ body: 'x'.repeat(edge) })).length).toBe(1)
  const split = entriesOf(create({ body: 'x'.repeat(edge + 1) }))
  expect(split.length).toBe(2)
  for (const entry of split) expect(entry.length).toBeLessThan(entryBytesMax + 200)
  expect(through(create({ body: 'x'.repeat(edge + 1) }))).toEqual(
    create({ body: 'x'.repeat(edge + 1) }),
  )
})

test('a body of 8 MiB with any content is accepted, and takes no more than its size in the log', () => {
  for (const unit of ['\u0001', '漢', '😀']) {
    const bytes = toUtf8(unit).length
    const command = create({ body: unit.repeat(Math.floor(bodyBytesMax / bytes)) })
    const entries = entriesOf(command)
    expect(entries.length).toBeLessThanOrEqual(bodyBytesMax / entryBytesMax + 1)
    expect(through(command)).toEqual(command)
  }
})

test('a change with the maximum number of sections and all kinds of text round-trips', () => {
  const changes = Array.from({ length: sectionsMax }, (_, i) =>
    i % 2 === 0 ? 12_345 : ([i % 3, `\r${i % 7 === 0 ? '😀' : ''}`, 'b'] as [number, ...string[]]),
  )
  const command = change({ changes })
  expect(entriesOf(command).length).toBeLessThanOrEqual(partsMax)
  expect(through(command)).toEqual(command)
})

test('a command longer than any buffer is rejected before it is sent', () => {
  expect(encodeCommand(create({ body: 'x'.repeat(commandBytesMax) }))).toEqual({
    ok: false,
    error: { kind: 'too-long' },
  })
})

test('damaged bytes are rejected, and a newer version is reported as newer', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 60 }), (bytes) => {
      const decoded = decodeEntry(bytes)
      if (decoded.ok) throw new Error('nothing made of dice is a command')
      const version = bytes[0] ?? 0
      expect(decoded.error.kind).toBe(version > commandVersion ? 'newer' : 'malformed')
    }),
    cases(2000),
  )
})

test('a part beyond its series, and a text longer than declared, are rejected', () => {
  const [first = new Uint8Array()] = entriesOf(create({ body: 'x'.repeat(entryBytesMax) }))
  const header = first.subarray(0, 200)
  const rest = first.subarray(200)
  const beyond = Buffer.from(header).toString('latin1').replace(',1,2]', ',3,2]')
  expect(decodeEntry(first).ok).toBe(true)
  expect(decodeEntry(Buffer.concat([Buffer.from(beyond, 'latin1'), rest])).ok).toBe(false)
  const long = toUtf8(`${JSON.stringify(['change', noteId, one, 2, at, 1, [5, [0, 2]]])}\nab`)
  expect(decodeLongForm(long).ok).toBe(true)
  for (const more of [toUtf8('c'), Uint8Array.of(0xff)]) {
    expect(decodeLongForm(Buffer.concat([long, more])).ok).toBe(false)
  }
})

test('a flipped bit decodes to another command or an error, never an exception', () => {
  const entry = entriesOf(change())[0] as Uint8Array
  for (let bit = 8; bit < entry.length * 8; bit++) {
    const turned = entry.slice()
    turned[bit >> 3] = (turned[bit >> 3] as number) ^ (1 << (bit & 7))
    expect(() => decodeEntry(turned)).not.toThrow()
  }
})

test('an entry of a newer version is reported as newer, whatever follows', () => {
  expect(decodeEntry(Uint8Array.of(commandVersion + 1, 0x5b, 0x5d))).toEqual({
    ok: false,
    error: { kind: 'newer', version: commandVersion + 1 },
  })
})

test('tuples that are not commands are rejected', () => {
  const good = ['change', noteId, one, 2, at, 1, [5]]
  const bad: unknown[] = [
    null,
    {},
    [],
    ['nothing', noteId, one, 2, at],
    good.with(1, 'A'.repeat(32)),
    good.with(2, '0'),
    good.with(3, 0),
    good.with(3, 1.5),
    good.with(4, 'yesterday'),
    good.with(5, -1),
    good.with(6, [-5]),
    [...good, 1],
    ['trash', noteId, one, 2, at, 1],
    ['title', noteId, one, 2, at, 5, null],
    ['title', noteId, one, 2, at, 'T'],
    ['tags', noteId, one, 2, at, ['a']],
    ['create', noteId, one, 1, at, null, 'b', [], {}, ['path']],
    ['rename', '0', 'n', 1, one, at],
  ]
  const entry = (value: unknown) => Uint8Array.of(1, ...toUtf8(JSON.stringify(value)))
  expect(decodeEntry(entry(good)).ok).toBe(true)
  for (const value of bad) expect(decodeEntry(entry(value)).ok, JSON.stringify(value)).toBe(false)
})

test('the longest change and the longest conflict record fit into one command', () => {
  const changes: Section[] = []
  while (changes.length < conflictRecordLengthMax) changes.push([1], 1)
  const command = change({
    changes: [5, [0, '漢'.repeat(bodyBytesMax / 3)]],
    receipt: { base: 0, changes: changes as Changes, over: [1, 1] },
  })
  expect(entriesOf(command).length).toBeLessThanOrEqual(partsMax)
  expect(through(command)).toEqual(command)
})
