import { useLayoutEffect, useRef } from 'react'
import { keysWaitUntil, type WaitState } from './held-keys.ts'

/** Keys wait while a component is about to show something that takes the focus. */
export function useKeysWait(state: WaitState): void {
  const latest = useRef(state)
  const isWaiting = state === 'waiting'
  useLayoutEffect(() => {
    latest.current = state
  })
  useLayoutEffect(() => {
    if (!isWaiting) return
    let isActive = true
    keysWaitUntil(() => (isActive || latest.current === 'failed' ? latest.current : 'over'))
    return () => {
      isActive = false
    }
  }, [isWaiting])
}
