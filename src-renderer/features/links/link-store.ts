/** What the window knows about where links lead, and the texts that it embeds. Both follow the device's `links` events. */

import { QueryObserver } from '@tanstack/react-query'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { type LinkedNote, linkNameLengthMax } from '../../../src-shared/ipc/links.ts'
import type { LinkName } from '../../../src-shared/links/name-table.ts'
import { type WindowBridge, whenConnected } from '../../bridge/bridge.ts'
import { createLinkLookup } from '../../bridge/link-lookup.ts'
import { queriesOf } from '../../bridge/queries.ts'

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
const knownLinksMax = 5_000

export function createLinkStore(bridge: WindowBridge): LinkStore {
  const { client, options } = queriesOf(bridge)
  const lookup = createLinkLookup(
    knownLinksMax,
    ({ form, name }: LinkName) => `${form} ${name}`,
    (from: NoteId | null, links) => bridge.call('links/resolve', { from, links }),
  )
  bridge.subscribe('links', ({ names }) => names && lookup.outdate())
  whenConnected(bridge, lookup.outdate)
  return {
    target: (from, { form, name }) =>
      name.length > linkNameLengthMax ? null : lookup.target(from, { form, name }),
    resolve: async (from, { form, name }) => {
      if (name.length > linkNameLengthMax) return null
      const [target] = await bridge.call('links/resolve', { from, links: [{ form, name }] })
      return target ?? null
    },
    subscribe: lookup.subscribe,
    followText: (id, listener) => {
      const text = options('links/text', { id }, { follows: { event: 'links', only: id } })
      return new QueryObserver(client, text).subscribe(({ data, isFetchedAfterMount }) => {
        if (isFetchedAfterMount && data !== undefined) listener(data)
      })
    },
  }
}
