import type { NoteId } from '../../src-shared/basics/ids.ts'
import type { Text } from '../../src-shared/i18n/fields.ts'
import { type SearchResult, searchLimitMax } from '../../src-shared/ipc/contract.ts'
import { highlightPatterns, readQuery } from '../../src-shared/notes/query.ts'
import type { Highlight } from '../../src-shared/notes/search-matches.ts'
import { unlessLost, type WindowBridge, whenConnected } from '../bridge/bridge.ts'
import { createService } from '../ui/service.ts'
import { createStore, type Readable } from '../ui/store.ts'
import { createStoredChoice, createStoredFlag } from '../ui/stored.ts'
import type { Filter } from './browse.ts'
import type { Sort } from './list-sort.ts'
import { isSearching, soughtIn } from './search-state.ts'

/** The window's "Relevance" is the device's `best`. */
const searchSorts = ['relevance', 'edited', 'created', 'title'] as const
type SearchSort = (typeof searchSorts)[number]

export interface BrowseState {
  readonly sort: Sort
  /** Oldest first, or from Z to A. */
  readonly isReversed: boolean
  /** Search results have an order of their own. */
  readonly searchSort: SearchSort
  readonly isSearchReversed: boolean
  readonly filter: Filter
  readonly query: string
  /** The query is one regular expression. */
  readonly isRegex: boolean
  /** Why the regular expression cannot be searched for. */
  readonly problem: Text | null
  /** What to mark in the list and in the open note. */
  readonly highlights: readonly Highlight[]
  /** The latest search result; kept until the next one arrives. */
  readonly found: SearchResult
  /** The result whose counts are shown. It lags while hits are being counted, so that the number does not jump twice. */
  readonly counted: SearchResult
  /** The query that produced `found` under the current filter. */
  readonly resultQuery: string
  /** The note in the active pane; null for a tentative note or if no note is open. */
  readonly current: NoteId | null
  /** Tells the active pane's tentative note from other ones; 0: it shows none. */
  readonly tentative: number
}

export interface BrowseStore extends Readable<BrowseState> {
  show(filter: Filter): void
  /** Both change the order of the search results while there is a search, and otherwise that of the list. */
  sortBy(sort: SearchSort): void
  reverse(): void
  /** Without `isRegex`, that switch stays as it is. */
  search(query: string, isRegex?: boolean): void
  /** Lets the device load its texts and build its index while the user is about to type. */
  prepare(): void
  /** Resolves when the current query has its result. */
  answer(): Promise<void>
  /** Loads the next page of hits. */
  more(): void
  /** Loads all hits, for bulk actions. False if the device is gone, or the user went on to another list meanwhile. */
  whole(): Promise<boolean>
  /** Called by the workspace. To open a note, use `Router.open`. */
  follow(open: Pick<BrowseState, 'current' | 'tentative'>): void
}

/** Page size of a search: more than one screen, but limited because the device builds an excerpt for each hit. */
export const searchHits = 50
/** The hits beyond the page are counted when typing pauses this long, in ms. */
const countDelayMs = 90
/** Delay before an active search is repeated after other notes changed. */
const renewMs = 1_000
/** Delay before a count that was cut short is made again, in ms. */
export const recountMs = 5_000
const nothing: SearchResult = { hits: [], total: 0, elsewhere: 0, isComplete: true }
const noResults = { found: nothing, counted: nothing, resultQuery: '' }

