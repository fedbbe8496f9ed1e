import { setImmediate as turn } from 'node:timers/promises'
import { afterEach, expect, test, vi } from 'vitest'
import { movePauseMs } from '../../../src-renderer/features/list/note-changes.ts'
import { followRenames } from '../../../src-renderer/features/list/rename-feed.ts'
import { followRenamedNotes } from '../../../src-renderer/features/list/renamed-notes.ts'
import { createSavedSearches } from '../../../src-renderer/features/list/saved-searches.ts'
import { NoteMap } from '../../../src-renderer/notes/note-map.ts'
import { createOrganize } from '../../../src-renderer/notes/organize.ts'
import { createNotices } from '../../../src-renderer/ui/announce.ts'
import { createStore } from '../../../src-renderer/ui/store.ts'

afterEach(() => {
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

const search = (notebook: string, tag = 'trip') => ({
  query: `#${tag}/rail`,
  filter: { kind: 'notebook', notebook },
})

/** A device with one saved search, which each window shows when it opens. */
function start(first = search('Work/Q1')) {
  const storage = new Map([['quire.searches', JSON.stringify([{ name: 'Mine', ...first }])]])
  vi.stubGlobal('localStorage', {
    getItem: (key) => storage.get(key) ?? null,
    setItem: (key, text) => storage.set(key, text),
  })
  vi.stubGlobal('navigator', {})
  const feed = { device: '1', renames: [] }
  const statuses = []
  const notes = createStore({ byId: new NoteMap() })
  const put = (id, values) => {
    const note = { id, notebook: null, tags: [], ...notes.get().byId.get(id), ...values }
    notes.set({ byId: notes.get().byId.with([[id, note]]) })
  }
  const rename = async (what, from, to, at = feed.renames.length) => {
    const id = `r${feed.renames.length}`
    feed.renames = feed.renames.toSpliced(at, 0, { id, what, from, to })
    for (const status of statuses) status.set({ device: { id: feed.device }, renamesStamp: id })
    await turn()
    return null
  }
  const open = async () => {
    const shown = createStore({})
    const browse = {
      get: shown.get,
      show: (filter) => shown.merge({ filter }),
      search: (query) => shown.merge({ query }),
    }
    const store = {
      ...notes,
      renameAll: ({ what, from, to }) => rename(what, from, to),
    }
    const bridge = { connection: createStore({ kind: 'open' }), call: async () => feed }
    const status = createStore(null)
    statuses.push(status)
    const organize = createOrganize(store, browse, createNotices())
    const searches = createSavedSearches(browse, createNotices())
    organize.onRename(searches.follow)
    shown.set({ query: '', filter: { kind: 'all' } })
    followRenamedNotes(store, searches)
    followRenames({ bridge, status, store, browse, organize })
    await turn()
    searches.show(searches.get()[0])
    return { shown: shown.get, organize }
  }
  const saved = () => JSON.parse(storage.get('quire.searches'))[0]
  return { feed, put, rename, open, saved, closeAll: () => statuses.splice(0) }
}

test('two windows and their saved search follow each rename once', async () => {
  const { rename, open, saved } = start()
  const windows = [await open(), await open()]
  await rename('notebook', 'work', 'Work/Old')
  await rename('tag', 'trip', 'trip/old')
  await rename('notebook', 'Wor', 'Other')
  for (const each of [saved(), ...windows.map(({ shown }) => shown())])
    expect(each).toMatchObject(search('Work/Old/Q1', 'trip/old'))
})

test('a window’s own rename is followed once', async () => {
  const { open, saved } = start()
  await (await open()).organize.renameNotebook('Work', 'Work/Old')
  await turn()
  expect(saved()).toMatchObject(search('Work/Old/Q1'))
})

test('a window follows what was renamed while it was closed, but not before its first start in a group', async () => {
  const { feed, rename, open, saved, closeAll } = start()
  await rename('notebook', 'Work', 'Long ago')
  await open()
  closeAll()
  await rename('notebook', 'Work', 'Job')
  await rename('notebook', 'Job/Q1', 'Spring')
  await open()
  feed.device = '2'
  await rename('notebook', 'Spring', 'In another group')
  expect(saved()).toMatchObject(search('Spring'))
})

test('a phone that starts without its host’s list later follows only what it has missed', async () => {
  const { feed, rename, open, saved, closeAll } = start()
  await open()
  await rename('notebook', 'Work', 'Work/Old')
  closeAll()
  const known = { ...feed }
  Object.assign(feed, { device: null, renames: [] })
  const { shown } = await open()
  Object.assign(feed, known)
  await rename('tag', 'trip', 'trip/old')
  for (const each of [saved(), shown()])
    expect(each).toMatchObject(search('Work/Old/Q1', 'trip/old'))
})

test.each([
  ['Work', 'Firm', 'Firm/Q1'],
  ['Work/Q1', 'Work/Q2', 'Job/Q2'],
])(
  'after an offline rename, the names follow %s to %s, which reached the log first',
  async (from, to, result) => {
    const { rename, open, saved } = start()
    const { shown } = await open()
    await rename('notebook', 'Work', 'Job')
    await rename('notebook', from, to, 0)
    expect([saved(), shown()]).toMatchObject([search(result), search(result)])
  },
)

const everywhere = (query: string) => ({ query, filter: { kind: 'all' } })

test('a saved search follows renames that a restoration takes back, and its undo', async () => {
  const { put, rename, open, saved } = start(everywhere('tag:client path:Work/Plan'))
  const then = { title: 'Plan', notebook: 'Work', tags: ['client'] }
  const today = { title: 'Strategy', notebook: 'Job & Co', tags: ['kunde'] }
  put('plan', then)
  await open()
  await rename('notebook', 'Work', 'Job')
  await rename('notebook', 'Job', 'Job & Co')
  await rename('tag', 'client', 'kunde')
  put('plan', today)
  put('later', { title: 'Later', notebook: 'Job & Co' })
  const renamed = 'tag:kunde path:"Job & Co/Strategy"'
  expect(saved().query).toBe(renamed)
  put('plan', then)
  expect(saved().query, 'a note is left').toBe('tag:client path:"Job & Co/Plan"')
  put('later', { trashed: true })
  expect(saved().query).toBe('tag:client path:Work/Plan')
  put('plan', today)
  expect(saved().query).toBe(renamed)
})

test('a saved search stays when the last note is filed under a name that its notebook never had', async () => {
  const { put, rename, open, saved } = start(everywhere('notebook:New'))
  put('a', { title: 'A', notebook: 'Inbox' })
  await open()
  await rename('notebook', 'New', 'Inbox')
  put('a', { notebook: 'Home' })
  expect(saved().query).toBe('notebook:Inbox')
})

test.each([
  ['path:Work/Plan', 'Strategy', 'path:Work/Strategy'],
  [
    '(-file:plan.md OR x) "path:Work/Plan"',
    'Big plan',
    '(-file:"Big plan.md" OR x) "path:Work/Plan"',
  ],
  ['path:Work/Plan', 'Budget', 'path:Work/Budget.md'],
  ['file:Plan', 'Strategy', 'file:Plan'],
  ['path:Work/Pla Plan', 'Strategy', 'path:Work/Pla Plan'],
])('the saved search %s, after Plan is renamed to %s, is %s', async (query, title, expected) => {
  const { put, open, saved } = start(everywhere(query))
  put('plan', { title: 'Plan', notebook: 'Work' })
  put('other', { title: 'Budget planning', notebook: 'Work' })
  const { shown } = await open()
  put('plan', { title })
  expect([saved().query, shown().query]).toEqual([expected, expected])
})

/** The notes `a` and `b` and the saved search are in Job, which was Work. */
async function afterRename() {
  const device = start(everywhere('notebook:Work'))
  const { organize } = await device.open()
  await device.rename('notebook', 'Work', 'Job')
  for (const id of ['a', 'b']) device.put(id, { title: id, notebook: 'Job' })
  return { ...device, organize }
}

test('a saved search follows a notebook into the one whose name it had', async () => {
  const { put, rename, saved } = await afterRename()
  for (const id of ['a', 'b']) put(id, { notebook: 'Work/Job' })
  await rename('notebook', 'Job', 'Work/Job')
  expect(saved().query).toBe('notebook:Work/Job')
})

test.each([
  [movePauseMs, 'notebook:Work'],
  [movePauseMs + 1, 'notebook:Job'],
])('a notebook is emptied %i ms after a note went to its old name: %s', async (ms, query) => {
  vi.useFakeTimers({ toFake: ['Date'] })
  const { put, saved } = await afterRename()
  put('a', { notebook: 'Work' })
  vi.setSystemTime(Date.now() + ms)
  put('b', { notebook: 'Firm' })
  expect(saved().query).toBe(query)
})

test('a window’s own rename to a former name is left to the action that can undo it', async () => {
  const { put, organize, saved } = await afterRename()
  const renaming = organize.renameNotebook('Job', 'Work')
  for (const id of ['a', 'b']) put(id, { notebook: 'Work' })
  expect(saved().query).toBe('notebook:Job')
  await renaming
  expect(saved().query).toBe('notebook:Work')
})
