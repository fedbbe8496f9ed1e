import { t } from '../../../src-shared/i18n/translate.ts'
import { type Filter, sameFilter } from '../../notes/browse.ts'
import type { BrowseStore } from '../../notes/browse-store.ts'
import type { NameFollower } from '../../notes/name-changes.ts'
import { soughtIn } from '../../notes/search-state.ts'
import { type Notices, undoAction } from '../../ui/announce.ts'
import { createService } from '../../ui/service.ts'
import type { Readable } from '../../ui/store.ts'
import { createStoredList } from '../../ui/stored.ts'
import { renameInSearch } from './renamed-search.ts'

interface SavedSearch {
  readonly name: string
  readonly query: string
  /** Absent for a query in the usual syntax. */
  readonly isRegex?: true
  readonly filter: Filter
}

/** Searches in the sidebar. They are kept on this device. */
export interface SavedSearches extends Readable<readonly SavedSearch[]> {
  /** The saved search that the list shows now. */
  active(): SavedSearch | undefined
  show(search: SavedSearch): void
  /** Saves the list's search, or renames it if it is saved already. */
  save(name: string): void
  /** Removes the one that the list shows. */
  remove(): void
  readonly follow: NameFollower
  /** Changes the queries that are in the usual syntax. */
  rewrite(change: (query: string) => string): void
}

export const searchNameLengthMax = 100

export function createSavedSearches(browse: BrowseStore, notices: Notices): SavedSearches {
  const list = createStoredList('quire.searches', isSavedSearch)
  const toSavedSearch = (name: string): SavedSearch => {
    const { isRegex, filter } = browse.get()
    return { name, query: soughtIn(browse.get()), filter, ...(isRegex && { isRegex }) }
  }
  const active = (): SavedSearch | undefined =>
    list.get().find((each) => isSameSearch(each, toSavedSearch('')))
  return {
    get: list.get,
    subscribe: list.subscribe,
    active,
    show: ({ query, isRegex = false, filter }) => {
      browse.show(filter)
      browse.search(query, isRegex)
    },
    save: (name) => {
      const search = toSavedSearch(name)
      const old = active()
      const all = list.get()
      list.set(old === undefined ? [...all, search] : all.with(all.indexOf(old), search))
    },
    remove: () => {
      const search = active()
      if (search === undefined) return
      list.set(list.get().filter((each) => each !== search))
      const undo = undoAction(() => list.set([...list.get(), search]))
      notices.notify(t('Removed the saved search “{name}”.', { name: search.name }), undo)
    },
    rewrite: (change) => {
      const before = list.get()
      const shown = active()
      const after = before.map((search) => {
        const query = search.isRegex ? search.query : change(search.query)
        if (query === search.query) return search
        if (search === shown) browse.search(query)
        const name =
          search.name === search.query ? query.slice(0, searchNameLengthMax) : search.name
        return { ...search, name, query }
      })
      if (after.some((search, at) => search !== before[at])) list.set(after)
    },
    follow: (what, renamed) => {
      const before = list.get()
      const moved = before.map((search) => ({
        ...search,
        ...renameInSearch(search, what, renamed),
      }))
      // A search that is named after its query follows it, unless only its name tells it from another.
      const after = moved.map((search, at) =>
        search.name === before[at]?.query &&
        !moved.some((other) => other !== search && isSameSearch(other, search))
          ? { ...search, name: search.query.slice(0, searchNameLengthMax) }
          : search,
      )
      list.set(after)
      const typed = browse.get().query
      const { query } = renameInSearch(browse.get(), what, renamed)
      if (query !== typed) browse.search(query)
      const restoreSearch = (search: SavedSearch): SavedSearch => {
        // By name first, because a merge can make two searches alike.
        const alike = after.filter((each) => isSameSearch(each, search))
        const named = alike.find(({ name }) => name === search.name)
        const old = before[after.indexOf(named ?? alike[0] ?? search)] ?? search
        return named === undefined ? { ...old, name: search.name } : old
      }
      return () => {
        const shown = active()
        const now = browse.get().query
        const old = now === query ? typed : shown && restoreSearch(shown).query
        list.set(list.get().map(restoreSearch))
        if (old !== undefined && old !== now) browse.search(old)
      }
    },
  }
}

function isSameSearch(one: SavedSearch, other: SavedSearch): boolean {
  return (
    one.query === other.query &&
    one.isRegex === other.isRegex &&
    sameFilter(one.filter, other.filter)
  )
}

function isSavedSearch(value: unknown): value is SavedSearch {
  const { name, query, isRegex = true, filter } = (value ?? {}) as Partial<SavedSearch>
  if (typeof name !== 'string' || typeof query !== 'string' || isRegex !== true || !filter)
    return false
  if (filter.kind === 'notebook') return typeof filter.notebook === 'string'
  if (filter.kind === 'tag') return typeof filter.tag === 'string'
  return ['all', 'pinned', 'archive', 'trash', 'review'].includes(filter.kind)
}

export const [useSearches, provideSearches] = createService<SavedSearches>()
