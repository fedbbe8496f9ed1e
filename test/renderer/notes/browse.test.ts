import { expect, test } from 'vitest'
import {
  notebookRows,
  notesNamed,
  rowsOf,
  sidebarCountsOf,
} from '../../../src-renderer/notes/browse.ts'
import { rankNotes } from '../../../src-renderer/notes/note-ranking.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { note } from './note-summary.ts'

const map = (...notes: readonly NoteSummary[]) => new Map(notes.map((one) => [one.id, one]))
const ids = (rows: ReturnType<typeof rowsOf>) => rows.map((row) => row.note.id)

test('pinned notes come first, then the most recently edited', () => {
  const all = map(
    note('old', { updatedAt: '2026-01-01T00:00:00.000Z' }),
    note('new', { updatedAt: '2026-02-01T00:00:00.000Z' }),
    note('pinned', { pinned: true, updatedAt: '2025-01-01T00:00:00.000Z' }),
    note('away', { trashed: true }),
  )
  expect(ids(rowsOf(all, { kind: 'all' }, '', []))).toEqual(['pinned', 'new', 'old'])
  expect(ids(rowsOf(all, { kind: 'trash' }, '', []))).toEqual(['away'])
})

test('a search shows its hits in their order', () => {
  const all = map(note('Rye bread'), note('Butter'), note('Rye fields'))
  const hit = (id: string) => ({ id, excerpt: 'with rye' })
  const rows = rowsOf(all, { kind: 'all' }, ' RYE ', [hit('Butter'), hit('Rye bread')])
  expect(ids(rows)).toEqual(['Butter', 'Rye bread'])
})

test('a hit in a note outside the current view is not shown', () => {
  const all = map(note('kept'), note('away', { trashed: true }))
  const hits = ['kept', 'away', 'gone'].map((id) => ({ id, excerpt: 'x' }))
  expect(ids(rowsOf(all, { kind: 'all' }, 'x', hits))).toEqual(['kept'])
})

test('tag counts leave out trashed notes', () => {
  const all = map(
    note('a', { tags: ['b', 'a'] }),
    note('b', { tags: ['b'], pinned: true, reviews: 2 }),
    note('c', { tags: ['b'], trashed: true, reviews: 1 }),
  )
  expect(sidebarCountsOf(all)).toEqual({
    all: 2,
    archive: 0,
    pinned: 1,
    notebooks: [],
    trash: 1,
    review: 1,
    tags: [
      { tag: 'a', notes: 1 },
      { tag: 'b', notes: 2 },
    ],
  })
})

test('notes with unreviewed conflicts have their own list', () => {
  const all = map(note('a', { reviews: 1 }), note('b'), note('c', { reviews: 1, trashed: true }))
  expect(ids(rowsOf(all, { kind: 'review' }, '', []))).toEqual(['a'])
})

test('a notebook shows only its notes, and its count leaves out trashed ones', () => {
  const all = map(
    note('a', { notebook: 'Kitchen' }),
    note('b', { notebook: 'kitchen 2' }),
    note('c', { notebook: 'Kitchen', trashed: true }),
    note('d'),
  )
  expect(ids(rowsOf(all, { kind: 'notebook', notebook: 'Kitchen' }, '', []))).toEqual(['a'])
  expect(sidebarCountsOf(all).notebooks).toEqual([
    { name: 'Kitchen', notes: 1 },
    { name: 'kitchen 2', notes: 1 },
  ])
})

test('spellings that differ only in case are one tag and one notebook, shown in the most frequent spelling', () => {
  const all = map(
    note('a', { tags: ['food'], notebook: 'work' }),
    note('b', { tags: ['Food'], notebook: 'Work' }),
    note('c', { tags: ['Food'], notebook: 'Work/Old' }),
  )
  expect(sidebarCountsOf(all).tags).toEqual([{ tag: 'Food', notes: 3 }])
  expect(ids(rowsOf(all, { kind: 'tag', tag: 'food' }, '', []))).toHaveLength(3)
  expect(ids(rowsOf(all, { kind: 'notebook', notebook: 'Work' }, '', []))).toHaveLength(3)
})

