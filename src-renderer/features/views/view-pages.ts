/** The rows of a view, loaded a page at a time. What is shown stays until all that replaces it has arrived. */

import {
  rowsPerRequestMax,
  type ViewRequest,
  type ViewResult,
  type ViewRow,
} from '../../../src-shared/ipc/views.ts'
import { type InUse, isDisturbed, notInUse, withLatestValues } from '../../ui/held-entries.ts'
import { createStore, type Readable } from '../../ui/store.ts'
import { rowKey } from './cells/cell-text.ts'
import {
  type Arrangement,
  heldArrangement,
  isSameKind,
  missingNotes,
  positionsIn,
  underColumns,
} from './held-rows.ts'

export const pageRows = 100

type Pages = ReadonlyMap<number, readonly ViewRow[]>

interface Loaded {
  /** What `result` answers. */
  readonly request: ViewRequest | null
  /** Its `rows` are those of the first page. Null until the first response. */
  readonly result: ViewResult | null
  readonly pages: Pages
  /** Where `pages` stand while the user is at a row that `result` has elsewhere. Null: as `result` says. */
  readonly held: Arrangement | null
  /** Why the latest request got no response. */
  readonly error: unknown
}

export interface ViewPages extends Readable<Loaded> {
  show(request: ViewRequest): void
  /** Keeps the rows from `from` up to `to`, exclusive, loaded until the returned function is called. */
  need(from: number, to: number): () => void
  /** Resolves when rows that were requested afterwards are shown, or the request has failed. */
  refresh(): Promise<void>
  /** Puts off refreshes until the returned function is called, as while a card is dragged. */
  hold(): () => void
  /** Keeps this note's row loaded wherever a refresh moves it, so that a cursor can go with it. */
  follow(id: string | null): void
  /** Keeps the order while a refresh would disturb these rows. Values are refreshed all the same. */
  setInUse(use: InUse): void
  /** The user removes this row, so the refresh that drops it is not held back. */
  dismiss(key: string): void
}

type Query = (
  request: ViewRequest & { offset: number; limit: number; locate?: string },
) => Promise<ViewResult>

/** The rows of these notes, also if the view doesn't list them. */
type RowsQuery = (request: ViewRequest & { ids: string[] }) => Promise<readonly ViewRow[]>

const rowsIn = (pages: Pages): readonly ViewRow[] => [...pages.values()].flat()

/** The position of a loaded row; -1 if there is none. */
export function indexIn(pages: Pages, isWanted: (row: ViewRow) => boolean): number {
  for (const [page, rows] of pages) {
    const at = rows.findIndex(isWanted)
    if (at >= 0) return page * pageRows + at
  }
  return -1
}

function positionsOf({ result, held, pages }: Loaded) {
  const arrangement = held ?? result ?? { groups: [], total: 0 }
  return positionsIn(arrangement, (key) => indexIn(pages, (row) => rowKey(row) === key))
}

/** The old value if the new one equals it, so that React skips what has not changed. */
function unlessEqual<T>(old: T | undefined, next: T): T {
  return old !== undefined && JSON.stringify(old) === JSON.stringify(next) ? old : next
}

function withPages(old: Loaded, request: ViewRequest, answers: Map<number, ViewResult>): Loaded {
  const known = new Map(rowsIn(old.pages).map((row) => [rowKey(row), row]))
  const pages = new Map<number, readonly ViewRow[]>()
  let isSame = old.request === request && old.error === null && old.held === null
  for (const [page, answer] of answers) {
    const rows = answer.rows.map((row) => unlessEqual(known.get(rowKey(row)), row))
    const before = old.pages.get(page)
    isSame &&= before?.length === rows.length && rows.every((row, at) => row === before[at])
    pages.set(page, rows)
  }
  const { located, ...first } = answers.get(0) as ViewResult
  const columns = unlessEqual(old.result?.columns, first.columns)
  const result = unlessEqual(old.result ?? undefined, { ...first, columns })
  return isSame && result === old.result ? old : { request, result, pages, held: null, error: null }
}

/** The held pages come first, so that a row which has moved to another page is found in its former place. */
function withOthers(held: Pages, others: Pages): Pages {
  return new Map([...held, ...[...others].filter(([page]) => !held.has(page))])
}

/** The values of `latest` and of `others`, in the places that are shown. */
function inPositionsOf(shown: Loaded, latest: Loaded, others: readonly ViewRow[]): Loaded {
  const { result: before } = shown
  const { result } = latest
  if (before === null || result === null) return latest
  const values = [...others, ...rowsIn(latest.pages)]
  const pages = new Map<number, readonly ViewRow[]>()
  for (const [page, rows] of shown.pages) {
    const fitted = rows.map((row) => underColumns(row, before, result))
    pages.set(page, withLatestValues(fitted, values, rowKey))
  }
  return {
    ...latest,
    pages: withOthers(pages, latest.pages),
    held: heldArrangement(shown.held ?? before, result),
  }
}

