/** What the window knows about where links lead, and the texts that it embeds. Both follow the device's `links` events. */
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { linkNameLengthMax } from '../../../src-shared/ipc/link-calls.ts'
import type { LinkedNote } from '../../../src-shared/ipc/links.ts'
import { linksPerRequestMax } from '../../../src-shared/ipc/schemas.ts'
import type { LinkName } from '../../../src-shared/links/name-table.ts'
import { unlessLost, type WindowBridge, whenConnected } from '../../bridge/bridge.ts'
import { createStore } from '../../ui/store.ts'

export interface LinkStore {
  /** Undefined while it is not known; subscribers are called when it is. Null: a link to nothing. */
  target(from: NoteId | null, link: LinkName): LinkedNote | null | undefined
  /** Asks the device, whatever is known. */
  resolve(from: NoteId | null, link: LinkName): Promise<LinkedNote | null>
  /** The listener is called when a target has changed. */
  subscribe(listener: () => void): () => void
  /** Calls the listener with the note's text, now and after each change. */
  followText(id: NoteId, listener: (text: string | null) => void): () => void
}

/** The cache is emptied when it holds more. */
export const knownLinksMax = 5_000

interface Known {
  readonly from: NoteId | null
  readonly link: LinkName
  target: LinkedNote | null | undefined
  /** The answer may be outdated. It is shown until the next one, so that links do not flicker. */
  isStale: boolean
}

export function createLinkStore(bridge: WindowBridge): LinkStore {
  const known = new Map<string, Known>()
  const requested = new Set<Known>()
  const changes = createStore(0)
  const followers = new Set<{ readonly id: NoteId; load(): void }>()
  const emit = (): void => changes.set(changes.get() + 1)
  const fetchBatch = async (from: NoteId | null, batch: readonly Known[]): Promise<void> => {
    const links = batch.map(({ link }) => link)
    const targets = await bridge.call('links/resolve', { from, links })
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
  const outdate = (): void => {
    for (const each of known.values()) each.isStale = true
    emit()
  }
  bridge.subscribe('links', ({ names, notes }) => {
    if (names) outdate()
    for (const follower of followers) if (notes.includes(follower.id)) follower.load()
  })
  whenConnected(bridge, () => {
    outdate()
    for (const follower of followers) follower.load()
  })

  return {
    target: (from, { form, name }) => {
      if (name.length > linkNameLengthMax) return null
      const key = `${from} ${form} ${name}`
      if (known.size > knownLinksMax) known.clear()
      const entry = known.get(key) ?? {
        from,
        link: { form, name },
        target: undefined,
        isStale: true,
      }
      known.set(key, entry)
      if (entry.isStale) {
        entry.isStale = false
        if (requested.size === 0) queueMicrotask(fetchRequested)
        requested.add(entry)
      }
      return entry.target
    },
    resolve: async (from, { form, name }) => {
      if (name.length > linkNameLengthMax) return null
      const [target] = await bridge.call('links/resolve', { from, links: [{ form, name }] })
      return target ?? null
    },
    subscribe: changes.subscribe,
    followText: (id, listener) => {
      const deliver = (text: string | null) => followers.has(follower) && listener(text)
      const follower = {
        id,
        load: () => void bridge.call('links/text', { id }).then(deliver, unlessLost),
      }
      followers.add(follower)
      follower.load()
      return () => void followers.delete(follower)
    },
  }
}
