/** All files that were picked on this phone, and are not linked in their note yet. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { StoredPick } from '../../../src-shared/ipc/picks.ts'
import { whenConnected } from '../../bridge/bridge.ts'
import type { NamedBytes } from '../../bridge/upload.ts'
import type { NoteSession } from '../../session/session.ts'
import { randomHex } from '../../session/sessions.ts'
import { whenAllDurable } from '../../session/unconfirmed.ts'
import { createStore, type Readable, when } from '../../ui/store.ts'
import { visiblePanes } from '../../workspace/layout-store.ts'
import type { Services } from '../../workspace/services.ts'
import { FilePick, type PickPorts } from './pick.ts'
import { beginPick, readPicks } from './pick-store.ts'
import { leftOverText, lostText } from './pick-text.ts'
import { placeIn } from './place.ts'

export interface Picks extends Readable<readonly FilePick[]> {
  /** The notes that lack a file which is on its way. */
  unsavedNotes(): readonly NoteId[]
  /** Reads what earlier pages have left, and goes on with it. */
  load(): Promise<void>
  retry(pick: FilePick): void
}

export function createPicks(ports: PickPorts & Pick<Services, 'notices' | 'layout'>): Picks {
  const { bridge, additions, notices, layout } = ports
  const all = createStore<readonly FilePick[]>([])
  const changed = (): void => all.set(all.get().filter(({ stored }) => stored.files.length > 0))
  /** The list has a line of its own for this, but it is out of sight from a note. */
  const notify = (text: string, picks: readonly FilePick[]): void => {
    const showsList = (): boolean => visiblePanes(layout.get()).includes('list')
    if (showsList()) return
    notices.notify(text, null, [...new Set(picks.map(({ stored }) => stored.note))])
    const notice = notices.get()
    when(layout, showsList, () => notices.get() === notice && notices.clear())
  }
  /** Each new connection tries again, and would repeat the same words. */
  const notified = new WeakMap<FilePick, string>()
  const report = (pick: FilePick, problem: string | null): null => {
    const text = leftOverText(pick)
    if (problem === null || notified.get(pick) === text) return null
    notified.set(pick, text)
    notify(text, [pick])
    return null
  }
  const retry = (pick: FilePick): void => void pick.resume().then((error) => report(pick, error))
  additions.subscribe(changed)
  additions.adder = (session, files, at) => {
    const pick = new FilePick(ports, newPick(session, files, at), changed)
    for (const earlier of all.get()) earlier.forgetPickedAgain(pick.stored)
    const adding = pick.begin(session, files)
    all.set([...all.get(), pick])
    return adding.then((error) => report(pick, error))
  }
  // Their bytes are not stored, so the next page finds them lost. An empty file would count as stored.
  additions.recorder = (session, files) => {
    const picked = newPick(session, files, 0)
    const named = { ...picked, files: picked.files.filter(({ size }) => size > 0) }
    const pick = new FilePick(ports, named, changed)
    beginPick(named).catch(() => undefined) // the engine reports a full storage
    return (index) =>
      void whenAllDurable(session).then(() => pick.forget(picked.files.slice(index, index + 1)))
  }
  return {
    get: all.get,
    subscribe: all.subscribe,
    unsavedNotes: () => [
      ...all.get().flatMap(({ waiting, stored }) => (waiting.length > 0 ? [stored.note] : [])),
      ...additions.get().flatMap(({ note }) => note.id ?? []),
    ],
    load: async () => {
      const left = (await readPicks()).map((stored) => new FilePick(ports, stored, changed))
      await Promise.all(left.map((pick) => pick.check()))
      all.set([...left, ...all.get()])
      const lacking = left.filter(({ lost }) => lost.length > 0)
      if (lacking.length > 0) notify(lostText(lacking.flatMap(({ lost }) => lost)), lacking)
      whenConnected(bridge, () => all.get().forEach(retry))
    },
    retry,
  }
}

function newPick(session: NoteSession, files: readonly NamedBytes[], at: number): StoredPick {
  const { doc } = session.state
  return {
    id: randomHex(16),
    note: session.futureId,
    isNew: session.id === null,
    pickedAt: Date.now(),
    place: placeIn(doc.toString(), Math.min(at, doc.length)),
    total: files.length,
    files: files.map(({ name, size }) => ({ id: randomHex(16), name, size })),
  }
}