test('notebooks are listed below their parent, including empty ones', () => {
  const all = map(note('a', { notebook: 'Work/Plans/2026' }), note('b', { notebook: 'Garden' }))
  const notebooks = notebookRows(sidebarCountsOf(all), ['Work 2', 'work/Ideas'])
  expect(notebooks.map(({ name, depth, notes }) => [depth, name, notes])).toEqual([
    [0, 'Garden', 1],
    [0, 'Work', 1],
    [1, 'Ideas', 0],
    [1, 'Plans', 1],
    [2, '2026', 1],
    [0, 'Work 2', 0],
  ])
})

test('a note is matched by a few letters, ignoring accents and word order', () => {
  const all = map(note('Café notes'), note('Rear hub', { tags: ['bicycle'] }), note('Other'))
  expect(notesNamed(all, 'notes cafe').map(({ id }) => id)).toEqual(['Café notes'])
  expect(notesNamed(all, 'bicyc').map(({ id }) => id)).toEqual(['Rear hub'])
  expect(notesNamed(all, '')).toHaveLength(3)
  expect(notesNamed(all, '', 2)).toEqual(notesNamed(all, '').slice(0, 2))
})

test('an archived note is listed and counted only in Archive and Conflicts, and a search finds it', () => {
  const filed = { pinned: true, notebook: 'Work', tags: ['tax'], reviews: 1 }
  const all = map(
    note('kept', { ...filed, reviews: 0 }),
    note('done', { ...filed, archived: true }),
    note('gone', { ...filed, archived: true, trashed: true }),
  )
  const hits = ['done', 'gone'].map((id) => ({ id, excerpt: '' }))
  for (const filter of [
    { kind: 'all' },
    { kind: 'pinned' },
    { kind: 'notebook', notebook: 'Work' },
    { kind: 'tag', tag: 'tax' },
  ] as const) {
    expect(ids(rowsOf(all, filter, '', []))).toEqual(['kept'])
    expect(ids(rowsOf(all, filter, 'x', hits))).toEqual(['done'])
  }
  expect(ids(rowsOf(all, { kind: 'archive' }, '', []))).toEqual(['done'])
  expect(ids(rowsOf(all, { kind: 'review' }, '', []))).toEqual(['done'])
  expect(ids(rowsOf(all, { kind: 'trash' }, '', []))).toEqual(['gone'])
  expect(sidebarCountsOf(all)).toEqual({
    all: 1,
    pinned: 1,
    archive: 1,
    trash: 1,
    review: 1,
    notebooks: [{ name: 'Work', notes: 1 }],
    tags: [{ tag: 'tax', notes: 1 }],
  })
})

test('reverse order keeps pinned notes on top, and leaves search results alone', () => {
  const all = map(note('a'), note('b', { pinned: true }), note('c'), note('d', { pinned: true }))
  const hits = ['a', 'c'].map((id) => ({ id, excerpt: '' }))
  expect(ids(rowsOf(all, { kind: 'all' }, '', [], 'title', true))).toEqual(['d', 'b', 'c', 'a'])
  expect(ids(rowsOf(all, { kind: 'all' }, 'x', hits, 'title', true))).toEqual(['a', 'c'])
})

test('the switcher finds a note by its notebook and title, with a slash between them', () => {
  const all = [
    note('Blade Runner', { notebook: 'References' }),
    note('Blade care', { notebook: 'Garden/Beds / north' }),
    note('TCP/IP', { notebook: 'References' }),
  ]
  const found = (typed: string) => rankNotes(all, new Map(), typed, 9).map(({ note }) => note.id)
  expect(found('References/Blade')).toEqual(['Blade Runner'])
  expect(found('ref / blade')).toEqual(['Blade Runner'])
  expect(found('beds/north/blade')).toEqual(['Blade care'])
  expect(found('tcp/ip')).toEqual(['TCP/IP'])
  expect(found('references/')).toEqual(['TCP/IP', 'Blade Runner'])
})
