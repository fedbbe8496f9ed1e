import { firstWhere } from '../../src-shared/basics/collections.ts'
import { compareCodeUnits } from '../../src-shared/basics/compare.ts'
import type { NoteId } from '../../src-shared/basics/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type {
  FirstRow,
  NoteSummary,
  SearchHit,
  SearchResult,
} from '../../src-shared/ipc/contract.ts'
import { inListOrder, keepBest } from '../../src-shared/notes/list-order.ts'
import { isFound, readQuery } from '../../src-shared/notes/query.ts'
import { foldName, isInScope, isListed, type Scope, tagsOf } from '../../src-shared/notes/scope.ts'
import type { ShownHit } from '../../src-shared/notes/search-passage.ts'
import { escapeBidi } from '../ui/bidi.ts'
import { byName, orderOf, reverseNotes, type Sort, sortNotes } from './list-sort.ts'
import { NoteMap, type NotesById } from './note-map.ts'
import { isSearching } from './search-state.ts'
import type { TreeRow } from './sidebar-tree.ts'

/** Which notes the list shows. */
export type Filter = Scope

export interface Row<N = NoteSummary | FirstRow> {
  readonly note: N
  /** Null: there is no search. */
  readonly hit: SearchHit | null
}

export function sameFilter(a: Filter, b: Filter): boolean {
  if (a.kind === 'notebook') return b.kind === 'notebook' && a.notebook === b.notebook
  return a.kind === b.kind && (a.kind !== 'tag' || (b.kind === 'tag' && a.tag === b.tag))
}

/** The rows in list order: pinned first, then by `sort`. Search hits keep their own order. */
export function rowsOf(
  byId: NotesById,
  filter: Filter,
  query: string,
  hits: readonly SearchHit[],
  sort: Sort = 'edited',
  isReversed = false,
  isRegex = false,
): readonly Row<NoteSummary>[] {
  if (!isSearching({ query, isRegex })) return listedRows(byId, filter, sort, isReversed)
  return hits.flatMap((hit) => {
    const note = byId.get(hit.id)
    return note === undefined || !isInScope(note, filter) ? [] : [{ note, hit }]
  })
}

/** Null: the note is not among the hits. */
export function shownHitOf(
  byId: NotesById,
  { hits, partialHits = [] }: SearchResult,
  id: NoteId | null,
): ShownHit | null {
  const hit = [...hits, ...partialHits].find((each) => each.id === id)
  return hit === undefined ? null : { title: byId.get(hit.id)?.title ?? '', excerpt: hit.excerpt }
}

/** Matches notes by title, tags and notebook. Needs no note texts, so it makes no call to the device. */
export function notesNamed(
  byId: ReadonlyMap<NoteId, FirstRow>,
  typed: string,
  limit = byId.size,
): readonly FirstRow[] {
  const conditions = readQuery(typed)
  const best: FirstRow[] = []
  for (const note of byId.values()) {
    const last = best[limit - 1]
    if (note.trashed || (last !== undefined && inListOrder(note, last) > 0)) continue
    const { title, notebook, pinned, archived, reviews } = note
    const named = { title, notebook, pinned, archived, reviews, tags: tagsOf(note), text: '' }
    if (isFound(named, conditions)) keepBest(best, note, limit, inListOrder)
  }
  return best
}

/** The last list. After an edit only the changed rows are moved; the others keep their identity, and do not render again. */
let last: { byId: NotesById; key: string; rows: readonly Row<NoteSummary>[] } | null = null

function listedRows(
  byId: NotesById,
  filter: Filter,
  sort: Sort,
  isReversed: boolean,
): readonly Row<NoteSummary>[] {
  const key = JSON.stringify([filter, sort, isReversed])
  const changes = last?.key === key ? NoteMap.changes(last.byId, byId) : null
  if (last === null || changes === null) {
    const notes = [...byId.values()].filter((note) => isListed(note, filter))
    const sorted = sortNotes(notes, sort)
    const rows = (isReversed ? reverseNotes(sorted) : sorted).map((note) => ({ note, hit: null }))
    last = { byId, key, rows }
  } else if (changes.length > 0) {
    const rows = last.rows.slice()
    const order = orderOf(sort, isReversed)
    const indexOf = (note: NoteSummary) => firstWhere(rows, (row) => order(row.note, note) >= 0)
    for (const { before, after } of changes) {
      if (before !== undefined && isListed(before, filter)) rows.splice(indexOf(before), 1)
      if (after !== undefined && isListed(after, filter))
        rows.splice(indexOf(after), 0, { note: after, hit: null })
    }
    last = { byId, key, rows }
  }
  return last.rows
}

export interface SidebarCounts {
  readonly all: number
  readonly pinned: number
  readonly archive: number
  readonly trash: number
  readonly review: number
  /** Sorted by name. */
  readonly notebooks: readonly { readonly name: string; readonly notes: number }[]
  /** With the parents of nested tags; a parent counts the notes of its children too. */
  readonly tags: readonly { readonly tag: string; readonly notes: number }[]
}

/** The counts of the last state. They follow its changes, so that an edit does not visit all notes. */
let counted: { byId: NotesById; tally: Tally; counts: SidebarCounts } | null = null

