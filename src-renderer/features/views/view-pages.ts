/** The rows of a view, loaded a page at a time. What is shown stays until all that replaces it has arrived. */

import type { ViewRequest, ViewResult, ViewRow } from '../../../src-shared/ipc/views.ts'
import { createStore, type Readable } from '../../ui/store.ts'

export const pageRows = 100

export interface Loaded {
  /** What `result` answers. */
  readonly request: ViewRequest | null
  /** Its `rows` are those of the first page. Null until the first response. */
  readonly result: ViewResult | null
  readonly pages: ReadonlyMap<number, readonly ViewRow[]>
  /** Why the latest request got no response. */
  readonly error: unknown
}

export interface ViewPages extends Readable<Loaded> {
  show(request: ViewRequest): void
  /** Keeps the rows from `from` up to `to`, exclusive, loaded until the returned function is called. */
  need(from: number, to: number): () => void
  /** Resolves when rows that were requested afterwards are shown, or the request has failed. */
  refresh(): Promise<void>
  /** Keeps the rows where they are until the returned function is called, as while a cell is edited. */
  hold(): () => void
  /** Keeps this note's row loaded wherever a refresh moves it, so that a cursor can go with it. */
  follow(id: string | null): void
}

type Query = (
  request: ViewRequest & { offset: number; limit: number; locate?: string },
) => Promise<ViewResult>

/** The old value if the new one equals it, so that React skips what has not changed. */
function unlessEqual<T>(old: T | undefined, next: T): T {
  return old !== undefined && JSON.stringify(old) === JSON.stringify(next) ? old : next
}

function withPages(old: Loaded, request: ViewRequest, answers: Map<number, ViewResult>): Loaded {
  const known = new Map([...old.pages.values()].flat().map((row) => [row.path, row]))
  const pages = new Map<number, readonly ViewRow[]>()
  let isSame = old.request === request && old.error === null
  for (const [page, answer] of answers) {
    const rows = answer.rows.map((row) => unlessEqual(known.get(row.path), row))
    const before = old.pages.get(page)
    isSame &&= before?.length === rows.length && rows.every((row, at) => row === before[at])
    pages.set(page, rows)
  }
  const { located, ...first } = answers.get(0) as ViewResult
  const columns = unlessEqual(old.result?.columns, first.columns)
  const result = unlessEqual(old.result ?? undefined, { ...first, columns })
  return isSame && result === old.result ? old : { request, result, pages, error: null }
}

export function createViewPages(query: Query): ViewPages {
  const store = createStore<Loaded>({ request: null, result: null, pages: new Map(), error: null })
  const needs = new Set<readonly [number, number]>()
  let request: ViewRequest | null = null
  let isOutdated = false
  let isLoading = false
  let holds = 0
  let followed: string | null = null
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
  const reload = async (asked: ViewRequest): Promise<void> => {
    const answered = waiting
    waiting = []
    isOutdated = false
    try {
      const answers = await fetchPages(asked, neededPages())
      if (holds > 0 && asked === store.get().request) {
        isOutdated = true
        waiting.push(...answered.splice(0))
        return
      }
      fresh = new Set(answers.keys())
      store.set(withPages(store.get(), asked, answers))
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
    const pages = new Map([...store.get().pages].filter(([page]) => fresh.has(page)))
    for (const [page, { rows }] of await fetchPages(shown, missing)) {
      pages.set(page, rows)
      fresh.add(page)
    }
    store.merge({ pages })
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
    hold: () => {
      holds += 1
      return () => {
        holds -= 1
        void load()
      }
    },
  }
}
