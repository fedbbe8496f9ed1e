import { expect, test } from 'vitest'
import {
  cellKey,
  createCellWrites,
  type Write,
} from '../../../src-renderer/features/views/cells/cell-writes.ts'
import { createNotices } from '../../../src-renderer/ui/announce.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { fail, ok } from '../../../src-shared/base/outcome.ts'
import { setProperty } from '../../../src-shared/properties/set-property.ts'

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
  const note = { text: front('Planned') }
  const notices = createNotices()
  const writes = createCellWrites({
    notices,
    refresh: async () => undefined,
    send: async (_, name, change) => {
      const set = setProperty(note.text, name, change)
      if (!set.ok) return fail(set.error)
      note.text = set.value.text
      return ok(set.value.undo)
    },
  })
  return { note, notices, writes }
}

test('an edit shows until the rows have it, and Undo takes it back', async () => {
  const { note, notices, writes } = setUp()
  const written = writes.write(typed('Reading'))
  expect(writes.get().get(key)).toMatchObject({ shown: 'Reading', error: null })
  await written
  expect([note.text, writes.get().size]).toEqual([front('Reading'), 0])
  await notices.undo()
  expect(note.text).toBe(front('Planned'))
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
  const { note, notices, writes } = setUp()
  note.text = front('{a: 1}')
  await writes.write(typed('Reading'))
  expect(writes.get().get(key)).toMatchObject({ draft: { text: 'Reading' }, error: 'nested' })
  note.text = front('Planned')
  notices.get()?.action?.run()
  await expect.poll(() => writes.get().size).toBe(0)
  expect(note.text).toBe(front('Reading'))
})
