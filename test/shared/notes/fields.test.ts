/** Fields of a note: members keep and merge all of them, and each shows those that it knows. */
import { expect, test } from 'vitest'
import {
  applyMetadataEdit,
  type MetadataEdit,
} from '../../../src-main/logic/edits/metadata-edits.ts'
import { applyEntry } from '../../../src-main/logic/replicated/apply-entry.ts'
import {
  commandVersion,
  decodeEntry,
  encodeCommand,
} from '../../../src-main/logic/replicated/command-codec.ts'
import type { Command } from '../../../src-main/logic/replicated/command-tuple.ts'
import { digestHex } from '../../../src-main/logic/replicated/digest.ts'
import {
  finishReading,
  readRecord,
  snapshotReader,
} from '../../../src-main/logic/replicated/snapshot-codec.ts'
import { freeze, type NotesState, newState } from '../../../src-main/logic/replicated/state.ts'
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import {
  fieldsWithDefaults,
  iconLengthMax,
  toStoredFields,
  validateField,
} from '../../../src-shared/notes/fields.ts'
import type { FieldValue } from '../../../src-shared/notes/replicated/field-map.ts'
import { fieldLengthMax, notebookLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { Desk } from '../../logic/edits/desk.ts'
import { create, Log, noteId, one, setting, two } from '../../logic/replicated/commands.ts'
import { deepDigest } from '../../support/deep-digest.ts'
import { encodeState } from '../../support/encode-state.ts'

/** No app of today has it. */
const unknown = 'colour'

function set(field: string, value: FieldValue | null): MetadataEdit {
  return { kind: 'set', field, value }
}

function shared(): readonly [Log, Desk, Desk] {
  const log = new Log()
  log.apply(create({ client: '1', body: 'x' }))
  return [log, Desk.open(log, one), Desk.open(log, two)]
}

function entryOf(command: Command): Uint8Array {
  const encoded = encodeCommand(command)
  if (!encoded.ok) throw new Error('it fits')
  return encoded.value[0]
}

function throughSnapshot(state: NotesState): NotesState {
  const reading = snapshotReader()
  for (const { bytes } of encodeState(freeze(state))) readRecord(reading, bytes)
  const read = finishReading(reading)
  if (!read.ok) throw new Error(JSON.stringify(read.error))
  return read.value
}

test.each(['notebook', unknown])(
  'of two devices that set one field at once the one later in the log stays, and no text is touched: %s',
  (field) => {
    const [log, left, right] = shared()
    left.type('x', ' and more')
    left.editMetadata(set(field, 'Kitchen')).settle()
    right.editMetadata(set(field, 'Garden')).settle()
    left.catchUp()
    for (const { document } of [left, right.catchUp()]) {
      expect(document.note?.fields).toEqual({ [field]: 'Garden' })
    }
    expect(log.note).toMatchObject({ body: 'x and more', rev: 2 })
    right.editMetadata(set(field, null)).settle()
    expect(log.note.fields).toEqual({})
  },
)

test('concurrent changes of two fields are both kept, in a fixed order', () => {
  const [log, left, right] = shared()
  left.editMetadata(set('pinned', true)).settle()
  right.editMetadata(set(unknown, 'red')).editMetadata(set('notebook', 'Garden')).settle()
  expect(Object.entries(log.note.fields)).toEqual([
    [unknown, 'red'],
    ['notebook', 'Garden'],
    ['pinned', true],
  ])
})

test('setting a field to its value makes no command; such a command consumes its seq and changes nothing', () => {
  const [log, left, right] = shared()
  left.editMetadata(set('notebook', 'Kitchen')).settle()
  right.catchUp().editMetadata(set('notebook', 'Kitchen'))
  expect(right.pending.commands).toEqual([])
  const { chain, index } = log.note
  log.apply(setting('notebook', 'Kitchen', { client: two, seq: 1 }))
  log.apply(setting('valueOf', null, { client: two, seq: 2 }))
  expect(log.note).toMatchObject({ chain, index, seqs: { [two]: { seq: 2 } } })
})

test('applying a field checks only its length, at the exact limit', () => {
  const [log] = shared()
  let seq = 0
  const kind = (value: FieldValue) => {
    const { result } = log.apply(setting('notebook', value, { seq: seq + 1 }))
    if (result.kind === 'applied') seq++
    return result.kind
  }
  for (const value of ['', 'a\nb', 7, true, 'n'.repeat(fieldLengthMax)]) {
    expect(kind(value)).toBe('applied')
  }
  expect(kind('n'.repeat(fieldLengthMax + 1))).toBe('invalid')
  const long = create({
    noteId: 'b'.repeat(32),
    fields: { [unknown]: 'n'.repeat(fieldLengthMax + 1) },
  })
  expect(log.apply(long).result.kind).toBe('invalid')
})

test('a field’s format is validated when it is proposed', () => {
  const [, { document }] = shared()
  const isAccepted = (field: string, value: FieldValue) =>
    applyMetadataEdit(document, set(field, value), '').ok
  expect(isAccepted('notebook', 'n'.repeat(notebookLengthMax))).toBe(true)
  const names = ['', ' x', 'x ', 'a\nb', 'a//b', '/a', '\ud800', 'n'.repeat(notebookLengthMax + 1)]
  for (const name of [...names, 7]) expect(isAccepted('notebook', name), String(name)).toBe(false)
  expect(isAccepted('pinned', 'yes')).toBe(false)
  expect(() => Desk.create(new Log(), one, 'x', { fields: { notebook: ' x' } })).toThrow('notebook')
})

test('an icon is one grapheme of limited length', () => {
  const piled = (length: number) => `e${'\u0301'.repeat(length - 1)}`
  for (const icon of [
    null,
    'A',
    'ß',
    '7',
    '→',
    '❤️',
    '🇪🇪',
    '1️⃣',
    '👩🏽‍👩🏿‍👧🏻‍👦🏾',
    'நி',
    piled(iconLengthMax),
  ]) {
    expect(validateField('icon', icon), String(icon)).toBe(null)
  }
  const none = [
    '',
    ' ',
    '\n',
    '\u200b',
    '\ud800',
    'ab',
    'a ',
    '🌱🌱',
    '🇪🇪🇪🇪',
    piled(iconLengthMax + 1),
    7,
  ]
  for (const icon of none) {
    expect(validateField('icon', icon), String(icon)).toBe('an icon must be one character')
  }
})

test('unknown or malformed fields are kept and not shown', () => {
  const [log] = shared()
  log.apply(setting('notebook', ' x', { seq: 1 }))
  log.apply(setting(unknown, 'red', { seq: 2 }))
  log.apply(setting('pinned', 'yes', { seq: 3 }))
  expect(fieldsWithDefaults(log.note.fields)).toEqual(fieldsWithDefaults({}))
  expect(log.note.fields).toEqual({ [unknown]: 'red', notebook: ' x', pinned: 'yes' })
  const fields = { pinned: true, notebook: 'Letters/Old' }
  expect(fieldsWithDefaults(toStoredFields(fields))).toMatchObject(fields)
  expect(toStoredFields({ pinned: false, notebook: null })).toEqual({})
})

test('unknown fields are preserved in snapshots, and all members have one digest', () => {
  const log = new Log()
  const fields = { [unknown]: 'red', pinned: true }
  const commands = [create({ fields }), setting('size', 7, { seq: 2 })]
  const states = [newState(), newState()]
  for (const [at, command] of commands.entries()) {
    log.apply(command)
    for (const state of states) applyEntry(state, entryOf(command), { index: at + 1, term: 1 })
  }
  const late = throughSnapshot(states[0] as NotesState)
  applyEntry(late, entryOf(setting(unknown, 'blue', { seq: 3 })), { index: 3, term: 1 })
  log.apply(setting(unknown, 'blue', { seq: 3 }))
  expect(late.notes.get(noteId)).toEqual(log.note)
  expect(log.note.fields).toEqual({ [unknown]: 'blue', pinned: true, size: 7 })
  expect(digestHex(late.digest)).toBe(digestHex(log.state.digest))
  expect(deepDigest(freeze(late))).toBe(deepDigest(freeze(log.state)))
})

test('an unknown field rule is skipped by all members alike', () => {
  const entry = entryOf(setting(unknown, 'red', { seq: 1 }))
  const other = toUtf8(new TextDecoder().decode(entry.subarray(1)).replace('"last"', '"union"'))
  const decoded = decodeEntry(Uint8Array.of(commandVersion, ...other))
  expect(decoded).toMatchObject({ ok: false, error: { kind: 'malformed' } })
})
