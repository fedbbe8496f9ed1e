/** The window's side of presence: it reports its own note and cursors to the device, and holds those of the other devices. */
import type { Calls } from '../../src-shared/ipc/calls.ts'
import type { Presence } from '../../src-shared/ipc/contract.ts'
import { unlessLost, type WindowBridge, whenConnected } from '../bridge/bridge.ts'
import { formatList } from '../ui/number-format.ts'
import { createService } from '../ui/service.ts'
import { createMapOf, createStore, type Readable } from '../ui/store.ts'

export interface PresenceStore extends Readable<Presence> {
  /** By note: the names of the devices that have it open. Cursor moves do not change the map's identity. */
  readonly open: Readable<ReadonlyMap<string, string>>
  /** Reports this window's note and cursors within `withinMs`. Only the latest position is sent. */
  report(where: () => Calls['presence/tell']['params'], withinMs?: number): void
  setSharing(on: boolean): void
}

/** Throttles reports to the main process, in ms: the cursor moves with every key, and a delay is harmless. */
const reportGapMs = 100
/** A longer interval while typing: other devices already move the cursor along with the typed text. */
export const typingReportGapMs = 1_500

export function createPresence(bridge: WindowBridge): PresenceStore {
  const store = createStore<Presence>({ on: true, present: [] })
  let where: (() => Calls['presence/tell']['params']) | null = null
  let dueAt = Number.POSITIVE_INFINITY
  let timer: ReturnType<typeof setTimeout> | undefined

  const report = (): void => {
    dueAt = Number.POSITIVE_INFINITY
    const request = where?.()
    if (request !== undefined) bridge.call('presence/tell', request).catch(unlessLost)
  }
  const reportWithin = (ms: number): void => {
    const at = performance.now() + ms
    if (at >= dueAt) return
    clearTimeout(timer)
    dueAt = at
    timer = setTimeout(report, ms)
  }
  bridge.subscribe('presence', store.set)
  bridge.connection.subscribe(() => {
    if (bridge.connection.get().kind !== 'open') store.merge({ present: [] })
  })
  whenConnected(bridge, () => {
    reportWithin(reportGapMs)
    return bridge.call('presence/get', null).then(store.set)
  })

  return {
    get: store.get,
    subscribe: store.subscribe,
    open: createMapOf(store, openOn),
    report: (reported, withinMs = reportGapMs) => {
      where = reported
      reportWithin(withinMs)
    },
    setSharing: (on) => void bridge.call('presence/turn', { on }).then(store.set, unlessLost),
  }
}

/** For each note, the devices that have it open, as a text such as "Desktop and NAS". */
function openOn({ present }: Presence): ReadonlyMap<string, string> {
  const names = new Map<string, Set<string>>()
  for (const { note, name } of present) {
    names.set(note, (names.get(note) ?? new Set<string>()).add(name))
  }
  return new Map([...names].map(([note, all]) => [note, formatList([...all].sort())]))
}

export const [usePresence, providePresence] = createService<PresenceStore>()
