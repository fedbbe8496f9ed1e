/** The queue of pending commands: which are combined, which are not, and which a purge may drop. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { shownNoteOf } from '../../../src-main/logic/edits/document.ts'
import { mapBoth } from '../../../src-main/logic/edits/mapping.ts'
import type { PendingNote } from '../../../src-main/logic/edits/pending.ts'
import {
  addChanges,
  composedWeightMax,
  mapOver,
  splitSectionsMax,
  textAfter,
  withCommands,
} from '../../../src-main/logic/edits/queue.ts'
import { compose } from '../../../src-main/logic/edits/text.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import type { MergedFrom } from '../../../src-shared/notes/replicated/command.ts'
import {
  type Changes,
  lengthAfter,
  misfit,
  normalize,
  type Section,
  splice,
} from '../../../src-shared/notes/replicated/splice.ts'
import { cases } from '../../support/volume.ts'
import { at, create, Log, noteId, one } from '../replicated/commands.ts'
import { Desk } from './desk.ts'

const header = { noteId, client: one, seq: 1, at }

function waiting(length: number): PendingNote {
  return { noteId, base: 1, baseText: 'x'.repeat(length), commands: [], sentCount: 0 }
}

/** Puts something in behind each of so many units, and keeps one more. */
function scattered(positions: number): Changes {
  const sections = Array.from({ length: positions }, (): Section[] => [1, [0, 'a']])
  return [...sections.flat(), 1]
}

test('tags added one after another are all kept', () => {
  const log = new Log()
  log.apply(create({ client: '1' }))
  const desk = Desk.open(log, one)
  desk
    .editMetadata({ kind: 'tags', add: ['x'], remove: [] })
    .editMetadata({ kind: 'tags', add: ['y'], remove: [] })
  expect(shownNoteOf(desk.document)?.tags).toEqual(['x', 'y'])
  desk.settle()
  expect(log.note.tags).toEqual(['x', 'y'])
})

test('an unsent creation absorbs later metadata edits', () => {
  const desk = Desk.create(new Log(), one, 'x')
  expect(shownNoteOf(desk.document)).toEqual({
    title: null,
    text: 'x',
    tags: [],
    fields: {},
    origin: null,
    trashed: false,
    purged: false,
    createdAt: at,
    updatedAt: at,
  })
  desk.editMetadata({ kind: 'title', title: 'T' })
  expect(desk.pending.commands.map(({ kind }) => kind)).toEqual(['note.create', 'note.title'])
  expect(shownNoteOf(desk.document)).toMatchObject({ title: 'T', text: 'x' })
})

test('setting a field again replaces its unsent earlier value', () => {
  const log = new Log()
  log.apply(create({ client: '1' }))
  const desk = Desk.open(log, one).editMetadata({ kind: 'set', field: 'notebook', value: 'A' })
  desk.editMetadata({ kind: 'set', field: 'notebook', value: 'B' })
  desk.editMetadata({ kind: 'set', field: 'pinned', value: true })
  expect(desk.pending.commands).toMatchObject([{ value: 'B' }, { value: true }])
})

test('a burst has the time of its last keystroke', () => {
  const log = new Log()
  log.apply(create({ client: '1' }))
  const desk = Desk.open(log, one).type('hello', ' w')
  const [first] = desk.pending.commands
  const [joined] = desk.type('hello w', 'orld').pending.commands
  expect((joined?.at ?? '') > (first?.at ?? '')).toBe(true)
})

test('a note whose creation was sent is purged on all devices, not only locally', () => {
  const log = new Log()
  const desk = Desk.create(log, one, 'x')
  const creation = desk.send()
  desk.editMetadata({ kind: 'purge' }).apply(creation)
  for (const each of desk.send()) log.apply(each)
  expect([log.state.notes.size, log.state.purged.size]).toEqual([0, 1])
})

test('typing joins the last command up to a size limit, then starts a new one', () => {
  const text = 'x'.repeat(composedWeightMax - 3)
  const begun = addChanges(waiting(1), header, [[0, text], 1])
  const joined = addChanges(begun, header, [[0, 'y'], text.length + 1])
  expect(joined.commands).toMatchObject([{ changes: [[0, `y${text}`], 1] }])
  expect(addChanges(joined, header, [[0, 'z'], text.length + 2]).commands.length).toBe(2)
})

test('a long paste that is undone before it is sent leaves no command', () => {
  const text = 'x'.repeat(2 * composedWeightMax)
  const pasted = addChanges(waiting(1), header, [[0, text], 1])
  const typed = addChanges(pasted, header, [text.length, [0, 'y'], 1])
  expect(typed.commands.length).toBe(2)
  const back = addChanges(typed, header, [text.length, [1], 1])
  expect(addChanges(back, header, [[text.length], 1]).commands).toEqual([])
})

test('an edit with too many sections is split, and the last part carries its conflict record', () => {
  const merged: MergedFrom = { base: 0, changes: null, over: [1, 1] }
  const positions = splitSectionsMax / 2
  const { commands } = addChanges(waiting(positions + 1), header, scattered(positions), merged)
  const conflictRecords = commands.map((each) =>
    each.kind === 'note.change' ? each.receipt : null,
  )
  expect(conflictRecords).toEqual([undefined, merged])
})

/** The text after both changes, reached in both orders. */
function inBothOrders(text: string, local: Changes, foreign: Changes): readonly string[] {
  const command = { kind: 'note.change', ...header, base: 1, changes: local } as const
  const mapped = mapOver([command], foreign, text)
  return [
    textAfter(splice(text, foreign), mapped.commands),
    splice(splice(text, local), mapped.foreign),
  ]
}

