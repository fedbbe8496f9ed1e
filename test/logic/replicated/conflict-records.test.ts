/** Conflict records: which offline merges get one, and how a review ends. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { advance } from '../../../src-main/logic/edits/advance.ts'
import { type ReviewResult, resolve } from '../../../src-main/logic/edits/resolving.ts'
import { takeProposals } from '../../../src-main/logic/edits/sending.ts'
import { push } from '../../../src-main/logic/edits/window-steps.ts'
import { reviewedAlready } from '../../../src-main/logic/replicated/apply.ts'
import { encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import { digestHex, noteFingerprint } from '../../../src-main/logic/replicated/digest.ts'
import {
  encodeNote,
  readRecord,
  snapshotReader,
} from '../../../src-main/logic/replicated/snapshot-codec.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import {
  conflictRecordLengthMax,
  conflictRecordsLengthMax,
  conflictRecordsMax,
} from '../../../src-shared/notes/replicated/limits.ts'
import type { TextConflictRecord } from '../../../src-shared/notes/replicated/note.ts'
import { isInsidePair, replacing } from '../../../src-shared/notes/replicated/splice.ts'
import { cases } from '../../support/volume.ts'
import { Desk } from '../edits/desk.ts'
import { change, command, create, Log, noteId, one, two } from './commands.ts'

const body = 'eggs\nmilk\nbread\n'

function begun(): { log: Log; mine: Desk; theirs: Desk } {
  const log = new Log()
  Desk.create(log, '1009', body).settle()
  return { log, mine: Desk.open(log, one), theirs: Desk.open(log, two) }
}

/** Takes in what the others did; all that is pending was made apart from it. */
function sync(desk: Desk): Desk {
  const last = desk.pending.commands.at(-1)?.seq ?? 0
  desk.document = advance(desk.document, desk.log.note, [], last)
  return desk
}

function choose(desk: Desk, resolving: ReviewResult): Desk {
  const resolved = resolve(desk.document, resolving, desk.now)
  if (!resolved.ok) throw new Error(resolved.error.reason)
  desk.document = resolved.value
  return desk
}

/** Two devices edited the line of milk while apart; mine came second. */
function merged(): { log: Log; mine: Desk; theirs: Desk; receipt: TextConflictRecord } {
  const { log, mine, theirs } = begun()
  theirs.type('milk', ' x2').settle()
  mine.type('eggs\n', 'oat ')
  sync(mine).settle()
  theirs.catchUp()
  const [conflictRecord] = log.note.conflicts
  if (conflictRecord?.kind !== 'text') throw new Error('no receipt')
  return { log, mine, theirs, receipt: conflictRecord }
}

test('offline edits of one line are both kept and recorded as a conflict', () => {
  const { log, mine, theirs, receipt } = merged()
  expect(log.note.body).toBe('eggs\noat milk x2\nbread\n')
  expect([mine.text, theirs.text]).toEqual([log.note.body, log.note.body])
  expect(receipt).toMatchObject({ rev: 3, client: one, base: 1, over: [2, 2] })
  expect(receipt.changes).toEqual([5, [0, 'oat '], 11])
})

test('live typing and edits of different lines record no conflict', () => {
  const { log, mine, theirs } = begun()
  theirs.type('milk', ' x2').settle()
  mine.type('eggs\n', 'oat ').settle()
  expect(log.note.conflicts).toEqual([])
  const offline = begun()
  offline.theirs.type('bread', '!').settle()
  sync(offline.mine.type('eggs\n', 'oat ')).settle()
  expect(offline.log.note.conflicts).toEqual([])
})

test('edits made after reconnecting do not count as offline edits', () => {
  const { log, mine, theirs } = begun()
  mine.type('bread', '?')
  theirs.type('milk', ' x2').settle()
  const offlineUpTo = mine.pending.commands.at(-1)?.seq ?? 0
  mine.send()
  mine.type('eggs\n', 'oat ')
  mine.document = advance(mine.document, log.note, [], offlineUpTo)
  mine.settle()
  expect(log.note.conflicts).toEqual([])
})

