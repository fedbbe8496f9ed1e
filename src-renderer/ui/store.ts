import { useCallback, useSyncExternalStore } from 'react'

/** Observable state outside React. */
export interface Readable<S> {
  get(): S
  /** Calls the listener after every change. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void
}

export interface Store<S> extends Readable<S> {
  set(next: S): void
  /** Updates the given fields. Listeners are not called if no field changes. */
  merge(part: Partial<S>): void
}

export function createStore<S>(initial: S): Store<S> {
  let state = initial
  const listeners = new Set<() => void>()
  const set = (next: S): void => {
    if (Object.is(next, state)) return
    state = next
    for (const listener of [...listeners]) listener()
  }
  return {
    get: () => state,
    set,
    merge: (part) => {
      const keys = Object.keys(part) as (keyof S)[]
      if (keys.some((key) => !Object.is(part[key], state[key]))) set({ ...state, ...part })
    },
    subscribe: (listener) => {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
  }
}

/** Calls `run` once: now if `isReady`, else after the first change of the store that makes it so. */
export function when(
  store: Pick<Readable<unknown>, 'subscribe'>,
  isReady: () => boolean,
  run: () => void,
): void {
  if (isReady()) return run()
  const unsubscribe = store.subscribe(() => {
    if (!isReady()) return
    unsubscribe()
    run()
  })
}

/** `when` as a promise. */
export function until(
  store: Pick<Readable<unknown>, 'subscribe'>,
  isReady: () => boolean,
): Promise<void> {
  return new Promise((resolve) => when(store, isReady, resolve))
}

/** A map derived from another store. Its identity changes only when an entry changes. */
export function createMapOf<S, V>(
  watched: Readable<S>,
  mapOf: (state: S) => ReadonlyMap<string, V>,
): Readable<ReadonlyMap<string, V>> {
  const store = createStore(mapOf(watched.get()))
  watched.subscribe(() => {
    const next = mapOf(watched.get())
    if (!areEqual(next, store.get())) store.set(next)
  })
  return store
}

function areEqual<V>(one: ReadonlyMap<string, V>, other: ReadonlyMap<string, V>): boolean {
  return one.size === other.size && [...one].every(([key, value]) => other.get(key) === value)
}

export function useStore<S>(store: Readable<S>): S {
  return useSyncExternalStore(store.subscribe, store.get)
}

/** Renders again only when the selected value changes, so `select` must return the same object for the same state. */
export function useSelected<S, T>(store: Readable<S>, select: (state: S) => T): T {
  const get = useCallback(() => select(store.get()), [store, select])
  return useSyncExternalStore(store.subscribe, get)
}
