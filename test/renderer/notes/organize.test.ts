import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import {
  notebookRenamer,
  renameInSearch,
} from '../../../src-renderer/features/list/renamed-search.ts'
import { createSavedSearches } from '../../../src-renderer/features/list/saved-searches.ts'
import { replaceHits } from '../../../src-renderer/features/replace/replace-hits.ts'
import type { BrowseStore } from '../../../src-renderer/notes/browse-store.ts'
import type { NotesStore } from '../../../src-renderer/notes/notes-store.ts'
import { createOrganize } from '../../../src-renderer/notes/organize.ts'
import { announceRename, withUnchangedQueries } from '../../../src-renderer/notes/rename-notice.ts'
import { createNotices } from '../../../src-renderer/ui/announce.ts'
import type { NoteEdit, NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'
import { type NameChange, nameAfterRename } from '../../../src-shared/notes/replicated/renaming.ts'
import { firstSeed, runCount } from '../../support/volume.ts'

beforeEach(() => vi.stubGlobal('localStorage', { getItem: () => null, setItem: () => undefined }))
afterEach(() => vi.unstubAllGlobals())

/** The services over notes in memory, which are named a, b, c, … */
function organizing(...parts: Partial<NoteSummary>[]) {
  const blank = { ...fieldsWithDefaults({}), tags: [], trashed: false, updatedAt: '1' }
  const byId = new Map(
    parts.map((part, at) => ['abc'[at], { ...blank, id: 'abc'[at], ...part } as NoteSummary]),
  )
  const note = (id: string) => byId.get(id) as NoteSummary
  const set = (id: string, part: Partial<NoteSummary>) => byId.set(id, { ...note(id), ...part })
  const each = async <T>(items: Iterable<T>, run: (item: T) => unknown) => {
    for (const item of [...items]) run(item)
    return null
  }
  const edit = ({ id, tags = { add: [], remove: [] }, ...fields }: NoteEdit) => {
    const kept = note(id).tags.filter((tag) => !tags.remove.includes(tag))
    set(id, { ...fields, tags: [...new Set([...kept, ...tags.add])] })
  }
  const restoreInlineTags = vi.fn(async () => null)
  const renameAll = vi.fn<NotesStore['renameAll']>((change: NameChange) =>
    each(byId.values(), ({ id, notebook, tags, inlineTags }) => {
      const renamed = (name: string) => nameAfterRename(name, change)
      if (change.what === 'notebook') set(id, { notebook: notebook && renamed(notebook) })
      else set(id, { tags: tags.map(renamed), inlineTags: inlineTags?.map(renamed) })
    }),
  )
  const store = {
    get: () => ({ byId }),
    latest: async () => new Map(byId),
    editAll: (edits: NoteEdit[]) => each(edits, edit),
    trash: (ids: string[]) => each(ids, (id) => set(id, { trashed: true })),
    restore: (ids: string[]) => each(ids, (id) => set(id, { trashed: false })),
    restoreInlineTags,
    restoreViews: async () => null,
    renameAll,
  } as unknown as NotesStore
  const shown = { filter: { kind: 'all' }, query: '' }
  const browse = {
    get: () => shown,
    show: (filter: object) => Object.assign(shown, { filter }),
    search: (query: string) => Object.assign(shown, { query }),
  } as unknown as BrowseStore
  const notices = createNotices()
  const organize = createOrganize(store, browse, notices)
  const searches = createSavedSearches(browse, notices)
  organize.onRename(searches.follow)
  const saveIn = (notebook: string) => {
    Object.assign(shown, { filter: { kind: 'notebook', notebook }, query: 'plum' })
    searches.save(notebook)
  }
  const searched = () => searches.get().map(({ filter }) => 'notebook' in filter && filter.notebook)
  const said = () => notices.get()?.text
  return {
    browse,
    searches,
    organize,
    note,
    set,
    said,
    undo: notices.undo,
    saveIn,
    searched,
    restoreInlineTags,
    renameAll,
  }
}

test('undo leaves a note that was moved again', async () => {
  const { organize, note, set, said, undo } = organizing({}, {})
  await organize.file(['a', 'b'], 'Work')
  set('b', { notebook: 'Later' })
  await undo()
  expect([note('a').notebook, note('b').notebook]).toEqual([null, 'Later'])
  expect(said()).toBe('Undone, except for 1 note that has changed since.')
})

test('undo keeps a notebook that was created since', async () => {
  const { organize, undo } = organizing({})
  organize.addNotebook('Old')
  await organize.removeNotebook('Old')
  await organize.pin(['a'])
  organize.addNotebook('New')
  await undo()
  await undo()
  expect(organize.empty.get()).toEqual(['New', 'Old'])
})

test('a drop restores, unarchives and moves as one step', async () => {
  const { organize, note, said, undo } = organizing({ trashed: true }, { archived: true })
  const before = [note('a'), note('b')]
  await organize.bring(['a', 'b'], { kind: 'notebook', notebook: 'Work' })
  for (const id of 'ab')
    expect(note(id)).toMatchObject({ trashed: false, archived: false, notebook: 'Work' })
  expect(said()).toBe('Restored. Unarchived. Moved 2 notes to “Work”.')
  await undo()
  expect([note('a'), note('b')]).toEqual(before)
})

test('a restored note that was written in does not go back to Trash', async () => {
  const { organize, note, set, said, undo } = organizing({ trashed: true })
  await organize.bring(['a'], { kind: 'all' })
  set('a', { updatedAt: '2' })
  await undo()
  expect(note('a').trashed).toBe(false)
  expect(said()).toMatch(/changed since/)
})

test('a drop on Pinned never unpins, and pinning counts the notes', async () => {
  const { organize, note, said } = organizing({ pinned: true }, {}, {})
  await organize.bring(['a'], { kind: 'pinned' })
  expect([note('a').pinned, said()]).toEqual([true, 'Already in “Pinned”.'])
  await organize.pin(['a', 'b', 'c'])
  expect(said()).toBe('Pinned 3 notes to the top.')
})

test('saved searches follow a move, a merge, a removal and their undo', async () => {
  const { organize, note, said, undo, saveIn, searched } = organizing(
    { notebook: 'Work/Q1' },
    { notebook: 'Home' },
  )
  saveIn('Work/Q1')
  saveIn('Home')
  await organize.renameNotebook('Work', 'Home/Work')
  expect([said(), ...searched()]).toEqual(['Moved “Work” into “Home”.', 'Home/Work/Q1', 'Home'])
  await organize.removeNotebook('Home/Work')
  expect(searched()).toEqual(['Home/Q1', 'Home'])
  await organize.renameNotebook('Home/Q1', 'Home')
  expect([said(), ...searched()]).toEqual(['Merged “Home/Q1” into “Home”.', 'Home', 'Home'])
  for (let step = 0; step < 3; step++) await undo()
  expect(searched()).toEqual(['Work/Q1', 'Home'])
  expect([note('a').notebook, note('b').notebook]).toEqual(['Work/Q1', 'Home'])
})

test.each(['meals', 'zest'])(
  'undoing a rename to “%s” keeps the list, and the query and its name follow',
  async (to) => {
    const { organize, browse, searches, undo } = organizing({ tags: ['food'] }, { tags: ['zest'] })
    browse.search('tag:food')
    searches.save('tag:food')
    await organize.renameTag('food', to)
    expect(searches.get()).toMatchObject([{ name: `tag:${to}`, query: `tag:${to}` }])
    browse.show({ kind: 'all' })
    expect(browse.get().query).toBe(`tag:${to}`)
    await undo()
    expect(browse.get()).toEqual({ filter: { kind: 'all' }, query: 'tag:food' })
    expect(searches.get()).toMatchObject([{ name: 'tag:food', query: 'tag:food' }])
    await organize.renameTag('food', to)
    await undo()
    expect(browse.get().filter).toEqual({ kind: 'tag', tag: 'food' })
  },
)

test('undoing the removal of a notebook keeps another list, and says what is back', async () => {
  const { organize, browse, said, undo } = organizing({ notebook: 'Home' })
  await organize.removeNotebook('Home')
  browse.show({ kind: 'pinned' })
  await undo()
  expect(browse.get().filter).toEqual({ kind: 'pinned' })
  expect(said()).toBe('Undone: The notebook “Home” is back.')
})

test('only a name that is in use outside Trash is a merge', () => {
  const { organize } = organizing(
    { notebook: 'Work' },
    { notebook: 'Home' },
    { notebook: 'Gone', trashed: true },
  )
  organize.addNotebook('Empty')
  const merges = (to: string) => organize.merges({ what: 'notebook', from: 'Work', to })
  expect(['home', 'Empty', 'WORK', 'Work/In', 'Gone'].filter(merges)).toEqual(['home', 'Empty'])
})

test('an older merge of tags is not undone with the texts of a later rename', async () => {
  const { organize, said, undo, restoreInlineTags } = organizing({ inlineTags: ['x', 'y', 'z'] })
  await organize.renameTag('x', 'y')
  await organize.renameTag('z', 'w')
  await undo()
  await undo()
  expect(restoreInlineTags).toHaveBeenCalledTimes(1)
  expect(said()).toBe('This can no longer be undone.')
})

test.for([
  ['a', 'a/b', ['a', 'a/b']],
  ['a/b', 'a', ['a/b', 'a/b/b']],
] as const)(
  'the undo of renaming %s to %s gives back each nested tag',
  async ([from, to, tags]) => {
    const { organize, note, set, undo, restoreInlineTags } = organizing({ inlineTags: tags })
    restoreInlineTags.mockImplementation(async () => {
      set('a', { inlineTags: tags })
      return null
    })
    await organize.renameTag(from, to)
    await undo()
    expect(note('a').inlineTags).toEqual(tags)
  },
)

test('removing a tag covers nested tags, and counts the texts that keep it', async () => {
  const { organize, note, said } = organizing(
    { tags: ['food/salty', 'foods'] },
    { inlineTags: ['food'] },
    { inlineTags: ['food/sweet'] },
  )
  expect(organize.isOnlyInTexts('food')).toBe(false)
  await organize.removeTag('food')
  expect(note('a').tags).toEqual(['foods'])
  expect(organize.isOnlyInTexts('food')).toBe(true)
  expect(said()).toBe('Removed “food” from 1 note. “#food” stays in the text of 2 notes.')
  await organize.removeTag('food')
  expect(said()).toBe('Nothing was removed. “#food” stays in the text of 2 notes.')
})

test.each([
  ['tag', 'meal', 'food -tag:Food/sweet #food tag:foods', 'food -tag:meal/sweet #meal tag:foods'],
  ['tag', 'my meal', '(#x OR tag:food) "a tag:food"', '(#x OR tag:"my meal") "a tag:food"'],
  ['notebook', 'A/food', 'notebook:"food" tag:food #food', 'notebook:A/food tag:food #food'],
] as const)('a query follows the %s to “%s”', (what, to, query, expected) => {
  const renamed = (name: string) => nameAfterRename(name, { from: 'food', to })
  expect(renameInSearch({ query, filter: { kind: 'tag', tag: 'food' } }, what, renamed)).toEqual({
    query: expected,
    filter: { kind: 'tag', tag: what === 'tag' ? to : 'food' },
  })
})

test.each([
  [
    ['Work/Buyers'],
    'notebook:Clients path:Work/Clients/Acme',
    'notebook:Buyers path:Work/Buyers/Acme',
  ],
  [
    ['Home/Clients'],
    'notebook:Clients notebook:Work/Clients',
    'notebook:Clients notebook:Work/Buyers',
  ],
])('beside %j, a search for a nested notebook follows: %s', (notebooks, query, expected) => {
  const change = { what: 'notebook', from: 'Work/Clients', to: 'Work/Buyers' } as const
  const search = { query, filter: { kind: 'all' } } as const
  expect(renameInSearch(search, 'notebook', notebookRenamer(change, notebooks)).query).toBe(
    expected,
  )
})

test('the message of a rename names the notes whose queries have stayed', () => {
  const queries = ['A', 'A', 'B', 'C', 'D'].map((name) => ({
    noteId: name,
    noteTitle: name,
    source: '',
  }))
  expect(withUnchangedQueries('Done.', undefined)).toBe('Done.')
  expect(withUnchangedQueries('Done.', queries.slice(0, 1))).toContain(
    'Done. Check the query in “A”,',
  )
  expect(withUnchangedQueries('Done.', queries)).toContain('queries in “A”, “B”, “C” and 1 more,')
})

const unchangedQueries = [{ noteId: 'b', noteTitle: 'Board', source: 'path includes Work' }]

test('the undo of a notebook’s rename does not ask to check its queries', async () => {
  const { organize, renameAll, set, said, undo } = organizing({ notebook: 'Work' })
  renameAll.mockImplementationOnce(async (_change, onRenamed) => {
    set('a', { notebook: 'Jobs' })
    onRenamed?.(unchangedQueries)
    return null
  })
  await organize.renameNotebook('Work', 'Jobs')
  expect(said()).toContain('Check the query in “Board”')
  await undo()
  expect(said()).toBe('Undone: Renamed “Work” to “Jobs”.')
})

test('nor does the undo of a note’s rename', async () => {
  const notices = createNotices()
  const call = async (name: string) => (name === 'notes/summaries' ? [] : { ok: true, value: null })
  const renamed = { updated: [], undo: 'u', unchangedQueries }
  announceRename({ call } as never, notices, 'a', 'Renamed.', renamed as never)
  expect(notices.get()?.text).toContain('Check the query in “Board”')
  await notices.undo()
  expect(notices.get()?.text).toBe('Undone: Renamed.')
})

test('nor does the undo of a replacement', async () => {
  const notices = createNotices()
  const value = { replaced: 1, skipped: 0, notes: ['a'], unchangedQueries }
  await replaceHits({ call: async () => ({ ok: true, value }) } as never, notices, 'r', [0])
  expect(notices.get()?.text).toContain('Check the query in “Board”')
  await notices.undo()
  expect(notices.get()?.text).toBe('Undone: Replaced 1 match in 1 note.')
})

test('renaming there and back gives the same query', () => {
  const words = [
    'tag:food',
    '-tag:food/x',
    '#food',
    'food',
    '"a #food"',
    'notebook:food',
    'OR',
    'é',
  ]
  const modulus = 2_147_483_647
  let state = firstSeed(7) % modulus
  const word = () => {
    state = (state * 48_271) % modulus
    return words[state % words.length]
  }
  for (let run = 0; run < runCount(200); run++) {
    const search = {
      query: Array.from({ length: 5 }, word).join(' '),
      filter: { kind: 'all' } as const,
    }
    const there = renameInSearch(search, 'tag', (name) =>
      nameAfterRename(name, { from: 'food', to: 'a/b' }),
    )
    expect(
      renameInSearch(there, 'tag', (name) => nameAfterRename(name, { from: 'a/b', to: 'food' })),
      `seed ${firstSeed(7)}`,
    ).toEqual(search)
  }
})
