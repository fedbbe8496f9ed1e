import { expect, test } from 'vitest'
import { parseTabs, serializeTabs } from '../../../src-renderer/workspace/stored-tabs.ts'
import {
  activePage,
  addBeside,
  addTab,
  allTabs,
  historyMax,
  moveTab,
  newTab,
  removeTab,
  singleTab,
  travel,
  visit,
} from '../../../src-renderer/workspace/tabs.ts'

const note = (n: number) => ({ kind: 'note', id: String(n).padStart(32, '0') }) as const
const layoutOf = ({ panes }) => panes.map(({ tabs }) => tabs.map(({ page }) => Number(page.id)))

test('Back skips deleted notes and tentative notes, and a new visit drops Forward', () => {
  const pages = [note(2), { kind: 'tentative', tentative: 1 }, note(3)]
  const back = travel(pages.reduce(visit, newTab(note(1))), -1, (page) => page.id !== note(2).id)
  expect(back).toMatchObject({ back: [], page: note(1), forward: [note(3)] })
  expect(travel(back, -1, () => true)).toBeNull()
  expect(visit(back, note(4)).forward).toEqual([])
})

test('a tentative note is stored under its released name, and opens as an empty page', () => {
  const stored = serializeTabs(singleTab({ kind: 'tentative', tentative: 1 }))
  expect(JSON.parse(stored).panes[0].tabs[0].page).toEqual({ kind: 'draft', draft: 1 })
  expect(activePage(parseTabs(stored))).toEqual({ kind: 'empty' })
})

test('a tab remembers the newest pages up to its limit', () => {
  const pages = Array.from({ length: historyMax + 1 }, (_, n) => note(n + 1))
  const { back } = pages.reduce(visit, newTab(note(0)))
  expect(back).toEqual(pages.slice(0, historyMax))
})

test('a pane closes when its last tab is moved away, and the last tab leaves an empty one', () => {
  const one = singleTab(note(1))
  const split = addBeside(addTab(one, one.active, newTab(note(2))), newTab(note(3)))
  expect(layoutOf(split)).toEqual([[1, 2], [3]])
  const moved = moveTab(split, allTabs(split)[2].key, one.active, 1)
  expect([layoutOf(moved), activePage(moved)]).toEqual([[[1, 3, 2]], note(3)])
  expect(activePage(removeTab(moved, allTabs(moved)[1].key))).toEqual(note(2))
  expect(activePage(removeTab(one, allTabs(one)[0].key))).toEqual({ kind: 'empty' })
})

test('stored tabs are read back, and damaged ones are not', () => {
  const placed = { ...note(2), place: { anchor: 3, head: 5, top: 0 } }
  const state = addBeside(singleTab({ kind: 'tasks' }), visit(newTab(note(1)), placed))
  expect(serializeTabs(parseTabs(serializeTabs(state)))).toBe(serializeTabs(state))
  for (const text of [null, '{', '[]', '{"panes":[{"tabs":[]}]}'])
    expect(parseTabs(text)).toBeNull()
  const odd = parseTabs(
    '{"active":7,"panes":[{"active":-1,"tabs":[{"page":{"kind":"note","id":"x"}}]}]}',
  )
  expect(activePage(odd)).toEqual({ kind: 'empty' })
})

test('tabs of version 1 are read whole, with every kind of page that it had', () => {
  const placed = { ...note(2), place: { anchor: 3, head: 5, top: 40 } }
  const graph = { kind: 'graph', around: note(1).id }
  const tabs = [
    { back: [], page: { kind: 'empty' }, forward: [] },
    { back: [note(1), { kind: 'tasks' }], page: placed, forward: [graph] },
  ]
  const beside = { back: [], page: { kind: 'graph', around: null }, forward: [] }
  const panes = [
    { active: 1, tabs },
    { active: 0, tabs: [beside] },
  ]
  const read = parseTabs(JSON.stringify({ version: 1, active: 1, panes }))
  expect(JSON.parse(serializeTabs(read))).toEqual({ version: 4, active: 1, panes })
})

test('tabs of versions 2 and 3 are read whole, and version 4 also keeps the view of a base', () => {
  const stored = (version: number, ...pages: object[]) => {
    const tabs = pages.map((page) => ({ back: [], page, forward: [] }))
    return { version, active: 0, panes: [{ active: 0, tabs }] }
  }
  const reread = (tabs: object) => JSON.parse(serializeTabs(parseTabs(JSON.stringify(tabs))))
  const pages = [{ kind: 'files' }, { kind: 'activity' }, { kind: 'file', path: 'a.pdf', page: 2 }]
  expect(reread(stored(2, ...pages))).toEqual(stored(4, ...pages))
  expect(reread(stored(3, { kind: 'calendar' }))).toEqual(stored(4, { kind: 'calendar' }))
  const base = { kind: 'note', id: 'a'.repeat(32), view: 'Read' }
  expect(reread(stored(4, base))).toEqual(stored(4, base))
})

test('the tab of a file is stored with its page, zoom and view, and bad values are dropped', () => {
  const restored = (page) => activePage(parseTabs(serializeTabs(singleTab(page))))
  const lease = { kind: 'file', path: 'Flat/lease.pdf' }
  expect(restored({ ...lease, page: 3, find: 'rent' })).toEqual({ ...lease, page: 3 })
  for (const page of [0, -1, 1.5, '3']) expect(restored({ ...lease, page })).toEqual(lease)
  for (const zoom of [1.5, 'page-width'])
    expect(restored({ ...lease, zoom })).toEqual({ ...lease, zoom })
  for (const zoom of [0, '2', null]) expect(restored({ ...lease, zoom })).toEqual(lease)
  expect(restored({ ...lease, view: 'Read' })).toEqual({ ...lease, view: 'Read' })
  expect(restored({ ...lease, view: 2 })).toEqual(lease)
  expect(restored({ kind: 'file', path: 7 })).toEqual({ kind: 'empty' })
})