test('many commands of one offline period get one conflict record, shown as one edit', () => {
  const { log, mine, theirs } = begun()
  mine.type('', 'a')
  mine.send(1)
  mine.type('milk', ' fresh')
  theirs.type('milk', ' x2').settle()
  sync(mine).settle()
  expect(log.note.conflicts).toMatchObject([
    { base: 1, over: [2, 2], changes: [[0, 'a'], 9, [0, ' fresh'], 7] },
  ])
})

test('a second remote change extends the pending conflict record', () => {
  const { log, mine, theirs } = begun()
  theirs.type('milk', ' x2').settle()
  sync(mine.type('eggs\n', 'oat '))
  theirs.type('x2', '0').settle()
  sync(mine).settle()
  expect(log.note.conflicts).toMatchObject([{ base: 1, over: [2, 3], rev: 4 }])
  expect(log.note.conflicts).toHaveLength(1)
})

test('edits found in the outbox after a restart count as offline edits', () => {
  const { log, mine, theirs } = begun()
  mine.type('eggs\n', 'oat ')
  theirs.type('milk', ' x2').settle()
  mine.restart().settle()
  expect(log.note.conflicts).toMatchObject([{ base: 1, over: [2, 2], client: one }])
})

test('identical lines written offline on both sides are kept once, different ones stay, and live ones stay twice', () => {
  const { log, mine, theirs } = begun()
  theirs.type('bread\n', 'salt\noil\n').settle()
  mine.type('bread\n', 'oil\nrice\n')
  sync(mine).settle()
  expect(log.note.body).toBe(`${body}salt\noil\nrice\n`)
  expect(mine.text).toBe(log.note.body)
  const live = begun()
  live.theirs.type('bread\n', 'oil\n').settle()
  live.mine.type('bread\n', 'oil\n').settle()
  expect(live.log.note.body).toBe(`${body}oil\noil\n`)
})

test('a conflict record over the size limit keeps only the position, and one at the limit keeps the edit', () => {
  for (const [length, isStored] of [
    [conflictRecordLengthMax - 3, true],
    [conflictRecordLengthMax - 2, false],
  ] as const) {
    const { log, mine, theirs } = begun()
    theirs.type('milk', ' x2').settle()
    sync(mine.type('eggs\n', 'x'.repeat(length))).settle()
    const [conflictRecord] = log.note.conflicts
    expect(conflictRecord).toMatchObject({ kind: 'text', base: 1, over: [2, 2] })
    expect((conflictRecord as TextConflictRecord).changes !== null).toBe(isStored)
  }
})

function changeWith(log: Log, seq: number, length = 1): NoteCommand {
  const { rev } = log.note
  const conflictRecord = { base: rev - 1, over: [rev, rev] as const }
  const text = log.note.body
  const record = { ...conflictRecord, changes: replacing(0, 0, 0, 'x'.repeat(length)) }
  return change({ seq, base: rev, changes: replacing(text.length, 0, 0, '.'), receipt: record })
}

test(`a note keeps the newest ${conflictRecordsMax} conflict records and ${conflictRecordsLengthMax} units of their changes`, () => {
  const log = new Log()
  log.apply(create())
  for (let seq = 2; seq <= conflictRecordsMax + 1; seq++) log.apply(changeWith(log, seq))
  expect(log.note.conflicts.map(({ rev }) => rev)).toEqual(
    Array.from({ length: conflictRecordsMax }, (_, at) => at + 2),
  )
  log.apply(changeWith(log, conflictRecordsMax + 2))
  expect(log.note.conflicts).toHaveLength(conflictRecordsMax)
  expect(log.note.conflicts[0]?.rev).toBe(3)

  const long = new Log()
  long.apply(create())
  const quarter = conflictRecordsLengthMax / 4
  for (let seq = 2; seq <= 5; seq++) long.apply(changeWith(long, seq, quarter - 1))
  expect(long.note.conflicts).toHaveLength(4)
  long.apply(changeWith(long, 6))
  expect(long.note.conflicts).toHaveLength(4)
})

test('a conflict record out of order or over its limit is rejected by every member', () => {
  const log = new Log()
  log.apply(create())
  const wrong = (conflictRecord: object) =>
    log.apply(change({ receipt: { base: 0, changes: null, over: [1, 1], ...conflictRecord } }))
      .result.kind
  expect(wrong({ over: [1, 2] })).toBe('invalid')
  expect(wrong({ base: 1 })).toBe('invalid')
  expect(wrong({ changes: [[0, 'x'.repeat(conflictRecordLengthMax)]] })).toBe('invalid')
  expect(wrong({ changes: [[0, 'x'.repeat(conflictRecordLengthMax - 1)]] })).toBe('applied')
})

