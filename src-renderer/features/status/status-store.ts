import { createContext } from 'react'
import type { Status } from '../../../src-shared/ipc/status.ts'
import {
  type Connection,
  unlessLost,
  type WindowBridge,
  whenConnected,
} from '../../bridge/bridge.ts'
import { createStore, type Readable, useProvided, useStore } from '../../ui/store.ts'

/** The group's status as this device knows it. `status` is null until first received. */
export interface StatusModel {
  readonly status: Readable<Status | null>
  readonly connection: Readable<Connection>
  /** Accepts a pasted address or token. Returns an error message, or null on success. */
  unlock(pasted: string): string | null
  retryNow(): void
  /** The notice was read, and is not shown again on this device. */
  dismiss(notice: 'caution' | 'loss' | 'upgrade' | 'keptNotes'): void
}

export function createStatus(bridge: WindowBridge): StatusModel {
  const status = createStore<Status | null>(null)
  bridge.subscribe('status', status.set)
  whenConnected(bridge, () => bridge.call('status/get', null).then(status.set))
  return {
    status,
    connection: bridge.connection,
    unlock: bridge.unlock,
    retryNow: bridge.retryNow,
    dismiss: (notice) => void bridge.call('status/dismiss', notice).catch(unlessLost),
  }
}

export const StatusContext = createContext<StatusModel | null>(null)

export function useStatusModel(): StatusModel {
  return useProvided(StatusContext)
}

export function useStatus(): Status | null {
  return useStore(useStatusModel().status)
}
