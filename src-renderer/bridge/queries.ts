/** The window's cache of responses. A query is one call with its parameters; the device's events say when it is outdated. */

import {
  type Query,
  QueryCache,
  QueryClient,
  type QueryFilters,
  queryOptions,
} from '@tanstack/react-query'
import { memoizeWeakly } from '../../src-shared/basics/collections.ts'
import type { NoteId } from '../../src-shared/basics/ids.ts'
import type { CallName, Calls } from '../../src-shared/ipc/calls.ts'
import { LostConnection, type WindowBridge, whenConnected } from './bridge.ts'

/** The event that invalidates a response. The response is also requested again after each reconnect. */
export interface Following {
  readonly event: 'links' | 'files' | 'activity' | 'phones'
  /** Edits of this note cannot change the response. */
  readonly ignoring?: NoteId
  /** Only edits of this note can. */
  readonly only?: NoteId
  /** Of all edits, only those can that change the day of an open task. */
  readonly onlyDays?: boolean
  /** The least time between two refreshes, in ms. */
  readonly gapMs?: number
}

/** The usual `gapMs` for `links` events, which come with every edit. */
export const linksGapMs = 300

export interface CallOptions {
  readonly follows?: Following | undefined
  /** What the response depends on besides the parameters. It is requested again when this changes. */
  readonly version?: unknown
}

export type Queries = ReturnType<typeof createQueries>

type Device = Pick<WindowBridge, 'call' | 'subscribe' | 'connection'>

/** The one cache of this bridge. */
export const queriesOf: (bridge: Device) => Queries = memoizeWeakly(createQueries)

function createQueries(bridge: Device) {
  const client = new QueryClient({
    queryCache: new QueryCache({
      // The window shows a lost connection by itself. Any other rejected call is a bug.
      onError: (error, { meta }) =>
        meta && !(error instanceof LostConnection) && reportError(error),
    }),
    defaultOptions: {
      queries: {
        // The device is local, so the browser's idea of being online means nothing.
        networkMode: 'always',
        retry: false,
        refetchOnWindowFocus: false,
        refetchIntervalInBackground: true,
        // What nobody shows is dropped: it may be outdated, or deleted, when it is needed again.
        gcTime: 0,
        // Comparing a large graph with the previous one would hold up typing.
        structuralSharing: false,
      },
    },
  })
  const findAll = (filters?: QueryFilters) => client.getQueryCache().findAll(filters)
  /** One call at a time, and at most one behind it: the one under way may have been answered before the change. */
  const refetch = async ({ queryKey, state }: Query): Promise<void> => {
    const again = () => client.refetchQueries({ queryKey, exact: true }, { cancelRefetch: false })
    if (state.fetchStatus === 'fetching') await again()
    await again()
  }
  const due = new Set<Query>()
  const outdate = (isOutdated: (follows: Following) => boolean, isUrgent = false): void => {
    for (const query of findAll()) {
      const follows = query.meta?.follows as Following | undefined
      if (follows === undefined || !isOutdated(follows)) continue
      if (isUrgent || follows.gapMs === undefined) void refetch(query)
      else if (!due.has(query)) {
        due.add(query)
        setTimeout(() => due.delete(query) && refetch(query), follows.gapMs)
      }
    }
  }
  bridge.subscribe('files', () => outdate(({ event }) => event === 'files'))
  bridge.subscribe('activity', () => outdate(({ event }) => event === 'activity'))
  bridge.subscribe('phones', () => outdate(({ event }) => event === 'phones'))
  bridge.subscribe('links', ({ names, days, notes }) =>
    outdate(({ event, only, onlyDays, ignoring }) => {
      if (event !== 'links') return false
      if (onlyDays) return names || days
      return only === undefined
        ? names || notes.some((id) => id !== ignoring)
        : notes.includes(only)
    }),
  )
  whenConnected(bridge, () => outdate(() => true, true))
  return {
    client,
    /** TanStack's options for a call. */
    options: <N extends CallName>(
      name: N,
      params: Calls[N]['params'],
      { follows, version }: CallOptions = {},
    ) =>
      queryOptions({
        queryKey: [name, params, version] as readonly unknown[],
        queryFn: ({ signal }): Promise<Calls[N]['result']> => {
          // Reading the signal makes TanStack drop the call when its last reader goes, so that no later one gets its response.
          signal.throwIfAborted()
          return bridge.call(name, params)
        },
        meta: { follows },
      }),
    /** Resolves when the queries of this call have responses that were requested afterwards. */
    refresh: (name: CallName) => Promise.all(findAll({ queryKey: [name] }).map(refetch)),
  }
}
