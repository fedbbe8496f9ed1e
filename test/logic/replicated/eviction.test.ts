import { expect, test } from 'vitest'
import { applyEntry } from '../../../src-main/logic/replicated/apply-entry.ts'
import { encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import { digestHex } from '../../../src-main/logic/replicated/digest.ts'
import { exchangeNote, freeze, recount } from '../../../src-main/logic/replicated/state.ts'
import { asEvicted, asLoaded, loadFromCopy } from '../../../src-shared/notes/evicted-text.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { change, create, Log, noteId } from './commands.ts'

function evicted(): Log {
  const log = new Log()
  log.apply(create({ body: '# Title\nand words' }))
  exchangeNote(log.state, asEvicted(log.note))
  return log
}

/** Applies a command as it comes by the log, and answers what became of its last entry. */
function applyViaLog(log: Log, command: NoteCommand) {
  const entries = encodeCommand(command)
  if (!entries.ok) throw new Error(entries.error.kind)
  return entries.value
    .map((data) => applyEntry(log.state, data, { index: ++log.index, term: 1 }))
    .at(-1)
}

test('[W1] an entry for an evicted text changes nothing until the text is loaded', () => {
  const long = 'x'.repeat(200_000)
  for (const inserted of ['short', long]) {
    const log = evicted()
    const { body } = log.state.notes.get(noteId) ?? {}
    const command = change({ changes: [17, [0, inserted]] })
    expect(applyViaLog(log, command)).toEqual({ kind: 'evicted', noteId })
    expect(log.state.notes.get(noteId)?.body).toBe(body)
    const held = log.state.notes.get(noteId)
    if (held !== undefined)
      exchangeNote(log.state, { ...held, body: '# Title\nand words', recent: [] })
    expect(applyViaLog(log, command)).toMatchObject({ kind: 'note', result: { kind: 'applied' } })
    expect(log.note.body).toBe(`# Title\nand words${inserted}`)
  }
})

test('[W1] an evicted text cannot be read by mistake', () => {
  const log = evicted()
  expect(() => log.note).toThrow('loaded before it is read')
  expect(() => Array.from(log.state.notes.values(), asLoaded)).toThrow('loaded before it is read')
})

test('[W2] eviction does not change the digest, also when it is recomputed', () => {
  const log = evicted()
  const before = digestHex(log.state.digest)
  const counting = recount(freeze(log.state))
  let step = counting.next()
  while (!step.done) step = counting.next()
  expect(step.value).toBe(true)
  const held = log.state.notes.get(noteId)
  if (held === undefined) throw new Error('no note')
  expect(() => exchangeNote(log.state, { ...held, body: 'another', recent: [] })).toThrow(
    'as it was',
  )
  exchangeNote(log.state, { ...held, body: '# Title\nand words', recent: [] })
  log.apply(change({ changes: [17, [0, '!']] }))
  const other = new Log()
  other.apply(create({ body: '# Title\nand words' }))
  expect(digestHex(other.state.digest)).toBe(before)
  other.apply(change({ changes: [17, [0, '!']] }))
  expect(digestHex(log.state.digest)).toBe(digestHex(other.state.digest))
})

test('recent changes leave memory with the text, and come back only from a copy of that version', () => {
  const log = new Log()
  log.apply(create({ body: 'a' }))
  const older = log.note
  log.apply(change({ changes: [1, [0, 'b']] }))
  const { note } = log
  const asleep = asEvicted(note)
  expect(asleep.recent).toEqual({ length: 1 })
  expect(loadFromCopy(asleep, note)).toEqual(note)
  expect(loadFromCopy(asleep, { ...older, recent: note.recent })).toBeNull()
  expect(loadFromCopy(asleep, { ...note, recent: [] })).toBeNull()
})