test('choosing both or done keeps the text, and ends the review on every device', () => {
  for (const as of ['both', 'done'] as const) {
    const { log, mine, theirs, receipt } = merged()
    choose(theirs, { receipt: receipt.index, as, changes: null }).settle()
    expect(log.note.conflicts).toEqual([])
    expect(log.note.body).toBe('eggs\noat milk x2\nbread\n')
    expect(mine.catchUp().document.note?.conflicts).toEqual([])
  }
})

test('the chosen text and the end of the review are one change', () => {
  const { log, mine, receipt } = merged()
  const changes = replacing(mine.text.length, 5, 16, 'oat milk')
  choose(mine, { receipt: receipt.index, as: 'mine', changes })
  const [resolving] = mine.send()
  expect(resolving).toMatchObject({ kind: 'note.change', resolves: { as: 'mine' } })
  mine.apply([resolving as NoteCommand])
  expect(log.note.body).toBe('eggs\noat milk\nbread\n')
  expect(log.note.conflicts).toEqual([])
})

test('the first resolution wins, the later one is rejected and dropped, and later typing stays', () => {
  const { log, mine, theirs, receipt } = merged()
  const length = mine.text.length
  choose(mine, {
    receipt: receipt.index,
    as: 'mine',
    changes: replacing(length, 5, 16, 'oat milk'),
  })
  mine.type('bread', ' and butter').type('oat', 'ly')
  choose(theirs, { receipt: receipt.index, as: 'both', changes: null }).settle()
  const results = mine.apply(mine.send())
  expect(results[0]).toEqual({ kind: 'invalid', reason: reviewedAlready })
  mine.settle()
  expect(mine.text).toBe(log.note.body)
  expect(log.note.body).toContain('bread and butter')
  expect(log.note.body).toContain('milk x2')
  expect(log.note.body).toContain('ly')
  expect(theirs.catchUp().text).toBe(log.note.body)
})

test('[D1] a command that reuses the seq of a rejected choice is sent only once the outbox holds it', () => {
  const { mine, theirs, receipt } = merged()
  const changes = replacing(mine.text.length, 5, 16, 'oat milk')
  choose(mine, { receipt: receipt.index, as: 'mine', changes }).type('bread', ' and butter')
  choose(theirs, { receipt: receipt.index, as: 'both', changes: null }).settle()
  const sent = mine.send()
  // The disk is slow: power may fail now and bring the choice back, under the number that the other was counted with.
  const slow = mine.pending
  mine.apply(sent)
  const { document } = mine
  expect(document.pending.commands[0]?.kind).toBe('note.tags')
  expect(takeProposals(document, slow).commands).toEqual([])
  expect(takeProposals(document, document.pending).commands[0]?.kind).toBe('note.tags')
})

test('no command is sent after a choice until the group has answered it', () => {
  const { log, mine, theirs, receipt } = merged()
  const changes = replacing(mine.text.length, 13, 16, '') // not x2
  choose(mine, { receipt: receipt.index, as: 'mine', changes }).type('bread', ' and butter')
  choose(theirs, { receipt: receipt.index, as: 'both', changes: null }).settle()
  const early = mine.send()
  expect(early).toMatchObject([{ resolves: { as: 'mine' } }])
  mine.apply(early)
  mine.apply(mine.send().slice(0, 1)) // what took its number
  theirs.type('milk x2\nbre', '', 3).settle() // as long as what the choice would have taken out
  for (const late of early.slice(1)) mine.apply([late])
  mine.settle()
  expect(log.note.body).toBe('eggs\noat milk x2\nbre and butter')
  expect(mine.text).toBe(log.note.body)
})

test('a second resolution is rejected by every member and changes nothing', () => {
  const { log, receipt } = merged()
  const ending = { receipt: receipt.index, as: 'both' } as const
  const ends = (client: string, seq: number) =>
    log.apply(command('note.resolve', { client, seq, ...ending })).result
  expect(ends(one, 2)).toMatchObject({ kind: 'applied', rev: 3 })
  expect(ends(two, 2)).toEqual({ kind: 'invalid', reason: reviewedAlready })
  expect(log.note.seqs[two]?.seq).toBe(1)
})

