import { t } from '../../src-shared/i18n/translate.ts'
import type { Status } from '../../src-shared/ipc/status.ts'
import { createService } from '../ui/service.ts'
import { createMapOf, createStore, type Readable, useSelected, useStore } from '../ui/store.ts'
import { type WindowBridge, whenConnected } from './bridge.ts'

/** The group's status as this device knows it; null until first received. */
export interface StatusStore extends Readable<Status | null> {
  /** By device id. */
  readonly deviceNames: Readable<ReadonlyMap<string, string>>
}

export function createStatus(bridge: WindowBridge): StatusStore {
  const status = createStore<Status | null>(null)
  bridge.subscribe('status', status.set)
  whenConnected(bridge, () => bridge.call('status/get', null).then(status.set))
  const deviceNames = createMapOf(
    status,
    (now) => new Map(now?.members.map(({ id, name }) => [id, name])),
  )
  return { get: status.get, subscribe: status.subscribe, deviceNames }
}

export const [useStatusStore, provideStatus] = createService<StatusStore>()

export function useStatus(): Status | null {
  return useStore(useStatusStore())
}

/** Why no note can be edited; null if they can. */
export function useReadOnlyReason(): string | null {
  const isRemoved = useSelected(useStatusStore(), (status) => status?.device.role === 'removed')
  return isRemoved ? t('This device was removed from the group.') : null
}

/** The name of a device, or of the author of a step; null if it is not a member. */
export type NameOf = (device: string) => string | null

export function useNameOf(): NameOf {
  const names = useStore(useStatusStore().deviceNames)
  return (device) => names.get(device) ?? null
}
