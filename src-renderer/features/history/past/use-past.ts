/**
 * Hooks that request the notes of a past moment, which is named by its log `index`. They request again when notes change, because a
 * permanent deletion removes notes and versions from the past too.
 */

import { useQuery } from '@tanstack/react-query'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import type { CallError } from '../../../../src-shared/i18n/fields.ts'
import type { PastSummary, RestoreScope } from '../../../../src-shared/ipc/past.ts'
import { hasQuery } from '../../../../src-shared/notes/query.ts'
import { attempt, errorMessage, useBridge } from '../../../bridge/bridge.ts'
import type { Following } from '../../../bridge/queries.ts'
import { type Response, useCall, useQueries } from '../../../bridge/use-call.ts'

const follows: Following = { event: 'links', gapMs: 3_000 }
/** How often the list is requested again while history is on its way from other devices, in ms. */
const missingPollMs = 10_000

/** Both are null until the first response. */
export interface PastResponse<T> {
  readonly value: T | null
  readonly problem: string | null
}

function toPastResponse<T>({ data, error }: Response<Outcome<T, CallError>>): PastResponse<T> {
  if (data === null) return { value: null, problem: error }
  return data.ok
    ? { value: data.value, problem: null }
    : { value: null, problem: errorMessage(data.error) }
}

/** The first rows of All notes, which come much sooner than the others. */
export function useFirstPastNotes(index: number): PastResponse<readonly PastSummary[]> {
  return toPastResponse(useCall('past/first', { index, dataNotes: true }, { follows }))
}

/** Loads all pages of the list, newest first, including the notes in Trash. */
export function usePastNotes(
  index: number,
  enabled: boolean,
): PastResponse<readonly PastSummary[]> {
  const bridge = useBridge()
  const { data = null, error } = useQuery(
    {
      queryKey: ['past/list', index],
      queryFn: async ({ signal }) => {
        const notes: PastSummary[] = []
        for (let cursor: string | null = null; ;) {
          signal.throwIfAborted()
          const request: { index: number; cursor: string | null; dataNotes: true } = {
            index,
            cursor,
            dataNotes: true,
          }
          const page = await attempt(bridge.call('past/list', request))
          if (!page.ok) return { value: null, problem: page.error }
          notes.push(...page.value.notes)
          cursor = page.value.cursor
          if (cursor === null) return { value: notes, problem: null }
        }
      },
      enabled,
      meta: { follows },
      refetchInterval: ({ state }) =>
        state.data?.value?.some(({ history }) => history === 'missing') ? missingPollMs : false,
    },
    useQueries().client,
  )
  return data ?? { value: null, problem: error && errorMessage(error) }
}

/** What differs today from the moment. It is requested again when `version` changes. */
export function useChanges(index: number, scope: RestoreScope, version?: unknown, enabled = true) {
  return toPastResponse(useCall('past/changes', { index, scope }, { follows, version, enabled }))
}

export function useFileChanges(index: number, scope: RestoreScope, enabled = true) {
  return toPastResponse(useCall('past/file-changes', { index, scope }, { follows, enabled }))
}

export function usePastSearch(index: number, query: string) {
  return toPastResponse(
    useCall(
      'past/search',
      { index, query, dataNotes: true },
      { follows, enabled: hasQuery(query) },
    ),
  )
}

/** A restoration that is previewed, with the notes that it sets back. */
export interface Restoring {
  readonly scope: RestoreScope
  readonly ids: NoteId[]
}

/** With `restoring`, the text is the one that would be written. */
export function usePastNote(index: number, id: NoteId, isEnabled = true, restoring?: Restoring) {
  const request = { index, id, ...(restoring && { restoring }) }
  return toPastResponse(useCall('past/note', request, { follows, enabled: isEnabled }))
}

/** Returns null while the text is loading, and if the note was purged. */
export function useTodaysText(id: NoteId): string | null {
  return useCall('links/text', { id }, { follows }).data
}
