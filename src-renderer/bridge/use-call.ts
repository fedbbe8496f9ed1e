import { useQuery } from '@tanstack/react-query'
import { useRef } from 'react'
import type { CallName, Calls } from '../../src-shared/ipc/calls.ts'
import { errorMessage, useBridge } from './bridge.ts'
import { type CallOptions, type Queries, queriesOf } from './queries.ts'

export function useQueries(): Queries {
  return queriesOf(useBridge())
}

export interface Response<T> {
  /** Null until the first response. The previous one stays while a changed request is under way, unless it names another `id`. */
  readonly data: T | null
  /** Why the latest request got no response. */
  readonly error: string | null
  /** False until a request has ended since the component appeared. `data` may be an earlier reader's. */
  readonly isAnswered: boolean
}

interface UseCallOptions extends CallOptions {
  readonly enabled?: boolean
  /** How long the response is kept for the next reader, in ms. */
  readonly gcTime?: number
  readonly refetchInterval?: number
}

/** The device's response to a call, requested when the component appears and when the parameters change. */
export function useCall<N extends CallName>(
  name: N,
  params: Calls[N]['params'],
  { follows, version, ...rest }: UseCallOptions = {},
): Response<Calls[N]['result']> {
  const { client, options } = useQueries()
  const { data, error, isFetchedAfterMount } = useQuery(
    { ...options(name, params, { follows, version }), ...rest },
    client,
  )
  // TanStack's `placeholderData` would be dropped when the connection is lost.
  const id = (params as { readonly id?: unknown } | null)?.id
  const last = useRef({ id, data })
  if (data !== undefined || id !== last.current.id) last.current = { id, data }
  return {
    data: last.current.data ?? null,
    error: error && errorMessage(error),
    isAnswered: isFetchedAfterMount,
  }
}