test('a resolution whose text is overtaken is mapped and resolves all the same', () => {
  const { log, mine, theirs, receipt } = merged()
  choose(mine, {
    receipt: receipt.index,
    as: 'mine',
    changes: replacing(mine.text.length, 5, 16, 'oat milk'),
  })
  theirs.type('bread', '!').settle()
  mine.settle()
  expect(log.note.body).toBe('eggs\noat milk\nbread!\n')
  expect(log.note.conflicts).toEqual([])
})

test('resolving a conflict that is closed or already being resolved is rejected locally', () => {
  const { mine, receipt } = merged()
  const resolving = { receipt: receipt.index, as: 'done', changes: null } as const
  choose(mine, resolving)
  expect(resolve(mine.document, resolving, mine.now)).toMatchObject({ ok: false })
  expect(resolve(mine.document, { ...resolving, receipt: 999 }, mine.now)).toMatchObject({
    ok: false,
    error: { reason: reviewedAlready },
  })
})

test('a title overwritten unseen is recorded as a conflict and can be restored', () => {
  const { log, mine, theirs } = begun()
  mine.editMetadata({ kind: 'title', title: 'Mine' })
  theirs.editMetadata({ kind: 'title', title: 'Theirs' }).settle()
  mine.settle()
  expect(log.note.title).toBe('Mine')
  const [conflictRecord] = log.note.conflicts
  expect(conflictRecord).toMatchObject({ kind: 'title', lost: 'Theirs', client: one })
  const back = { receipt: conflictRecord?.index ?? 0, as: 'theirs', changes: null } as const
  choose(theirs.catchUp(), back).settle()
  expect(log.note).toMatchObject({ title: 'Theirs', conflicts: [] })
  mine.catchUp().editMetadata({ kind: 'title', title: 'Mine' })
  theirs.editMetadata({ kind: 'title', title: 'Last' }).settle()
  mine.settle()
  const resolution = {
    receipt: log.note.conflicts[0]?.index ?? 0,
    as: 'mine',
    changes: null,
  } as const
  choose(theirs.catchUp(), resolution).settle()
  expect(log.note).toMatchObject({ title: 'Mine', conflicts: [] })
})

test('two devices setting the same title record no conflict', () => {
  const { log, mine, theirs } = begun()
  mine.editMetadata({ kind: 'title', title: 'List' })
  theirs.editMetadata({ kind: 'title', title: 'List' }).settle()
  mine.settle()
  expect(log.note).toMatchObject({ title: 'List', conflicts: [] })
})

test('sequential renames, or two before the first is sent, lose no title (siyuan#18906)', () => {
  const { log, mine, theirs } = begun()
  for (let round = 0; round < 20; round++) {
    mine.catchUp().editMetadata({ kind: 'title', title: `Mine ${round}` })
    mine.editMetadata({ kind: 'title', title: `Mine ${round} again` }).settle()
    theirs
      .catchUp()
      .editMetadata({ kind: 'title', title: `Theirs ${round}` })
      .settle()
  }
  expect(log.note.conflicts).toEqual([])
  mine.catchUp().editMetadata({ kind: 'title', title: 'A' })
  theirs.catchUp().editMetadata({ kind: 'title', title: 'B' }).settle()
  mine.editMetadata({ kind: 'title', title: 'C' }).settle()
  expect(log.note.conflicts).toMatchObject([{ kind: 'title', lost: 'B' }])
})

test('a title that arrived while another was typed is the title or a conflict, connected or apart', async () => {
  const name = fc.constantFrom('Plan', 'Roof', 'Attic', null)
  const timing = fc.record({
    isSameDevice: fc.boolean(),
    isSent: fc.boolean(),
    hasArrived: fc.boolean(),
    isTypedFirst: fc.boolean(),
  })
  await fc.assert(
    fc.property(name, name, name, timing, (before, given, typed, when) => {
      const { log, mine, theirs } = begun()
      mine.editMetadata({ kind: 'title', title: before }).settle()
      const renamer = when.isSameDevice ? mine : theirs.catchUp()
      renamer.editMetadata({ kind: 'title', title: given })
      if (when.isSent) renamer.settle()
      if (when.hasArrived) mine.catchUp()
      mine.editMetadata({ kind: 'title', title: typed, before })
      for (const desk of when.isTypedFirst ? [mine, theirs] : [theirs, mine]) desk.settle()
      const lost = log.note.conflicts.flatMap((each) => (each.kind === 'title' ? each.lost : []))
      const added = [given, typed].filter((title) => title !== null && title !== before)
      expect([log.note.title, ...lost]).toEqual(expect.arrayContaining(added))
      if (given === before || given === typed) expect(lost).toEqual([])
    }),
    cases(300),
  )
})

