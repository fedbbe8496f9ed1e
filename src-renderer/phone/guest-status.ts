import { replaceEqualDeep } from '@tanstack/react-query'
import type { GuestStatus } from '../../src-shared/ipc/guest.ts'
import { unlessLost, type WindowBridge, whenConnected } from '../bridge/bridge.ts'
import { createStore, type Readable } from '../ui/store.ts'

/** Null until the worker has answered. */
export type GuestStore = Readable<GuestStatus | null>

/** Also has the worker dial its host as soon as that may succeed. */
export function followGuest(bridge: WindowBridge): GuestStore {
  const store = createStore<GuestStatus | null>(null)
  const set = (next: GuestStatus): void => store.set(replaceEqualDeep(store.get(), next))
  bridge.subscribe('guest', set)
  whenConnected(bridge, () => bridge.call('guest/status', null).then(set))
  const reconnect = (): void => {
    if (document.visibilityState === 'visible' && store.get()?.kind === 'paired')
      bridge.call('guest/reconnect', {}).catch(unlessLost)
  }
  addEventListener('online', reconnect)
  document.addEventListener('visibilitychange', reconnect)
  return store
}
