import type { Bridge } from '../../src-shared/ipc/calls.ts'
import type { EventName } from '../../src-shared/ipc/contract.ts'

/**
 * Subscribes to each event of `source` once, for all its listeners. Electron copies an event into the page for every subscription,
 * and during an import one event has hundreds of notes.
 */
export function shareEvents(bridge: Pick<Bridge, 'subscribe'>): Bridge['subscribe'] {
  const byName = new Map<EventName, Set<(event: never) => void>>()
  return (name, listener) => {
    const listeners = byName.get(name) ?? new Set()
    if (!byName.has(name)) {
      byName.set(name, listeners)
      bridge.subscribe(name, (event) => {
        for (const each of [...listeners]) each(event as never)
      })
    }
    listeners.add(listener)
    return () => void listeners.delete(listener)
  }
}
