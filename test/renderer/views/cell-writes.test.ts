import { expect, test } from 'vitest'
import {
  cellKey,
  createCellWrites,
  type Write,
} from '../../../src-renderer/features/views/cells/cell-writes.ts'
import { createNotices } from '../../../src-renderer/ui/announce.ts'
import { createStore } from '../../../src-renderer/ui/store.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { setProperty } from '../../../src-shared/properties/set-property.ts'
import { DraftScene } from '../session/draft-scene.ts'

const id = 'dune' as NoteId
const key = cellKey(id, 'status')
const front = (status: string) => `---\nstatus: ${status}\n---\n`
const typed = (text: string): Write => ({
  id,
  property: 'status',
  change: { kind: 'set', value: text },
  shown: text,
  draft: { type: 'text', text, items: [] },
  done: 'Changed.',
})

function setUp() {
  const note = { text: front('Planned'), cutsNext: false }
  const notices = createNotices()
  const connection = createStore<{ kind: 'open' | 'lost' }>({ kind: 'open' })
  const drafts = new DraftScene().openPage()
  const writes = createCellWrites({
    notices,
    connection,
    drafts,
    send: async (_, name, change) => {
      if (note.cutsNext) {
        note.cutsNext = false
        connection.set({ kind: 'lost' })
        return null
      }
      const set = setProperty(note.text, name, change)
      if (!set.ok) return fail(set.error)
      if (set.value.text === note.text) return ok(null)
      note.text = set.value.text
      return ok(set.value.undo)
    },
  })
  return { note, notices, writes, connection, drafts }
}

test('an edit shows until the rows have it, and Undo reverts it', async () => {
  const { note, notices, writes } = setUp()
  const written = writes.write(typed('Reading'))
  expect(writes.get().get(key)).toMatchObject({ shown: 'Reading', error: null })
  await written
  expect([note.text, writes.get().size]).toEqual([front('Reading'), 0])
  await notices.undo()
  expect(note.text).toBe(front('Planned'))
})

test('only a write that has changed the note is announced as a change', async () => {
  const { notices, writes } = setUp()
  await writes.write(typed('Planned'))
  expect([notices.get()?.text, writes.get().size]).toEqual(['There was nothing to change.', 0])
  await writes.write(typed('Planned'), { ...typed('Ines'), property: 'by', done: 'Changed by.' })
  expect(notices.get()?.text).toBe('Changed by.')
})

test('several writes are one step for Undo and Redo', async () => {
  const { note, notices, writes } = setUp()
  await writes.write(typed('Reading'), { ...typed('Ines'), property: 'by' })
  const both = front('Reading\nby: Ines')
  expect([note.text, notices.get()?.text]).toEqual([both, 'Changed 2 cells.'])
  await notices.undo()
  expect(note.text).toBe(front('Planned'))
  await writes.redo()
  expect(note.text).toBe(both)
})

test('Undo keeps a value that was set since', async () => {
  const { note, notices, writes } = setUp()
  await writes.write(typed('Reading'))
  note.text = front('Lent')
  await notices.undo()
  expect([note.text, notices.get()?.text]).toEqual([
    front('Lent'),
    expect.stringContaining('has changed since'),
  ])
})

test('a write that fails keeps its text and its reason, and can be tried again', async () => {
  const { note, notices, writes, drafts } = setUp()
  note.text = front('{a: 1}')
  await writes.write(typed('Reading'))
  expect(writes.get().get(key)).toMatchObject({ draft: { text: 'Reading' }, error: 'nested' })
  expect(drafts.offered.get()).toMatchObject([{ note: id, text: 'Reading', error: 'nested' }])
  note.text = front('Planned')
  notices.get()?.action?.run()
  await expect.poll(() => writes.get().size).toBe(0)
  expect(note.text).toBe(front('Reading'))
  expect(drafts.offered.get()).toEqual([])
})

test('edits count as unsaved without a connection, and are sent in order when it is back', async () => {
  const { note, writes, connection } = setUp()
  note.cutsNext = true
  const written = [writes.write(typed('Reading')), writes.write(typed('Lent'))]
  await expect.poll(() => connection.get().kind).toBe('lost')
  expect([note.text, writes.isUnsaved()]).toEqual([front('Planned'), true])
  connection.set({ kind: 'open' })
  await Promise.all(written)
  expect([note.text, writes.isUnsaved()]).toEqual([front('Lent'), false])
})

test('an edit that replaces a value which the user has not seen says so, and Undo brings that back', async () => {
  const { note, notices, writes } = setUp()
  note.text = front('Lent')
  await writes.write({ ...typed('Reading'), seen: ['Planned'] })
  expect(notices.get()?.text).toContain('was changed to “Lent” meanwhile')
  await notices.undo()
  expect(note.text).toBe(front('Lent'))
})

test.each([
  ['8.50', '8.5'],
  ['2024-01-15 09:30:00', '2024-01-15T09:30'],
  ['', ''],
])('%j, seen as %j, is not reported as an unseen value', async (stored, seen) => {
  const { note, notices, writes } = setUp()
  note.text = front(stored)
  await writes.write({ ...typed('Reading'), seen: [seen] })
  expect(notices.get()?.text).toBe('Changed.')
})

test('Redo makes undone edits again, until there is a new one', async () => {
  const { note, notices, writes } = setUp()
  for (const status of ['Reading', 'Lent']) await writes.write(typed(status))
  await Promise.all([notices.undo(), notices.undo()])
  await writes.redo()
  expect([note.text, notices.get()?.text]).toEqual([front('Reading'), 'Changed.'])
  await writes.write(typed('Lost'))
  await writes.redo()
  expect([note.text, notices.get()?.text]).toEqual([front('Lost'), 'Nothing to redo.'])
})