test.each<[string, Changes, string]>([
  ['at the start of the second (seed 804150226)', [8, [0, 'new', ''], 4], 'top\nnew\nboth\n'],
  ['by Enter at the end of the first', [7, [0, '', 'new'], 5], 'top\nboth\nnew\n'],
])('a line added between two that another device replaces stays a line: %s', (_, added, text) => {
  const replaced: Changes = [4, [7, 'both'], 1]
  expect(inBothOrders('top\none\ntwo\n', replaced, added)).toEqual([text, text])
  expect(inBothOrders('top\none\ntwo\n', added, replaced)).toEqual([text, text])
})

test('mapped changes fit their text, split no letter, and lead to one text', async () => {
  const letters = fc.array(fc.constantFrom('a', '\n', '\n', '😀'), { maxLength: 8 })
  const fates = fc.array(fc.constantFrom(null, null, '', 'y', 'new\n'), { maxLength: 17 })
  // Even places are the gaps between letters.
  const changesOf = (text: readonly string[], fate: readonly (string | null)[]): Changes => {
    const lengths = [0, ...text.flatMap(({ length }) => [length, 0])]
    const sections = lengths.map((length, at): Section => {
      const put = fate[at] ?? null
      return put === null ? length : [length, put]
    })
    const changes = normalize(sections)
    return compose(changes, [lengthAfter(changes)]) // joins neighboring replacements
  }
  const property = fc.property(letters, fates, fates, (parts, one, other) => {
    const text = parts.join('')
    const local = changesOf(parts, one)
    const foreign = changesOf(parts, other)
    const mapped = mapBoth(text, local, foreign)
    expect(misfit(mapped.local, splice(text, foreign))).toBeNull()
    expect(misfit(mapped.foreign, splice(text, local))).toBeNull()
    expect(new Set(inBothOrders(text, local, foreign)).size).toBe(1)
  })
  await fc.assert(property, cases(2_000))
})

test.each([
  ['deleted', ''],
  ['replaced', 'other\n'],
])('a rewritten line stays a line if the lines around it are %s meanwhile', (_, put) => {
  const text = 'a\nb\nold\nc\nd\n'
  const rewritten = normalize([4, [3, 'new'], 5])
  const removed = normalize([2, [8, put], 2])
  // The committed line comes first.
  const below = `a\n${put}new\nd\n`
  const above = `a\nnew\n${put}d\n`
  expect(inBothOrders(text, rewritten, removed)).toEqual([below, below])
  expect(inBothOrders(text, removed, rewritten)).toEqual([above, above])
})

test('a rewritten line gets no second line end if the other side only joins it to the next', () => {
  const text = 'old\nb\n'
  const rewritten = normalize([[3, 'new'], 3])
  expect(inBothOrders(text, rewritten, [3, [1], 2])).toEqual(['newb\n', 'newb\n'])
})

test.each<[string, string, Changes, Changes, string]>([
  ['with CR LF', 'a\r\nb\r\nc', [3, [1, 'new'], 3], [3, [3], 1], 'a\r\nnew\r\nc'],
  ['for two lines, the second deleted', 'a\nb\nc', [[3, 'new'], 2], [2, [2], 1], 'new\nc'],
])('a rewritten line keeps a line end %s', (_, text, local, foreign, expected) => {
  expect(inBothOrders(text, local, foreign)).toEqual([expected, expected])
})

test('a line that is added where someone types stays a line of its own', async () => {
  const words = fc.stringMatching(/^[a-z ]{1,6}$/)
  const property = fc.property(words, words, words, fc.boolean(), (start, typed, line, isOpen) => {
    const text = isOpen ? start : `${start}\n`
    const typing = normalize([text.length, [0, typed]])
    const adding = normalize([text.length, isOpen ? [0, '', line] : [0, line, '']])
    const expected = isOpen ? `${start}${typed}\n${line}` : `${start}\n${line}\n${typed}`
    expect(inBothOrders(text, typing, adding)).toEqual([expected, expected])
    expect(inBothOrders(text, adding, typing)).toEqual([expected, expected])
  })
  await fc.assert(property, cases(100, 7))
})

test('a conflict record that names a dropped pending change stays valid', () => {
  const header = { kind: 'note.change', noteId: 'a', client: '1', at: '' } as const
  const conflictRecord = { base: 3, changes: [[1, 'b']], over: [4, 4] }
  const commands = [
    { ...header, seq: 1, base: 3, changes: [1] },
    { ...header, seq: 2, base: 4, changes: [1, [0, 'b']], receipt: conflictRecord },
  ]
  const pending = { noteId: 'a', base: 3, baseText: 'a', commands: [], sentCount: 0 }
  expect(withCommands(pending, commands).commands).toMatchObject([
    { base: 3, receipt: { base: 2, changes: null, over: [3, 3] } },
  ])
})

test('a command that conflicts while it is mapped gets a record', () => {
  const [text, ours, theirs] = [10, 20, 50].map((limit) => `\`\`\`base\nlimit: ${limit}\n\`\`\`\n`)
  const command = { kind: 'note.change', base: 3, changes: diff(text, ours) }
  const [mapped] = mapOver([command], diff(text, theirs), text, null).commands
  expect(splice(theirs, mapped.changes)).toBe(ours)
  expect(mapped.receipt).toEqual({ base: 2, changes: null, over: [3, 3] })
})
