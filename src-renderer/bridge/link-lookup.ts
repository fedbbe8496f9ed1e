/**
 * Resolves links for drawing code, which cannot wait. The links of one redraw are looked up in one call. They bypass the query
 * cache: a note can have thousands, and each is read on every redraw.
 */
import { linksPerRequestMax } from '../../src-shared/ipc/links.ts'
import { createStore, type Readable } from '../ui/store.ts'
import { unlessLost } from './bridge.ts'

/** The store's value is a counter that increases with every change. */
export interface LinkLookup<From, Link, Target> extends Readable<number> {
  /** Undefined while it is not known; subscribers are called when it is. Null: a link to nothing. */
  target(from: From, link: Link): Target | null | undefined
  /** Each target is looked up again when it is next read. It stays until then, so that nothing flickers. */
  outdate(): void
  emit(): void
}

/** The cache is emptied when it holds more than `linksMax`. */
export function createLinkLookup<From, Link, Target>(
  linksMax: number,
  keyOf: (link: Link) => string,
  lookUp: (from: From, links: Link[]) => Promise<readonly (Target | null)[]>,
): LinkLookup<From, Link, Target> {
  type Known = {
    readonly from: From
    readonly link: Link
    target?: Target | null
    isStale: boolean
  }
  const known = new Map<string, Known>()
  const requested = new Set<Known>()
  const changes = createStore(0)
  const emit = (): void => changes.set(changes.get() + 1)
  const fetchBatch = async (from: From, batch: readonly Known[]): Promise<void> => {
    const links = batch.map(({ link }) => link)
    const targets = await lookUp(from, links)
    const isNews = batch.some(
      ({ target }, at) => JSON.stringify(target) !== JSON.stringify(targets[at]),
    )
    for (const [at, each] of batch.entries()) each.target = targets[at] ?? null
    if (isNews) emit()
  }
  const fetchRequested = (): void => {
    for (const { from } of requested) {
      const batch = [...requested].filter((each) => each.from === from).slice(0, linksPerRequestMax)
      for (const each of batch) requested.delete(each)
      fetchBatch(from, batch).catch(unlessLost) // the next connection asks again
    }
  }
  return {
    get: changes.get,
    subscribe: changes.subscribe,
    emit,
    outdate: () => {
      for (const each of known.values()) each.isStale = true
      emit()
    },
    target: (from, link) => {
      const key = `${from} ${keyOf(link)}`
      if (known.size > linksMax) known.clear()
      const entry = known.get(key) ?? { from, link, isStale: true }
      known.set(key, entry)
      if (entry.isStale) {
        entry.isStale = false
        if (requested.size === 0) queueMicrotask(fetchRequested)
        requested.add(entry)
      }
      return entry.target
    },
  }
}
