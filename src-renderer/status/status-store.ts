import { createContext, useContext } from 'react'
import type { Status } from '../../src-shared/ipc/contract.ts'
import { type Connection, unlessLost, type WindowBridge } from '../bridge.ts'
import { createMapOf, createStore, type Readable, useStore } from '../ui/store.ts'

/** The group's status as this device knows it. `status` is null until first received. */
export interface StatusModel {
  readonly status: Readable<Status | null>
  /** Member names by id. */
  readonly names: Readable<ReadonlyMap<string, string>>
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
  const follow = (): void => {
    if (bridge.connection.get().kind !== 'open') return
    bridge.call('status/get', null).then(status.set, unlessLost)
  }
  bridge.connection.subscribe(follow)
  follow()
  return {
    status,
    names: createMapOf(status, (now) => new Map(now?.members.map(({ id, name }) => [id, name]))),
    connection: bridge.connection,
    unlock: bridge.unlock,
    retryNow: bridge.retryNow,
    dismiss: (notice) => void bridge.call('status/dismiss', notice).catch(unlessLost),
  }
}

export const StatusContext = createContext<StatusModel | null>(null)

export function useStatusModel(): StatusModel {
  const model = useContext(StatusContext)
  if (model === null) throw new Error('there is no status above this component')
  return model
}

export function useStatus(): Status | null {
  return useStore(useStatusModel().status)
}
