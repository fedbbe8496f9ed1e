/** Stores that are kept in localStorage: this device's settings, which are never replicated. */
import { storedArray, tryToStore } from './storage.ts'
import { createStore, type Store } from './store.ts'

interface StoredOptions<T> {
  /** Must cope with a missing or corrupt value. */
  readonly read: () => T
  readonly format?: (value: T) => string
  /** Follows changes that the device's other windows make. */
  readonly isShared?: boolean
}

export function createStored<T>(
  key: string,
  { read, format = JSON.stringify, isShared }: StoredOptions<T>,
): Store<T> {
  const store = createStore(read())
  const set = (value: T): void => {
    store.set(value)
    tryToStore(localStorage, key, format(value))
  }
  globalThis.addEventListener?.('storage', (event) => {
    if (isShared && event.key === key) store.set(read())
  })
  return { ...store, set, merge: (part) => set({ ...store.get(), ...part }) }
}

/** Off at first. */
export function createStoredFlag(key: string): Store<boolean> {
  return createStored(key, { read: () => globalThis.localStorage?.getItem(key) === 'true' })
}

/** The first of `values` is the default. */
export function createStoredChoice<const T extends string>(
  key: string,
  values: readonly [T, ...T[]],
): Store<T> {
  return createStored(key, { read: () => oneOf(values, localStorage.getItem(key)), format: String })
}

/** Shared by the device's windows. Stored values that fail `isItem` are left out. */
export function createStoredList<T>(
  key: string,
  isItem: (value: unknown) => value is T,
): Store<readonly T[]> {
  const read = (): readonly T[] => storedArray(localStorage, key).filter(isItem)
  return createStored(key, { read, isShared: true })
}

/** `stored` if it is one of `values`, else the first of them. */
export function oneOf<T>(values: readonly [T, ...T[]], stored: unknown): T {
  return values.find((value) => value === stored) ?? values[0]
}