export function createViewPages(query: Query, queryRows: RowsQuery): ViewPages {
  const store = createStore<Loaded>({
    request: null,
    result: null,
    pages: new Map(),
    held: null,
    error: null,
  })
  const needs = new Set<readonly [number, number]>()
  let request: ViewRequest | null = null
  let isOutdated = false
  let isLoading = false
  let holds = 0
  let followed: string | null = null
  let use = notInUse
  let dismissed: string | null = null
  /** What is shown once the user has left the row for which it is held back. */
  let withheld: Loaded | null = null
  let waiting: (() => void)[] = []
  /** The loaded pages that the latest refresh has confirmed. */
  let fresh = new Set<number>()

  const neededPages = (): number[] => {
    const pages = new Set([0])
    for (const [from, to] of needs) {
      for (let page = Math.floor(from / pageRows); page * pageRows < to; page++) pages.add(page)
    }
    return [...pages]
  }
  const fetchPages = async (asked: ViewRequest, pages: readonly number[]) => {
    const locate = followed === null ? {} : { locate: followed }
    const fetchPage = async (page: number) =>
      [
        page,
        await query({ ...asked, ...locate, offset: page * pageRows, limit: pageRows }),
      ] as const
    const answers = new Map(await Promise.all(pages.map(fetchPage)))
    const page = Math.floor((answers.get(0)?.located ?? -1) / pageRows)
    if (page >= 0 && !answers.has(page)) answers.set(...(await fetchPage(page)))
    return answers
  }
  const mustHold = (latest: Loaded): boolean => {
    const shown = store.get()
    if (shown.result === null || latest.result === null) return false
    if (!isSameKind(shown.result, latest.result)) return false
    const before = positionsOf(shown)
    const after = positionsOf(latest)
    if (dismissed !== null && before(dismissed) !== null && after(dismissed) === null) return false
    // The pointer may come here after a search or a filter was changed, and must not hold back the answer.
    const isAsked = latest.request !== shown.request
    return isDisturbed(isAsked ? { ...use, pointed: null } : use, before, after)
  }
  const present = (latest: Loaded, others: readonly ViewRow[]): void => {
    withheld = mustHold(latest) ? latest : null
    if (dismissed !== null && positionsOf(latest)(dismissed) === null) dismissed = null
    store.set(withheld === null ? latest : inPositionsOf(store.get(), latest, others))
  }
  const catchUp = (): void => {
    if (withheld !== null && holds === 0 && !mustHold(withheld)) present(withheld, [])
  }
  /** The values of the rows that stay only because they are held. */
  const fetchHeld = async (asked: ViewRequest, latest: Loaded): Promise<readonly ViewRow[]> => {
    const missing = missingNotes(rowsIn(store.get().pages), rowsIn(latest.pages))
    // The cursor's row may have been edited, so it is never beyond the limit.
    const ids = missing
      .toSorted((a, b) => Number(b === use.cursor) - Number(a === use.cursor))
      .slice(0, rowsPerRequestMax)
    return ids.length === 0 ? [] : queryRows({ ...asked, ids })
  }
  const reload = async (asked: ViewRequest): Promise<void> => {
    const answered = waiting
    waiting = []
    isOutdated = false
    try {
      const answers = await fetchPages(asked, neededPages())
      const latest = withPages(store.get(), asked, answers)
      const others = mustHold(latest) ? await fetchHeld(asked, latest) : []
      if (holds > 0 && asked === store.get().request) {
        isOutdated = true
        waiting.push(...answered.splice(0))
        return
      }
      fresh = new Set(answers.keys())
      present(latest, others)
    } finally {
      for (const resolve of answered) resolve()
    }
  }
  /** Returns whether there was something to load. */
  const step = async (): Promise<boolean> => {
    const shown = store.get().request
    if (request !== null && isOutdated && (holds === 0 || request !== shown)) {
      await reload(request)
      return true
    }
    const missing = neededPages().filter((page) => !fresh.has(page))
    if (shown === null || missing.length === 0) return false
    const answers = await fetchPages(shown, missing)
    const added = new Map([...answers].map(([page, { rows }]) => [page, rows]))
    for (const page of answers.keys()) fresh.add(page)
    if (withheld === null) {
      const confirmed = [...store.get().pages].filter(([page]) => fresh.has(page))
      store.merge({ pages: new Map([...confirmed, ...added]) })
    } else {
      withheld = { ...withheld, pages: new Map([...withheld.pages, ...added]) }
      store.merge({ pages: withOthers(store.get().pages, added) })
    }
    return true
  }
  const load = async (): Promise<void> => {
    if (isLoading) return
    isLoading = true
    try {
      while (await step());
    } catch (error) {
      store.merge({ error })
      for (const resolve of waiting.splice(0)) resolve()
    } finally {
      isLoading = false
    }
  }
  const refresh = (): Promise<void> =>
    new Promise((resolve) => {
      isOutdated = true
      waiting.push(resolve)
      void load()
    })
  return {
    get: store.get,
    subscribe: store.subscribe,
    refresh,
    show: (next) => {
      request = unlessEqual(request ?? undefined, next)
      void refresh()
    },
    need: (from, to) => {
      const range = [from, to] as const
      needs.add(range)
      void load()
      return () => void needs.delete(range)
    },
    follow: (id) => {
      followed = id
    },
    setInUse: (next) => {
      use = next
      catchUp()
    },
    dismiss: (key) => {
      dismissed = key
      catchUp()
    },
    hold: () => {
      holds += 1
      return () => {
        holds -= 1
        catchUp()
        void load()
      }
    },
  }
}
