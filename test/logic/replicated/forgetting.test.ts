import { expect, test } from 'vitest'
import { digestHex } from '../../../src-main/logic/replicated/digest.ts'
import {
  finishReading,
  readRecord,
  snapshotReader,
} from '../../../src-main/logic/replicated/snapshot-codec.ts'
import { freeze } from '../../../src-main/logic/replicated/state.ts'
import { oldestRetainedRev, textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { deepDigest } from '../../support/deep-digest.ts'
import { encodeState } from '../../support/encode-state.ts'
import { Desk } from '../edits/desk.ts'
import { change, command, create, Log, one, setting, two } from './commands.ts'

/** A note with the texts "1", "12", "123", "1234": revisions 1 to 4, all by one device. */
function written(): Log {
  const log = new Log()
  log.apply(create({ body: '1' }))
  for (let rev = 1; rev < 4; rev++) {
    log.apply(change({ seq: rev + 1, base: rev, changes: [rev, [0, String(rev + 1)]] }))
  }
  return log
}

function forget(log: Log, before: number, seq = (log.note.seqs[two]?.seq ?? 0) + 1) {
  const text = textHash('1234'.slice(0, before))
  return log.apply(command('note.forget', { client: two, seq, before, text }))
}

test('a note records its first retained version and drops older changes from its ring', () => {
  const log = written()
  const { chain, body, updatedAt } = log.note
  expect(oldestRetainedRev(log.note)).toBe(1)
  expect(forget(log, 3).result.kind).toBe('applied')
  expect(log.note).toMatchObject({ rev: 4, body, updatedAt, historyStart: { rev: 3 } })
  expect(oldestRetainedRev(log.note)).toBe(3)
  expect(log.note.recent.map(({ rev }) => rev)).toEqual([4])
  expect(log.note.chain).not.toBe(chain)
  log.apply(change({ seq: 5, base: 4, changes: [4, [0, '5']] }))
  expect(log.note.recent.map(({ rev }) => rev)).toEqual([4, 5])
})

test('[A6] the first retained version only moves forward, up to the current one', () => {
  const log = written()
  expect(forget(log, 5).result).toMatchObject({ kind: 'invalid' })
  expect(forget(log, 0).result).toMatchObject({ kind: 'invalid' })
  expect(forget(log, 4).result.kind).toBe('applied')
  expect(log.note).toMatchObject({ historyStart: { rev: 4 }, recent: [] })
  const { chain, index } = log.note
  for (const before of [4, 3, 1]) expect(forget(log, before).result.kind).toBe('applied')
  expect(log.note).toMatchObject({
    chain,
    index,
    historyStart: { rev: 4 },
    seqs: { [two]: { seq: 4 } },
  })
})

test('before the first version there is nothing to forget: the note stays as it was', () => {
  const log = written()
  const { chain } = log.note
  expect(forget(log, 1).result.kind).toBe('applied')
  expect(log.note.chain).toBe(chain)
  expect('historyStart' in log.note).toBe(false)
})

test('the hash of the first retained text must be well-formed', () => {
  for (const text of ['', 'a'.repeat(63), 'A'.repeat(64), 'g'.repeat(64), 'a'.repeat(65)]) {
    const header = { client: two, seq: 1, before: 2, text }
    expect(written().apply(command('note.forget', header)).result.kind, text).toBe('invalid')
  }
})

test('[A6] while a merge waits for its review, the version that its edit was made at stays, and all since', () => {
  const log = written()
  const conflictRecord = { base: 2, changes: null, over: [3, 4] } as const
  log.apply(
    change({ client: two, seq: 1, base: 4, changes: [[0, '0'], 4], receipt: conflictRecord }),
  )
  expect(forget(log, 3, 2).result).toMatchObject({ kind: 'invalid' })
  expect(forget(log, 2, 2).result.kind).toBe('applied')
  const { index } = log.note.conflicts[0] ?? { index: 0 }
  log.apply(command('note.resolve', { client: two, seq: 3, receipt: index, as: 'both' }))
  expect(forget(log, 3, 4).result.kind).toBe('applied')
  expect(log.note.historyStart?.rev).toBe(3)
})

test('the retention point survives the log and a snapshot, and a note without one is encoded as before', () => {
  const log = written()
  const before = [...encodeState(freeze(log.state))].map(({ bytes }) => bytes)
  expect(new TextDecoder().decode(before[3])).not.toContain('kept')
  for (const notebook of [null, 'Kitchen']) {
    forget(log, notebook === null ? 2 : 3)
    const seq = (log.note.seqs[two]?.seq ?? 0) + 1
    log.apply(setting('notebook', notebook, { client: two, seq }))
    const reading = snapshotReader()
    for (const { bytes } of encodeState(freeze(log.state))) readRecord(reading, bytes)
    const late = finishReading(reading)
    if (!late.ok) throw new Error('it is whole')
    expect(late.value.notes.get(log.note.id)).toEqual(log.note)
    expect(digestHex(late.value.digest)).toBe(digestHex(log.state.digest))
    expect(deepDigest(freeze(late.value))).toBe(deepDigest(freeze(log.state)))
  }
})

test('a record with an impossible retention point is rejected', () => {
  const log = written()
  forget(log, 3)
  const record = [...encodeState(freeze(log.state))][3]
  if (record === undefined) throw new Error('the note has one')
  const text = new TextDecoder().decode(record.bytes)
  for (const rev of ['1', '5', '-']) {
    const bytes = new TextEncoder().encode(text.replace('"kept":{"rev":3', `"kept":{"rev":${rev}`))
    bytes.set(record.bytes.subarray(0, 6))
    expect(readRecord(snapshotReader(), bytes).ok, rev).toBe(false)
  }
})

test('an edit that is based on a version which was forgotten meanwhile is merged by words', () => {
  const log = new Log()
  log.apply(create({ client: '1', body: 'start' }))
  const left = Desk.open(log, one)
  const right = Desk.open(log, two)
  right.type('start', ' mine')
  for (const word of [' a', ' b', ' c']) left.type('start', word).settle()
  left.editMetadata({ kind: 'forget', before: 4, text: textHash(log.note.body) }).settle()
  expect(log.note).toMatchObject({ rev: 4, historyStart: { rev: 4 }, recent: [] })
  right.settle()
  left.catchUp()
  for (const word of [' mine', ' a', ' b', ' c']) expect(log.note.body).toContain(word)
  expect(left.text).toBe(right.text)
})

test('a no-op pruning creates no command, and an invalid one is rejected before it is sent', () => {
  const log = new Log()
  log.apply(create({ client: '1', body: 'start' }))
  const desk = Desk.open(log, one)
  desk.editMetadata({ kind: 'forget', before: 1, text: '' })
  expect(desk.pending.commands).toEqual([])
  expect(() => desk.editMetadata({ kind: 'forget', before: 2, text: textHash('start') })).toThrow()
})
