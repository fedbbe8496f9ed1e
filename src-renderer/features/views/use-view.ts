import { useEffect, useMemo } from 'react'
import type { ViewRequest, ViewResult, ViewRow } from '../../../src-shared/ipc/views.ts'
import { errorMessage, useBridge, whenConnected } from '../../bridge/bridge.ts'
import { linksGapMs } from '../../bridge/queries.ts'
import { useStore } from '../../ui/store.ts'
import { withUsualTitles } from './column-titles.ts'
import { createViewPages, indexIn, pageRows, type ViewPages } from './view-pages.ts'

export interface View
  extends Pick<ViewPages, 'need' | 'refresh' | 'hold' | 'follow' | 'setInUse' | 'dismiss'> {
  /** What `result` answers. */
  readonly request: ViewRequest | null
  /** Null until the first response. The previous one stays while a changed request is under way. */
  readonly result: ViewResult | null
  /** `result` with the groups and the number of the rows that are drawn. It differs while `isHeld`. */
  readonly drawn: ViewResult | null
  /** The rows keep an earlier order, because the user is at one of them. */
  readonly isHeld: boolean
  /** Why the latest request got no response. */
  readonly error: string | null
  /** Undefined until the row has been needed and has arrived. */
  rowAt(index: number): ViewRow | undefined
  /** The position of a loaded row; -1 if there is none. */
  indexOf(isWanted: (row: ViewRow) => boolean): number
}

/** A view that uses the time is refreshed this often, in ms. The device keeps its rows for a minute. */
const timedGapMs = 61_000

function usesTime({ source, language = 'base' }: ViewRequest): boolean {
  if (language === 'base') return /\b(?:now|today|relative|random) *\(/.test(source)
  // The default order of tasks depends on the day.
  return language === 'tasks' || /\bdate\(/.test(source)
}

/** A view as the device evaluates it, kept up to date. The object changes only if what it shows does. */
export function useView(request: ViewRequest): View {
  const bridge = useBridge()
  const pages = useMemo(
    () =>
      createViewPages(
        (page) => bridge.call('views/query', page),
        (rows) => bridge.call('views/rows', rows),
      ),
    [bridge],
  )
  const asked = JSON.stringify(request)
  useEffect(
    () => whenConnected(bridge, () => pages.show(JSON.parse(asked))),
    [bridge, pages, asked],
  )
  const own = request.this !== undefined && 'note' in request.this ? request.this.note : null
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    let typing: ReturnType<typeof setTimeout> | undefined
    const outdate = (): void => {
      timer ??= setTimeout(() => {
        timer = undefined
        void pages.refresh()
      }, linksGapMs)
    }
    const subscriptions = [
      bridge.subscribe('links', ({ names, notes }) => {
        if (names || notes.length !== 1 || notes[0] !== own) return outdate()
        // Typing beside a view seldom changes it, so the view waits for a pause.
        clearTimeout(typing)
        typing = setTimeout(outdate, linksGapMs)
      }),
      bridge.subscribe('files', outdate),
    ]
    return () => {
      clearTimeout(timer)
      clearTimeout(typing)
      for (const unsubscribe of subscriptions) unsubscribe()
    }
  }, [bridge, pages, own])
  const isTimed = usesTime(request)
  useEffect(() => {
    const timer = isTimed ? setInterval(pages.refresh, timedGapMs) : undefined
    return () => clearInterval(timer)
  }, [pages, isTimed])
  const loaded = useStore(pages)
  const result = useMemo(() => loaded.result && withUsualTitles(loaded.result), [loaded.result])
  const { held } = loaded
  const drawn = useMemo(() => (result && held ? { ...result, ...held } : result), [result, held])
  return useMemo(
    () => ({
      request: loaded.request,
      result,
      drawn,
      isHeld: loaded.held !== null,
      error: loaded.error === null ? null : errorMessage(loaded.error),
      rowAt: (index) => loaded.pages.get(Math.floor(index / pageRows))?.[index % pageRows],
      indexOf: (isWanted) => indexIn(loaded.pages, isWanted),
      need: pages.need,
      refresh: pages.refresh,
      hold: pages.hold,
      follow: pages.follow,
      setInUse: pages.setInUse,
      dismiss: pages.dismiss,
    }),
    [loaded, result, drawn, pages],
  )
}
