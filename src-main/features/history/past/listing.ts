/**
 * Lists and searches the notes as they were at a past moment. There is no index of old texts: today's search index answers for the
 * notes that have not changed since, and the old texts of the others are read and matched one by one.
 */

import { firstWhere } from '../../../../src-shared/basics/collections.ts'
import {
  type DataNotesOption,
  dataKindOf,
  isIncluded,
} from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import type { Slice } from '../../../../src-shared/basics/time-slices.ts'
import { asMarkdown } from '../../../../src-shared/canvas/projection.ts'
import { withoutDrawingData } from '../../../../src-shared/drawings/words.ts'
import type { SearchHit } from '../../../../src-shared/ipc/contract.ts'
import { isUnknown, type Moment } from '../../../../src-shared/ipc/past.ts'
import { noteFileName } from '../../../../src-shared/links/note-names.ts'
import { fieldsWithDefaults } from '../../../../src-shared/notes/fields.ts'
import { byAge, topOf } from '../../../../src-shared/notes/list-order.ts'
import {
  highlightPatterns,
  isFound,
  readQuery,
  type Searchable,
} from '../../../../src-shared/notes/query.ts'
import { hasTag, isInNotebook, tagsOf } from '../../../../src-shared/notes/scope.ts'
import type { SearchRegex } from '../../../../src-shared/notes/search-matches.ts'
import { TextMemo } from '../../../../src-shared/notes/text-memo.ts'
import { type ListNotes, readListRequest } from '../../../core/notes/reading/note-list.ts'
import type { NoteState } from '../../../core/notes/reading/note-state.ts'
import { cursorAfter } from '../../../core/notes/reading/page-cursor.ts'
import type { Result } from '../../../core/requests/errors.ts'
import { excerptOf } from '../../../core/search/search-excerpts.ts'
import type { PastNotes, PastRow } from './past-notes.ts'
import type { Collection, When } from './timelines.ts'

/** Later hits come without an excerpt, because each needs its text. */
export const excerptsMax = 200

export interface PastPage {
  readonly moment: Moment
  readonly notes: readonly PastRow[]
  readonly cursor: string | null
  /** False: some notes of that moment are unknown, so filters and searches may miss them. */
  readonly isComplete: boolean
}

export interface ListPast extends Omit<ListNotes, 'trashed'> {
  readonly trashed: ListNotes['trashed'] | 'too'
}

/** Whether each old text matched the last search of a moment, so that the search's next page need not read it again. */
const lastSearches = new WeakMap<Collection, { key: string; matchCache: Map<NoteId, boolean> }>()

function matchCacheOf(collection: Collection, { query, regex }: ListPast): Map<NoteId, boolean> {
  const key = `${regex ? 'regex' : 'words'} ${query}`
  const last = lastSearches.get(collection)
  const search = last?.key === key ? last : { key, matchCache: new Map() }
  lastSearches.set(collection, search)
  return search.matchCache
}

