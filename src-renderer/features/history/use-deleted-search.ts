import { useEffect, useState } from 'react'
import type { DeletedSearchProgress } from '../../../src-shared/ipc/history.ts'
import { errorMessage, unlessLost, useBridge } from '../../bridge/bridge.ts'

/** A search that has ended is still polled, so that what is deleted permanently leaves its results. In ms. */
const pollMs = { running: 100, done: 1_000, canceled: 1_000 }

interface Search {
  readonly progress: DeletedSearchProgress | null
  readonly problem: string | null
}

/** Searches on the device until the component goes. Each new `request` starts again. */
export function useDeletedSearch(request: { readonly query: string }): Search & { cancel(): void } {
  const bridge = useBridge()
  const [search, setSearch] = useState<Search>({ progress: null, problem: null })
  useEffect(() => {
    const { query } = request
    setSearch({ progress: null, problem: null })
    if (query === '') return
    let isLeft = false
    const follow = async (): Promise<void> => {
      await bridge.call('history/search', { query, dataNotes: true })
      while (!isLeft) {
        const progress = await bridge.call('history/search-progress', null)
        if (isLeft) return
        // A device that was restarted knows nothing of the search.
        if (progress === null) await bridge.call('history/search', { query, dataNotes: true })
        else setSearch({ progress, problem: null })
        await new Promise((resume) => setTimeout(resume, pollMs[progress?.state ?? 'running']))
      }
    }
    follow().catch((error) => isLeft || setSearch({ progress: null, problem: errorMessage(error) }))
    return () => {
      isLeft = true
      bridge.call('history/search-end', null).catch(unlessLost)
    }
  }, [bridge, request])
  return {
    ...search,
    cancel: () => void bridge.call('history/search-cancel', null).catch(unlessLost),
  }
}
