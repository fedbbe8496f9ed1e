import { storedArray, tryToStore } from './storage.ts'
import { createStore, type Readable } from './store.ts'

export interface StoredList<T> extends Readable<readonly T[]> {
  set(items: readonly T[]): void
}

/** A list in localStorage, shared by the device's windows. Stored values that fail `isItem` are left out. */
export function createStoredList<T>(
  key: string,
  isItem: (value: unknown) => value is T,
): StoredList<T> {
  const read = (): readonly T[] => storedArray(globalThis.localStorage, key).filter(isItem)
  const store = createStore(read())
  addEventListener('storage', (event) => {
    if (event.key === key) store.set(read())
  })
  return {
    get: store.get,
    subscribe: store.subscribe,
    set: (items) => {
      store.set(items)
      tryToStore(localStorage, key, JSON.stringify(items))
    },
  }
}
