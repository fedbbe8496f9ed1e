import { useEffect, useRef, useState } from 'react'
import { fail } from '../../../../src-shared/basics/outcome.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { RestoreError } from '../../../../src-shared/ipc/backups.ts'
import type { RestoreRequest, RestoreResult } from '../../../../src-shared/ipc/restoring.ts'
import { errorMessage, unlessLost, useBridge } from '../../../bridge/bridge.ts'
import { useNotices } from '../../../ui/announce.ts'

export type Restored = Extract<RestoreResult, { kind: 'restored' }>

type RestoreState =
  | { readonly kind: 'idle' | 'canceled' }
  | { readonly kind: 'running'; readonly isCanceling: boolean }
  | { readonly kind: 'failed'; readonly error: RestoreError }
  | Restored

export interface Restore {
  readonly state: RestoreState
  start(request: RestoreRequest): Promise<void>
  cancel(): void
  reset(): void
}

/** A restore goes on if another dialog takes the place of its own. A notice then reports its end. */
export function useRestore(onFailed: () => Promise<unknown>): Restore {
  const bridge = useBridge()
  const notices = useNotices()
  const [state, setState] = useState<RestoreState>({ kind: 'idle' })
  const isShown = useRef(false)
  useEffect(() => {
    isShown.current = true
    return () => {
      isShown.current = false
    }
  }, [])

  const start = async (request: RestoreRequest): Promise<void> => {
    setState({ kind: 'running', isCanceling: false })
    const result = await bridge
      .call('restoring/start', request)
      .catch((error: unknown) => fail({ kind: 'unreachable', message: errorMessage(error) }))
    if (!result.ok) {
      await onFailed().catch(unlessLost)
      if (!isShown.current) notices.notify(errorMessage(result.error))
      return setState({ kind: 'failed', error: result.error })
    }
    setState(result.value)
    if (result.value.kind === 'canceled') return
    if (!isShown.current) notices.notify(t('The backup was restored.'))
    const { dataDir } = result.value
    const opened = dataDir === null ? null : await bridge.collections?.open(dataDir)
    if (opened?.ok === false) notices.notify(opened.error)
  }
  return {
    state,
    start,
    cancel: () => {
      setState({ kind: 'running', isCanceling: true })
      bridge.call('restoring/cancel', null).catch(unlessLost)
    },
    reset: () => setState({ kind: 'idle' }),
  }
}
