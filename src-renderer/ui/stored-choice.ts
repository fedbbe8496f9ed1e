import { tryToStore } from './storage.ts'
import { createStore, type Readable } from './store.ts'

export interface StoredChoice<T> extends Readable<T> {
  set(value: T): void
}

/** One of `values`, kept in localStorage. The first is the default. */
export function createStoredChoice<const T extends string>(
  key: string,
  values: readonly [T, ...T[]],
): StoredChoice<T> {
  const stored = localStorage.getItem(key)
  const store = createStore(values.find((value) => value === stored) ?? values[0])
  return {
    get: store.get,
    subscribe: store.subscribe,
    set: (value) => {
      store.set(value)
      tryToStore(localStorage, key, value)
    },
  }
}
