import { compareCodeUnits } from '../../src-shared/base/compare.ts'
import type { NoteId } from '../../src-shared/base/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { FirstRow, NoteSummary, SearchHit } from '../../src-shared/ipc/contract.ts'
import { inListOrder } from '../../src-shared/notes/list-order.ts'
import { hasQuery, isFound, readQuery } from '../../src-shared/notes/query.ts'
import { folded, isInScope, isListed, type Scope, tagsOf } from '../../src-shared/notes/scope.ts'
import { escapeBidi } from '../ui/number-format.ts'
import { byName, reversed, type Sort, sortedNotes } from './list-sort.ts'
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
  byId: ReadonlyMap<NoteId, NoteSummary>,
  filter: Filter,
  query: string,
  hits: readonly SearchHit[],
  sort: Sort = 'edited',
  isReversed = false,
): readonly Row<NoteSummary>[] {
  if (!hasQuery(query)) {
    const notes = [...byId.values()].filter((note) => isListed(note, filter))
    const sorted = sortedNotes(notes, sort)
    return (isReversed ? reversed(sorted) : sorted).map(plainRow)
  }
  return hits.flatMap((hit) => {
    const note = byId.get(hit.id)
    return note === undefined || !isInScope(note, filter) ? [] : [{ note, hit }]
  })
}

/** Matches notes by title, tags and notebook. Needs no note texts, so it makes no call to the device. */
export function notesNamed(
  byId: ReadonlyMap<NoteId, FirstRow>,
  typed: string,
): readonly FirstRow[] {
  const conditions = readQuery(typed)
  const found = [...byId.values()].filter(
    (note) => !note.trashed && isFound({ ...note, tags: tagsOf(note), text: '' }, conditions),
  )
  return found.sort(inListOrder)
}

const plainRows = new WeakMap<NoteSummary, Row<NoteSummary>>()

/** Cached per summary, so that unchanged rows do not render again. */
function plainRow(note: NoteSummary): Row<NoteSummary> {
  const row = plainRows.get(note) ?? { note, hit: null }
  plainRows.set(note, row)
  return row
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

const countsCache = new WeakMap<ReadonlyMap<NoteId, NoteSummary>, SidebarCounts>()

/** Note counts for the sidebar, cached per state. */
export function sidebarCountsOf(byId: ReadonlyMap<NoteId, NoteSummary>): SidebarCounts {
  const known = countsCache.get(byId)
  if (known !== undefined) return known
  let [all, pinned, archive, trash, review] = [0, 0, 0, 0, 0]
  const tags = new Names()
  const notebooks = new Names()
  for (const note of byId.values()) {
    if (note.trashed) {
      trash += 1
      continue
    }
    if (note.reviews > 0) review += 1
    if (note.archived) {
      archive += 1
      continue
    }
    all += 1
    if (note.pinned) pinned += 1
    if (note.notebook !== null) notebooks.add(note.notebook)
    for (const tag of withParents(tagsOf(note))) tags.add(tag)
  }
  const counts: SidebarCounts = {
    all,
    pinned,
    archive,
    trash,
    review,
    notebooks: notebooks.sorted,
    tags: tags.sorted.map(({ name: tag, notes }) => ({ tag, notes })),
  }
  countsCache.set(byId, counts)
  return counts
}

/** Counts names ignoring case, and reports the most common spelling of each. */
class Names {
  readonly #spellings = new Map<string, Map<string, number>>()

  add(name: string): void {
    const spellings = this.#spellings.get(folded(name)) ?? new Map<string, number>()
    this.#spellings.set(folded(name), spellings)
    spellings.set(name, (spellings.get(name) ?? 0) + 1)
  }

  get sorted(): { readonly name: string; readonly notes: number }[] {
    const all = [...this.#spellings.values()].map((spellings) => {
      const [[name] = ['']] = [...spellings].sort(([, a], [, b]) => b - a)
      return { name, notes: [...spellings.values()].reduce((sum, notes) => sum + notes, 0) }
    })
    return all.sort((a, b) => byName(a.name, b.name))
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
  return new Map(paths.map((path) => [folded(path), path])).values()
}

/** The notebooks in tree order, including parents that have no notes of their own. */
export function notebookRows(counts: SidebarCounts, empty: readonly string[]): readonly TreeRow[] {
  const notebooks = new Map<string, { path: string; notes: number }>()
  const named = [...counts.notebooks, ...empty.map((name) => ({ name, notes: 0 }))]
  for (const { name, notes } of named) {
    const parts = name.split('/')
    for (let depth = 1; depth <= parts.length; depth++) {
      const notebook = parts.slice(0, depth).join('/')
      const row = notebooks.get(folded(notebook)) ?? { path: notebook, notes: 0 }
      notebooks.set(folded(notebook), { ...row, notes: row.notes + notes })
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
    const order = byName(part, against) || compareCodeUnits(folded(part), folded(against))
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