/** Note counts for the sidebar. They keep their identity while they are equal. */
export function sidebarCountsOf(byId: NotesById): SidebarCounts {
  const changes = counted === null ? null : NoteMap.changes(counted.byId, byId)
  if (counted === null || changes === null) {
    const tally = new Tally()
    for (const note of byId.values()) tally.add(note, 1)
    counted = { byId, tally, counts: tally.counts }
    return counted.counts
  }
  const { tally } = counted
  const moved = changes.filter(({ before, after }) => tallyKeyOf(before) !== tallyKeyOf(after))
  for (const { before, after } of moved) {
    if (before !== undefined) tally.add(before, -1)
    if (after !== undefined) tally.add(after, 1)
  }
  counted = { byId, tally, counts: moved.length === 0 ? counted.counts : tally.counts }
  return counted.counts
}

/** The same for notes that are not the window's own list. */
export function countsOfNotes(notes: Iterable<NoteSummary>): SidebarCounts {
  const tally = new Tally()
  for (const note of notes) tally.add(note, 1)
  return tally.counts
}

/** All that `Tally` reads of a note. */
function tallyKeyOf(note: NoteSummary | undefined): string {
  if (note === undefined) return ''
  const { trashed, archived, pinned, reviews, notebook } = note
  return JSON.stringify([trashed, archived, pinned, reviews > 0, notebook, tagsOf(note)])
}

class Tally {
  readonly #totals = { all: 0, pinned: 0, archive: 0, trash: 0, review: 0 }
  readonly #tags = new Names()
  readonly #notebooks = new Names()

  add(note: NoteSummary, count: 1 | -1): void {
    const totals = this.#totals
    totals[note.trashed ? 'trash' : note.archived ? 'archive' : 'all'] += count
    if (!note.trashed && note.reviews > 0) totals.review += count
    if (note.trashed || note.archived) return
    if (note.pinned) totals.pinned += count
    if (note.notebook !== null) this.#notebooks.add(note.notebook, count)
    for (const tag of withParents(tagsOf(note))) this.#tags.add(tag, count)
  }

  get counts(): SidebarCounts {
    const tags = this.#tags.sorted.map(({ name: tag, notes }) => ({ tag, notes }))
    return { ...this.#totals, notebooks: this.#notebooks.sorted, tags }
  }
}

/** Counts names ignoring case, and reports the most common spelling of each. */
class Names {
  readonly #counts = new Map<string, number>()

  add(name: string, count: number): void {
    const now = (this.#counts.get(name) ?? 0) + count
    if (now === 0) this.#counts.delete(name)
    else this.#counts.set(name, now)
  }

  get sorted(): { readonly name: string; readonly notes: number }[] {
    const all = new Map<string, { name: string; notes: number }>()
    for (const [name, notes] of [...this.#counts].sort(([, a], [, b]) => b - a)) {
      const known = all.get(foldName(name))
      if (known === undefined) all.set(foldName(name), { name, notes })
      else known.notes += notes
    }
    return [...all.values()].sort((a, b) => byName(a.name, b.name))
  }
}

/** The tags in tree order. */
export function tagRowsOf({ tags }: SidebarCounts): readonly TreeRow[] {
  return treeRows(
    tags.map(({ tag, notes }) => ({ path: tag, notes })),
    segmentsOf,
  )
}

/** A tag with an empty segment, such as `a//b`, is not nested. */
function segmentsOf(tag: string): readonly string[] {
  const parts = tag.split('/')
  return parts.includes('') ? [tag] : parts
}

/** The tags and their parents, each once. */
function withParents(tags: readonly string[]): Iterable<string> {
  if (!tags.some((tag) => tag.includes('/'))) return tags
  const paths = tags
    .map(segmentsOf)
    .flatMap((parts) => parts.map((_, at) => parts.slice(0, at + 1).join('/')))
  return new Map(paths.map((path) => [foldName(path), path])).values()
}

/** The notebooks in tree order, including parents that have no notes of their own. */
export function notebookRows(counts: SidebarCounts, empty: readonly string[]): readonly TreeRow[] {
  const notebooks = new Map<string, { path: string; notes: number }>()
  const named = [...counts.notebooks, ...empty.map((name) => ({ name, notes: 0 }))]
  for (const { name, notes } of named) {
    const parts = name.split('/')
    for (let depth = 1; depth <= parts.length; depth++) {
      const notebook = parts.slice(0, depth).join('/')
      const row = notebooks.get(foldName(notebook)) ?? { path: notebook, notes: 0 }
      notebooks.set(foldName(notebook), { ...row, notes: row.notes + notes })
    }
  }
  return treeRows([...notebooks.values()], (path) => path.split('/'))
}

function treeRows(
  rows: readonly Pick<TreeRow, 'path' | 'notes'>[],
  split: (path: string) => readonly string[],
): readonly TreeRow[] {
  return rows
    .map((row) => ({ row, parts: split(row.path) }))
    .sort((a, b) => byParts(a.parts, b.parts))
    .map(({ row, parts }) => ({ ...row, name: parts.at(-1) ?? '', depth: parts.length - 1 }))
}

function byParts(one: readonly string[], other: readonly string[]): number {
  for (const [at, part] of one.entries()) {
    const against = other[at]
    if (against === undefined) return 1
    // Names that differ only in accents are two rows, each with its own children.
    const order = byName(part, against) || compareCodeUnits(foldName(part), foldName(against))
    if (order !== 0) return order
  }
  return one.length - other.length
}

export function titleOf(filter: Filter): string {
  if (filter.kind === 'notebook') return escapeBidi(filter.notebook)
  return filter.kind === 'tag' ? `#${escapeBidi(filter.tag)}` : filterTitles[filter.kind]
}

const filterTitles = {
  all: t('All notes'),
  pinned: t('Pinned'),
  archive: t('Archive'),
  trash: t('Trash'),
  review: t('Conflicts'),
}
