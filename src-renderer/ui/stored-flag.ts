import { tryToStore } from './storage.ts'
import { createStore, type Store } from './store.ts'

/** A setting of this device that is off at first. */
export function createStoredFlag(key: string): Store<boolean> {
  const flag = createStore(globalThis.localStorage?.getItem(key) === 'true')
  flag.subscribe(() => tryToStore(localStorage, key, String(flag.get())))
  return flag
}