test('a note keeps only its newest title conflict', () => {
  const log = new Log()
  log.apply(create({ title: 'first' }))
  log.apply(command('note.title', { seq: 2, title: 'second', before: 'other' }))
  log.apply(command('note.title', { seq: 3, title: 'third', before: 'other' }))
  expect(log.note.conflicts).toMatchObject([{ kind: 'title', lost: 'second' }])
})

test('conflict records are part of the note’s record and fingerprint', () => {
  const { log, receipt } = merged()
  const note = { ...log.note, conflicts: [{ ...receipt, over: [2, 3] as const }] }
  const record = encodeNote(note).bytes
  const reading = snapshotReader()
  expect(readRecord(reading, record)).toMatchObject({ ok: true })
  expect(reading.state.notes.get(noteId)).toEqual(note)
  expect(digestHex(reading.state.digest)).not.toBe('0'.repeat(64))
  expect(noteFingerprint({ ...log.note, conflicts: [] })).not.toEqual(noteFingerprint(log.note))
})

test('a command with a conflict record is still a small entry', () => {
  const { mine, theirs } = begun()
  theirs.type('milk', ' x2').settle()
  sync(mine.type('eggs\n', 'oat '))
  const [carrier] = mine.send()
  const encoded = encodeCommand(carrier as NoteCommand)
  expect(encoded.ok && encoded.value[0].length).toBeLessThan(170)
})

test('a note from another group merges with the existing one, and is recorded as a whole-note conflict', () => {
  const log = new Log()
  Desk.create(log, one, 'eggs\nmilk\n').settle()
  Desk.create(log, two, 'eggs\nbread\n').settle()
  expect(log.note.body).toBe('eggs\nmilk\nbread\n')
  expect(log.note.conflicts).toMatchObject([
    { kind: 'text', base: 0, over: [1, 1], changes: [[0, 'eggs', 'bread', '']] },
  ])
})

const line = fc.constantFrom('milk', 'eggs', 'oil', '', ' ', 'e', '😀')
const lineEnd = fc.constantFrom('\n', '\n', '')
/** Replaces some lines by others, or types into one. */
const spell = fc.array(
  fc.record({
    from: fc.nat(40),
    remove: fc.nat(6),
    lines: fc.array(line, { maxLength: 3 }),
    lineEnd,
  }),
  { minLength: 1, maxLength: 4 },
)

function typed(
  desk: Desk,
  steps: readonly { from: number; remove: number; lines: string[]; lineEnd: string }[],
): void {
  for (const { from, remove, lines, lineEnd } of steps) {
    const { text } = desk
    let start = Math.min(from, text.length)
    if (isInsidePair(text, start)) start--
    let end = Math.min(text.length, start + remove)
    if (isInsidePair(text, end)) end++
    const changes = replacing(text.length, start, end, `${lines.join('\n')}${lineEnd}`)
    const update = { author: 'w', changes }
    const pushed = push(desk.document, desk.document.version, [update], desk.now)
    if (!pushed.ok) throw new Error(pushed.error.kind)
    desk.document = pushed.value
    desk.send(1)
  }
}

test('any offline edits converge, with conflict records in order', async () => {
  await fc.assert(
    fc.property(spell, spell, (ours, others) => {
      const { log, mine, theirs } = begun()
      typed(theirs, others)
      theirs.settle()
      typed(mine, ours)
      sync(mine).settle()
      expect(mine.text).toBe(log.note.body)
      expect(theirs.catchUp().text).toBe(log.note.body)
      for (const { over, base } of log.note.conflicts as readonly TextConflictRecord[]) {
        expect(base).toBeLessThan(over[0])
        expect(over[1]).toBeLessThan(log.note.rev)
      }
    }),
    cases(500),
  )
})
