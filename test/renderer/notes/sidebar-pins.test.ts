import { afterAll, expect, test, vi } from 'vitest'
import { movePauseMs } from '../../../src-renderer/features/list/note-changes.ts'
import { NoteMap } from '../../../src-renderer/notes/note-map.ts'
import { createStore } from '../../../src-renderer/ui/store.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'

const stored = [{ kind: 'tag', path: 'Work' }, { kind: 'note', path: 'x' }, null, { kind: 'tag' }]
vi.stubGlobal('localStorage', { getItem: () => JSON.stringify(stored), setItem: () => undefined })
const { followPins, pins, togglePin } = await import(
  '../../../src-renderer/features/list/sidebar-pins.ts'
)
const { followMovedPins } = await import('../../../src-renderer/features/list/moved-pins.ts')
afterAll(() => vi.unstubAllGlobals())

const shown = () => pins.get().map(({ kind, path }) => (kind === 'tag' ? `#${path}` : path))
const pin = (path: string) => togglePin({ kind: 'notebook', path })

test('pins follow a merge and a removal, and an undo keeps those that were added since', () => {
  for (const path of ['Work', 'Job', 'Home/Old', 'Home/Old/Bills']) pin(path)
  const unmerge = followPins('notebook', (name) => (name === 'Work' ? 'job' : name))
  expect(shown()).toEqual(['#Work', 'job', 'Home/Old', 'Home/Old/Bills'])
  const restore = followPins('notebook', (name) => name.replace('Home/Old', 'Home'))
  expect(shown()).toEqual(['#Work', 'job', 'Home/Bills'])
  pin('Later')
  restore()
  unmerge()
  expect(shown()).toEqual(['#Work', 'Work', 'Job', 'Home/Old', 'Home/Old/Bills', 'Later'])
})

type Notes = Record<string, Partial<NoteSummary>>

/** Pins these names, and returns what changes notes as another device would. */
function watching(paths: readonly string[], first: Notes): (notes: Notes) => void {
  const store = createStore({ byId: new NoteMap() })
  const change = (notes: Notes): void => {
    const changed = Object.entries(notes).map(
      ([id, note]) => ({ id, notebook: null, tags: [], ...note }) as NoteSummary,
    )
    store.set({ byId: store.get().byId.with(changed.map((note) => [note.id, note] as const)) })
  }
  pins.set(
    paths.map((path) => ({
      kind: path[0] === '#' ? 'tag' : 'notebook',
      path: path.replace('#', ''),
    })),
  )
  change(first)
  followMovedPins(store)
  return change
}

test('a pin follows a rename from elsewhere, also one that arrives in steps', () => {
  const change = watching(['Work', '#soon'], {
    a: { notebook: 'Work', tags: ['home', 'soon'] },
    b: { notebook: 'Work/Clients', inlineTags: ['soon/call'] },
    c: { notebook: 'Work' },
  })
  change({ a: { notebook: 'Job', tags: ['home', 'next'] } })
  expect(shown()).toEqual(['Work', '#soon'])
  change({ b: { notebook: 'Job/Clients', inlineTags: ['next/call'] } })
  change({ c: { notebook: 'Work', trashed: true } })
  expect(shown()).toEqual(['Work', 'Job', '#soon', '#next'])
})

test('a pin follows a tag that leaves a note’s text after the note has got the new one', () => {
  const change = watching(['#soon'], { a: { tags: ['soon'], inlineTags: ['soon'] } })
  change({ a: { tags: ['next'], inlineTags: ['soon'] } })
  change({ a: { tags: ['next'], inlineTags: ['next'] } })
  expect(shown()).toEqual(['#soon', '#next'])
})

test('a pin does not follow notes that are filed among others or left to their parent', () => {
  const change = watching(['Inbox', 'Home/Old'], {
    a: { notebook: 'Inbox' },
    b: { notebook: 'Work' },
    c: { notebook: 'Home/Old' },
  })
  change({ a: { notebook: 'Work' }, c: { notebook: 'Home' } })
  expect(shown()).toEqual(['Inbox', 'Home/Old'])
})

test.each([
  [movePauseMs, ['Inbox', 'Work']],
  [movePauseMs + 1, ['Inbox']],
])('a move %i ms before the last note leaves gives the pins %j', (pauseMs, expected) => {
  const now = vi.spyOn(Date, 'now').mockReturnValue(0)
  const change = watching(['Inbox'], { a: { notebook: 'Inbox' }, b: { notebook: 'Inbox' } })
  change({ a: { notebook: 'Work' } })
  now.mockReturnValue(pauseMs)
  change({ b: { notebook: 'Inbox', trashed: true } })
  now.mockRestore()
  expect(shown()).toEqual(expected)
})

test('a pin survives when the window’s own rename is seen in the notes first', () => {
  const change = watching(['Work/Clients'], { a: { notebook: 'Work/Clients' } })
  change({ a: { notebook: 'Work/Old/Clients' } })
  followPins('notebook', (name) => name.replace('Work', 'Work/Old'))
  expect(shown()[0]).toBe('Work/Old/Clients')
})
