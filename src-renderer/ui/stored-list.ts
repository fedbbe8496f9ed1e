import { tryToStore } from './storage.ts'
import { createStore, type Readable } from './store.ts'

export interface StoredList<T> extends Readable<readonly T[]> {
  set(items: readonly T[]): void
}

/** A list in localStorage, shared by the device's windows. Stored values that fail `isItem` are left out. */
export function createStoredList<T>(
  key: string,
  isItem: (value: unknown) => value is T,
): StoredList<T> {
  const read = (): readonly T[] => {
    try {
      const items: unknown = JSON.parse(localStorage.getItem(key) ?? '[]')
      return Array.isArray(items) ? items.filter(isItem) : []
    } catch {
      return [] // corrupt value: start again
    }
  }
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
