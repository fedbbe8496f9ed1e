/** Loads a note's versions and their texts, with those that are not safe yet. A merge renumbers these while the dialog is open. */

import { useInfiniteQuery } from '@tanstack/react-query'
import { useEffect, useMemo } from 'react'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { errorText, fieldText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type {
  ForgetPreview,
  NoteVersion,
  RestorePreview,
  VersionWithText,
} from '../../../src-shared/ipc/history.ts'
import { attempt, useBridge } from '../../bridge/bridge.ts'
import { useStatusStore } from '../../bridge/status.ts'
import { useCall, useQueries } from '../../bridge/use-call.ts'
import { useSelected } from '../../ui/store.ts'

/** How often the versions are asked for again while some are on a device that is offline. */
const incompleteRetryMs = 5_000

/**
 * Loads the versions page by page. While some are pending, it loads them again whenever the note changes. A phone always does, because
 * it may be catching up with its host.
 */
export function useVersions({ id, rev, pending, updatedAt }: NoteSummary) {
  const bridge = useBridge()
  const state = `${rev} ${pending} ${updatedAt}`
  const { data, error, isFetching, fetchNextPage, refetch } = useInfiniteQuery(
    {
      queryKey: ['notes/history', id],
      queryFn: async ({ pageParam: cursor }) => {
        const page = await attempt(bridge.call('notes/history', { id, cursor, pending: true }))
        if (!page.ok) throw new Error(page.error)
        return { ...page.value, state }
      },
      initialPageParam: null as string | null,
      getNextPageParam: ({ cursor }) => cursor,
      refetchInterval: (query) =>
        query.state.data?.pages.at(-1)?.isComplete === false && incompleteRetryMs,
    },
    useQueries().client,
  )
  const versions = useMemo(() => data?.pages.flatMap((page) => page.versions), [data])
  const hasPending = versions?.[0]?.pending === true
  const isWaiting = useSelected(useStatusStore(), (status) => status?.steady.isWaiting ?? false)
  const isFollowing = bridge.shell === 'phone' || hasPending || (isWaiting && pending > 0)
  const isOutdated = isFollowing && data?.pages[0]?.state !== state
  const isDue = isOutdated && !isFetching && error === null
  // biome-ignore lint/correctness/useExhaustiveDependencies: a response may be outdated when it arrives.
  useEffect(() => {
    if (isDue) void refetch()
  }, [isDue, data, refetch])
  const last = data?.pages.at(-1)
  const { cursor = null, isComplete = true, kept = null } = last ?? {}
  const loss = (last && fieldText(last, 'loss')) ?? null
  const loadMore = () => void fetchNextPage({ cancelRefetch: false })
  const problem = error?.message ?? null
  return { versions, hasPending, cursor, isComplete, loss, kept, problem, loadMore }
}

/** Undefined while it is loaded, and on a phone. Null: the device has no answer. */
export function useForgetPreview({
  id,
  rev,
  pending,
  title,
}: NoteSummary): ForgetPreview | null | undefined {
  const options = { enabled: useBridge().shell !== 'phone', version: [rev, pending, title] }
  const { data, error } = useCall('notes/forget-preview', { id }, options)
  if (data === null) return error === null ? undefined : null
  return data.ok ? data.value : null
}

/** `listed` is a version of the list, at or next to `rev`. Its time changes when the numbers shift. */
function useVersion(id: string, rev: number, listed: NoteVersion | undefined) {
  const version = [listed?.at, listed?.pending]
  return useCall('notes/version', { id, rev, pending: true }, { enabled: rev > 0, version })
}

/** The text at a revision, or an error message. Null before the first result. */
export function useText(
  id: string,
  listed: NoteVersion,
  rev = listed.rev,
): Outcome<string, string> | null {
  const { data, error } = useVersion(id, rev, listed)
  if (rev === 0) return ok('')
  if (error !== null) return fail(error)
  return data && (data.ok ? ok(data.value.text) : fail(errorText(data.error)))
}

/** What restoring the version would write, or an error message. Null before the first result. */
export function useRestorePreview(
  id: string,
  { rev, at, pending }: NoteVersion,
): Outcome<RestorePreview, string> | null {
  const options = { version: [at, pending] }
  const { data, error } = useCall('notes/restore-preview', { id, rev, pending: true }, options)
  if (error !== null) return fail(error)
  return data && (data.ok ? data : fail(errorText(data.error)))
}

/**
 * Returns a function that gives the listed version as the window has shown it. A request that passes its `hash` on is refused if the
 * version's number has come to mean another text.
 */
export function useSeenVersion(id: string, listed: NoteVersion | undefined) {
  const bridge = useBridge()
  const { data } = useVersion(id, listed?.rev ?? 0, listed)
  return async (): Promise<Outcome<VersionWithText, string>> => {
    if (listed === undefined) return fail(t('Select a version first.'))
    if (data?.ok && data.value.at === listed.at && data.value.rev === listed.rev) return data
    const found = await attempt(
      bridge.call('notes/version', { id, rev: listed.rev, pending: true }),
    )
    if (!found.ok || found.value.at === listed.at) return found
    return fail(
      t(
        'The versions of this note have just changed, so nothing was done. Choose the version again.',
      ),
    )
  }
}
