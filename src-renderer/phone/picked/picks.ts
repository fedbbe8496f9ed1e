/** All files that were picked on this phone, and are not linked in their note yet. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { StoredPick } from '../../../src-shared/ipc/picks.ts'
import { whenConnected } from '../../bridge/bridge.ts'
import type { NamedBytes } from '../../bridge/upload.ts'
import type { NoteSession } from '../../session/session.ts'
import { randomHex } from '../../session/sessions.ts'
import { whenAllDurable } from '../../session/unconfirmed.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { createStore, type Readable } from '../../ui/store.ts'
import type { Services } from '../../workspace/services.ts'
import { FilePick, type PickPorts } from './pick.ts'
import { beginPick, readPicks } from './pick-store.ts'
import { placeIn } from './place.ts'

export interface Picks extends Readable<readonly FilePick[]> {
  /** The notes that lack a file which is on its way. */
  unsavedNotes(): readonly NoteId[]
  /** Reads what earlier pages have left, and goes on with it. */
  load(): Promise<void>
  retry(pick: FilePick): void
}

export function createPicks(ports: PickPorts & Pick<Services, 'notices'>): Picks {
  const { bridge, additions, notices } = ports
  const all = createStore<readonly FilePick[]>([])
  const changed = (): void => all.set(all.get().filter(({ stored }) => stored.files.length > 0))
  const retry = (pick: FilePick): void => void pick.resume().then(notices.report)
  additions.subscribe(changed)
  additions.adder = (session, files, at) => {
    const pick = new FilePick(ports, newPick(session, files, at), changed)
    const adding = pick.begin(session, files)
    all.set([...all.get(), pick])
    return adding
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
      // The app may open on a note, from where the list's notice is out of sight.
      const lost = left.flatMap((pick) => pick.lost)
      if (lost.length > 0) notices.notify(lostText(lost))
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

type Named = readonly { readonly name: string }[]

export function namesOf(files: Named): string {
  return files.map(({ name }) => `“${escapeBidi(name)}”`).join(', ')
}

export function lostText(files: Named): string {
  return t('Not saved: {names}. Pick {count, plural, one {it} other {them}} again.', {
    names: namesOf(files),
    count: files.length,
  })
}