export function createBrowseStore(bridge: WindowBridge): BrowseStore {
  const storedSort = createStoredChoice<Sort>('quire.sort', ['edited', 'created', 'title'])
  const storedReversal = createStoredFlag('quire.sort-reversed')
  const storedSearchSort = createStoredChoice('quire.search-sort', searchSorts)
  const storedSearchReversal = createStoredFlag('quire.search-sort-reversed')
  const store = createStore<BrowseState>({
    sort: storedSort.get(),
    isReversed: storedReversal.get(),
    searchSort: storedSearchSort.get(),
    isSearchReversed: storedSearchReversal.get(),
    filter: { kind: 'all' },
    query: '',
    isRegex: false,
    problem: null,
    highlights: [],
    ...noResults,
    current: null,
    tentative: 0,
  })
  let timer: ReturnType<typeof setTimeout> | undefined
  let pending: Promise<void> | null = null
  let isDue = false
  /** Once all hits are asked for, no shorter result to the same query replaces them. */
  let limitMin = 0

  /** False if there is nothing to ask the device: the expression is faulty, or another search has begun. */
  const checkRegex = async (asked: BrowseState): Promise<boolean> => {
    const { compileRegex } = await import('../../src-shared/notes/search-regex.ts')
    if (!isSameSearch(asked, store.get())) return false
    const regex = compileRegex(asked.query)
    if (regex.ok) store.merge({ problem: null, highlights: [regex.value] })
    else
      store.merge({ ...noResults, resultQuery: asked.query, problem: regex.error, highlights: [] })
    return regex.ok
  }
  const search = async (limit: number, isCounted: boolean): Promise<void> => {
    const asked = store.get()
    const query = soughtIn(asked)
    if (asked.isRegex && query !== '' && !(await checkRegex(asked))) return
    const found = await bridge.call('notes/search', {
      query,
      dataNotes: true,
      regex: asked.isRegex,
      forms: true,
      partial: true,
      sort: asked.searchSort === 'relevance' ? 'best' : asked.searchSort,
      isReversed: asked.searchSort !== 'relevance' && asked.isSearchReversed,
      within: asked.filter,
      limit,
      isCounted,
      files: true,
      pictures: true,
    })
    const now = store.get()
    if (!isSameSearch(asked, now) || limit < limitMin) return
    const isCountDue = !isCounted && !found.isComplete
    const isLagging = isCountDue && found.total === limit && now.counted.total >= limit
    const highlights = withForms(now.highlights, found)
    store.merge({ found, counted: isLagging ? now.counted : found, resultQuery: query, highlights })
    if (isCountDue) countSoon(limit, countDelayMs)
    // It ran out of time, as it can while new notes are being indexed.
    else if (!found.isComplete) countSoon(limit, recountMs)
  }
  const stopTimer = (): void => {
    clearTimeout(timer)
    timer = undefined
  }
  const countSoon = (limit: number, delayMs: number): void => {
    stopTimer()
    timer = setTimeout(() => {
      timer = undefined
      void search(Math.max(limit, limitMin, store.get().found.hits.length), true).catch(
        (error: unknown) => {
          store.merge({ counted: store.get().found })
          unlessLost(error)
        },
      )
    }, delayMs)
  }
  // One request at a time: of the letters typed meanwhile, only the last is searched for.
  const searchWhileDue = async (): Promise<void> => {
    try {
      while (isDue) {
        isDue = false
        await search(searchHits, false).catch(unlessLost)
      }
    } finally {
      pending = null
    }
  }
  const restartSearch = (): void => {
    stopTimer()
    limitMin = 0
    isDue = isSearching(store.get())
    if (isDue) pending ??= searchWhileDue()
    else store.merge(noResults)
  }
  const answer = async (): Promise<void> => {
    if (pending === null && store.get().resultQuery !== soughtIn(store.get())) restartSearch()
    await pending
  }
  whenConnected(bridge, answer)
  let pause: ReturnType<typeof setTimeout> | undefined
  const isOpenNoteMissing = (): boolean => {
    const { current, found } = store.get()
    return isSearching(store.get()) && !found.hits.some(({ id }) => id === current)
  }
  // Edits of the open note count only while it is no hit, once typing pauses: its row would vanish while the user edits the matching words.
  bridge.subscribe('notes', ({ changed, gone }) => {
    const { current } = store.get()
    if (timer !== undefined || !isSearching(store.get())) return
    const isElsewhere = gone.length > 0 || changed.some(({ id }) => id !== current)
    clearTimeout(pause)
    if (isElsewhere) return countSoon(searchHits, renewMs)
    pause = setTimeout(() => {
      if (timer === undefined && isOpenNoteMissing()) countSoon(searchHits, 0)
    }, renewMs)
  })
  // A PDF may have been read, replaced or deleted.
  bridge.subscribe('files', () => {
    const { found } = store.get()
    if (timer === undefined && isSearching(store.get()) && found.unreadFiles !== undefined)
      countSoon(searchHits, renewMs)
  })
  return {
    get: store.get,
    subscribe: store.subscribe,
    show: (filter) => {
      store.merge({ filter, ...noResults })
      restartSearch()
    },
    sortBy: (sort) => {
      if (sort === 'relevance' || isSearching(store.get())) {
        storedSearchSort.set(sort)
        store.merge({ searchSort: sort })
        return restartSearch()
      }
      store.merge({ sort })
      storedSort.set(sort)
    },
    reverse: () => {
      if (isSearching(store.get())) {
        storedSearchReversal.set(!store.get().isSearchReversed)
        store.merge({ isSearchReversed: storedSearchReversal.get() })
        return restartSearch()
      }
      storedReversal.set(!store.get().isReversed)
      store.merge({ isReversed: storedReversal.get() })
    },
    search: (query, isRegex = store.get().isRegex) => {
      if (isRegex !== store.get().isRegex) store.merge({ ...noResults, highlights: [] })
      // A regular expression gets its highlights when it is compiled.
      const highlights =
        isRegex && query !== '' ? store.get().highlights : highlightPatterns(readQuery(query))
      store.merge({ query, isRegex, problem: null, highlights })
      restartSearch()
    },
    prepare: () => {
      if (!isSearching(store.get())) void search(1, false).catch(unlessLost)
    },
    answer,
    more: () => {
      const { hits, total } = store.get().found
      if (hits.length < total && hits.length % searchHits === 0)
        countSoon(hits.length + searchHits, 0)
    },
    whole: async () => {
      const asked = store.get()
      const isSame = () => isSameSearch(asked, store.get())
      await answer()
      if (isSame() && !isWhole(store.get())) {
        stopTimer()
        limitMin = searchLimitMax
        await search(searchLimitMax, true).catch(unlessLost)
      }
      return isSame() && isWhole(store.get())
    },
    follow: store.merge,
  }
}

/** The device knows the other forms of the words. Equal highlights keep their identity, so that nothing is marked again. */
function withForms(
  highlights: readonly Highlight[],
  { patterns }: SearchResult,
): readonly Highlight[] {
  const sources = highlights.map((each) => (each instanceof RegExp ? each.source : null))
  if (patterns === undefined || patterns.join('\n') === sources.join('\n')) return highlights
  return patterns.map((source) => new RegExp(source, 'iu'))
}

function isSameSearch(one: BrowseState, other: BrowseState): boolean {
  const parts = ['query', 'isRegex', 'filter', 'searchSort', 'isSearchReversed'] as const
  return parts.every((part) => one[part] === other[part])
}

function isWhole(state: BrowseState): boolean {
  const { resultQuery, found } = state
  if (!isSearching(state)) return true
  return resultQuery === soughtIn(state) && found.isComplete && found.hits.length === found.total
}

export const [useBrowse, provideBrowse] = createService<BrowseStore>()