export async function listPast(past: PastNotes, when: When, request: ListPast): Result<PastPage> {
  const { tag, notebook = null, trashed, limit } = request
  const read = readListRequest(request)
  if (!read.ok) return read
  const found = await past.at(when)
  if (!found.ok) return found
  const { after, conditions } = read.value
  const { moment, notes: all, byId } = found.value
  const isListed = (state: NoteState): boolean =>
    (trashed === 'too' || state.trashed === (trashed ?? false)) &&
    isIncluded(dataKindOf(state.fields), request) &&
    (notebook === null || isInNotebook(fieldsWithDefaults(state.fields).notebook, notebook))
  const from = after === null ? 0 : firstWhere(all, (state) => byAge(after, state) < 0)
  const { regex = null } = request
  const isSearch = conditions.length > 0 || regex !== null
  // The index sorts unchanged notes as this list does, so the same cursor works for both.
  const indexed = new Set<NoteId>()
  if (isSearch) {
    await past.ports.prepareSearch(request.query ?? '')
    const accepts = ({ id }: { readonly id: NoteId }): boolean => {
      const state = byId.get(id)
      return state !== undefined && past.isCurrent(state) && isListed(state)
    }
    const indexLimit = tag === null ? limit + 1 : Number.POSITIVE_INFINITY
    const { searchIndex } = past.ports.view
    const indexHits = await searchIndex.page(conditions, {
      after,
      limit: indexLimit,
      regex,
      accepts,
    })
    for (const { id } of indexHits) indexed.add(id)
  }
  const matchCache = isSearch ? matchCacheOf(found.value, request) : null
  function* candidates(): Iterable<NoteState> {
    for (let at = from; at < all.length; at++) {
      const state = all[at] as NoteState
      if (matchCache?.get(state.id) === false) continue
      const isRuledOut = isSearch && !indexed.has(state.id) && past.isCurrent(state)
      if (!isRuledOut && isListed(state)) yield state
    }
  }
  const slice = past.timelines.slices()
  const isMatch = async (row: PastRow): Promise<boolean> => {
    if (matchCache?.get(row.id)) return !isUnknown(row.history)
    await slice()
    const note = await loadSearchable(past, byId.get(row.id), row)
    if (note === null) return false
    const matches = regex === null ? isFound(note, conditions) : await hasMatch(note, regex, slice)
    matchCache?.set(row.id, matches)
    return matches
  }
  const notes: PastRow[] = []
  const page = (cursor: string | null): PastPage => {
    const isComplete = !all.some(({ history }) => history !== undefined)
    return { moment, notes, cursor, isComplete }
  }
  for await (const rows of past.rows(candidates(), limit + 1)) {
    for (const row of rows) {
      if (tag !== null && !hasTag(row, tag)) continue
      if (isSearch && !indexed.has(row.id) && !(await isMatch(row))) continue
      // The cursor is made from the state, because the row of a note whose past is unknown has today's date.
      const last = notes.length === limit ? byId.get((notes.at(-1) as PastRow).id) : undefined
      if (last !== undefined) return ok(page(cursorAfter([last])))
      notes.push(row)
    }
  }
  return ok(page(null))
}

/** The first rows of the window's list. They are ready sooner than the whole list, because only their texts are read. */
export async function firstOfPast(
  past: PastNotes,
  when: When,
  option: DataNotesOption,
): Result<readonly PastRow[]> {
  const found = await past.at(when)
  if (!found.ok) return found
  const sortKeys = found.value.notes.flatMap((state) => {
    const visible = past.visibleState(state)
    if (visible === null || !isIncluded(dataKindOf(state.fields), option)) return []
    // A note whose past is unknown is shown, and therefore sorted, with today's values.
    const today = isUnknown(visible.history) ? past.ports.view.summary(state.id) : null
    const { id, updatedAt, trashed } = today ?? state
    const { pinned, archived } = today ?? fieldsWithDefaults(state.fields)
    return { id, updatedAt, trashed, pinned, archived, state }
  })
  const states = topOf(sortKeys).map(({ state }) => state)
  return ok(await past.rowsOf(states))
}

/** Returns all hits, newest first, including those in Trash. A note whose old text is unknown never matches. */
export async function searchPast(
  past: PastNotes,
  when: When,
  query: string,
  option: DataNotesOption,
): Result<readonly SearchHit[]> {
  const request = { query, tag: null, cursor: null, limit: Number.POSITIVE_INFINITY }
  const page = await listPast(past, when, { ...request, ...option, trashed: 'too' })
  if (!page.ok) return page
  const { byId } = await past.timelines.at(when)
  const patterns = highlightPatterns(readQuery(query))
  const slice = past.timelines.slices()
  const hits: SearchHit[] = []
  for (const row of page.value.notes) {
    const hasExcerpt = patterns.length > 0 && hits.length < excerptsMax
    const note = hasExcerpt ? await loadSearchable(past, byId.get(row.id), row) : null
    hits.push({ id: row.id, excerpt: note === null ? '' : excerptOf(note, patterns) })
    await slice()
  }
  return ok(hits)
}

async function hasMatch(note: Searchable, regex: SearchRegex, slice: Slice): Promise<boolean> {
  if (regex.test(note.title)) return true
  for (const match of regex.scan(note.text)) {
    if (match !== null) return true
    await slice()
  }
  return false
}

async function loadSearchable(
  past: PastNotes,
  state: NoteState | undefined,
  row: PastRow,
): Promise<Searchable | null> {
  const text = state === undefined || isUnknown(row.history) ? null : await past.text(state)
  if (state === undefined || text === null) return null
  const fileName = noteFileName(state, row.title)
  return {
    ...row,
    text: withoutDrawingData(asMarkdown(dataKindOf(state.fields), text)),
    fileName,
    tags: tagsOf(row),
    memo: new TextMemo(),
  }
}
