import { useEffect, useState } from 'react'
import { Lock } from '../../../src-shared/basics/lock.ts'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type { ReplacePreview, ReplaceQuery } from '../../../src-shared/ipc/replace.ts'
import type { Scope } from '../../../src-shared/notes/scope.ts'
import { attempt, useBridge } from '../../bridge/bridge.ts'

/** A preview reads every note, so it waits for a pause in the typing, and for the one before. */
const pauseMs = 250
const lock = new Lock()

interface Answer {
  readonly query: ReplaceQuery
  readonly result: Outcome<ReplacePreview, string>
}

/** The latest preview, which may be that of an earlier query. A new query object asks again. */
export function usePreview(query: ReplaceQuery, scope: Scope): Answer | null {
  const bridge = useBridge()
  const [answer, setAnswer] = useState<Answer | null>(null)
  useEffect(() => {
    if (query.find === '') return setAnswer(null)
    let isWanted = true
    const request = async (): Promise<void> => {
      if (!isWanted) return
      const result = await attempt(bridge.call('replace/preview', { ...query, scope }))
      if (isWanted) setAnswer({ query, result })
    }
    const timer = setTimeout(() => void lock.run(request), pauseMs)
    return () => {
      isWanted = false
      clearTimeout(timer)
    }
  }, [bridge, query, scope])
  return answer
}
