/** Lets the list, saved searches and pins follow the renames of notebooks and tags that this window did not make. */
import { Lock } from '../../../src-shared/basics/lock.ts'
import type { NameChange } from '../../../src-shared/notes/replicated/renaming.ts'
import { unlessLost, whenConnected } from '../../bridge/bridge.ts'
import { renamer } from '../../notes/name-changes.ts'
import { storedArray, tryToStore } from '../../ui/storage.ts'
import type { Services } from '../../workspace/services.ts'
import { renameInSearch } from './renamed-search.ts'
import { watchRevertedRenames } from './reverted-renames.ts'

/** Holds the device's id, and those of the renames that the stored names have followed. All windows share it. */
const key = 'quire.renames'

interface Rename extends NameChange {
  readonly id: string
}

type Ports = Pick<Services, 'bridge' | 'status' | 'store' | 'browse' | 'organize'>

export function followRenames({ bridge, status, store, browse, organize }: Ports): void {
  /** The same for what this window shows. */
  let shownIds: readonly unknown[] = []
  let known: readonly NameChange[] = []
  let ownRenames = 0
  const lock = new Lock()
  /** One window at a time, so that the one which renames is the one which can undo what has followed. */
  const inTurn = <T>(work: () => Promise<T>): Promise<T> =>
    lock.run(() => globalThis.navigator?.locks?.request(key, work) ?? work())

  /** `own` is left to the action that made it. */
  const catchUp = async (own?: NameChange): Promise<void> => {
    const { device, renames } = await bridge.call('names/renames', null)
    // A phone has no list until it reaches its host. Meanwhile it shows the names of its last run.
    if (device === null) {
      shownIds = storedArray(localStorage, key)
      return
    }
    known = renames
    const skipped = renames.findLast(
      ({ what, from, to }) => what === own?.what && from === own.from && to === own.to,
    )
    const others = renames.filter((rename) => rename !== skipped)
    // What was renamed before the first start in a group is older than any name that is kept here.
    const changesMissedBy = (ids: readonly unknown[]) =>
      ids.includes(device) ? findMissed(others, ids) : []
    const shown = { ...browse.get() }
    for (const change of changesMissedBy(shownIds))
      Object.assign(shown, renameInSearch(shown, change.what, renamer(change)))
    const { query, filter } = shown
    const due = changesMissedBy(storedArray(localStorage, key))
    shownIds = [device, ...renames.map(({ id }) => id)]
    tryToStore(localStorage, key, JSON.stringify(shownIds))
    for (const change of due) organize.follow(change.what, renamer(change), change)
    if (JSON.stringify(filter) !== JSON.stringify(browse.get().filter)) browse.show(filter)
    if (query !== browse.get().query) browse.search(query)
  }

  organize.renameWith((change, onRenamed) => {
    ownRenames++
    return inTurn(async () => {
      const error = await store.renameAll(change, onRenamed)
      if (error === null) await catchUp(change).catch(unlessLost)
      return error
    }).finally(() => ownRenames--)
  })
  watchRevertedRenames(
    store,
    () => (ownRenames > 0 ? null : known),
    (change) => organize.follow(change.what, renamer(change), change),
  )
  const refresh = (): Promise<void> => inTurn(() => catchUp())
  let stamp: string | undefined
  status.subscribe(() => {
    const now = `${status.get()?.device.id} ${status.get()?.renamesStamp}`
    if (now !== stamp) refresh().catch(unlessLost)
    stamp = now
  })
  whenConnected(bridge, refresh)
}

/** A rename made offline is followed before those that precede it in the log, so these apply to its result. */
function findMissed(renames: readonly Rename[], ids: readonly unknown[]): readonly NameChange[] {
  const followed = new Set(ids)
  return renames.flatMap(({ id, what, from, to }, at) => {
    if (followed.has(id)) return []
    const ahead = renames.slice(at).filter((each) => each.what === what && followed.has(each.id))
    const applyRenames = (name: string) => ahead.reduce((now, each) => renamer(each)(now), name)
    return { what, from: applyRenames(from), to: applyRenames(to) }
  })
}
