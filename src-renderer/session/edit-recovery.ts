/**
 * Keeps a page reload from losing keystrokes that the device has not confirmed. They are written to the browser's storage, and the
 * next page resends them. If their note was permanently deleted meanwhile, they become a new note.
 */
import { pushTo } from '../../src-shared/basics/collections.ts'
import type { DataKind } from '../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../src-shared/basics/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { Status } from '../../src-shared/ipc/status.ts'
import { unlessLost, type WindowBridge, whenConnected } from '../bridge/bridge.ts'
import type { NoticeAction, Notices } from '../ui/announce.ts'
import { createStore, type Readable, until, when } from '../ui/store.ts'
import { textOf } from './difference.ts'
import { pushEnds, resynchronize } from './resynchronize.ts'
import type { NoteSession } from './session.ts'
import { randomHex, type Sessions } from './sessions.ts'
import { decodeSteps } from './step-codec.ts'
import type { EditStorage, StoredEdits } from './stored-edits.ts'
import { ageOf, whenAllDurable } from './unconfirmed.ts'

/** Edits that stay unconfirmed this long are written to the tab's storage. Also the polling interval, in ms. */
const saveAfterMs = 400

export interface EditRecovery {
  /** Stores all unconfirmed edits immediately, because the page may be about to unload. False if some could not be stored. */
  now(): boolean
  /** The name of another device for which this tab still stores unsent edits, or null. */
  readonly otherDevice: Readable<string | null>
  /** Resolves once the edits that earlier pages have left count among the sessions' unconfirmed ones. */
  readonly resending: Promise<void>
}

/** The values that stay the same each time that one session's edits are stored. */
type StoredIdentity = Pick<StoredEdits, 'rescue' | 'order'>

interface Ports {
  readonly bridge: WindowBridge
  readonly sessions: Sessions
  readonly editStorage: EditStorage
  readonly status: Readable<Status | null>
  readonly notices: Notices
  open(id: NoteId): void
}

/**
 * Edits are resent only to the device on which they were typed. They keep their session's author id, so that the device and any
 * duplicate of this tab recognize them.
 */
export function preserveUnsentEdits(ports: Ports): EditRecovery {
  const { bridge, sessions, editStorage, status, notices } = ports
  const otherDevice = createStore<string | null>(null)
  /** By author id, for the sessions whose stored edits this page is responsible for. */
  const identities = new Map<string, StoredIdentity>()
  let lastOrder = 0
  const rescuing = new Set<NoteSession>()
  let isDue = false
  /** The install that this page is connected to. Never changes once set. */
  let install: string | null = null

  const showAction = (id: NoteId): NoticeAction => ({ label: t('Show'), run: () => ports.open(id) })
  const identityOf = (author: string): StoredIdentity => {
    const own = identities.get(author) ?? { rescue: randomHex(16), order: ++lastOrder }
    identities.set(author, own)
    return own
  }
  const save = (olderThanMs: number): boolean => {
    if (install === null) return sessions.unconfirmed().length === 0
    let isAllSaved = true
    const held = new Set<string>()
    for (const session of sessions.unconfirmed()) {
      held.add(session.author)
      const edits = ageOf(session) < olderThanMs ? null : session.unsentEdits
      if (edits === null) continue
      const device = status.get()?.device.name ?? ''
      if (!editStorage.save({ ...edits, ...identityOf(edits.author), install, device }))
        isAllSaved = false
    }
    for (const author of [...identities.keys()]) {
      if (held.has(author)) continue
      identities.delete(author)
      editStorage.drop(author)
    }
    return isAllSaved
  }
  const poll = (): void => {
    isDue = false
    save(saveAfterMs)
    for (const session of sessions.unconfirmed()) void rescue(session)
    if (sessions.unsent.get() > 0 || identities.size > 0) schedulePoll()
  }
  const schedulePoll = (): void => {
    if (!isDue) setTimeout(poll, saveAfterMs)
    isDue = true
  }
  sessions.unsent.subscribe(() => {
    // Drop confirmed edits from the storage at once: a phone may end the page before the next poll, and they would be resent.
    if (sessions.unsent.get() === 0 && identities.size > 0) save(saveAfterMs)
    schedulePoll()
  })

  /** Saves the text as a new note if its note was permanently deleted before the device received the edits. */
  const rescue = async (session: NoteSession): Promise<void> => {
    if (session.status.get().phase !== 'gone' || rescuing.has(session)) return
    rescuing.add(session)
    const id = identityOf(session.author).rescue
    try {
      const made = await bridge.call('notes/create', { id, ...copyOfSession(session) })
      if (!made.ok) return
      session.discardUnsent()
      notices.notify(
        t('This note was deleted on another device. Your changes were saved as a new note.'),
        showAction(id),
        [id],
      )
    } catch (error) {
      unlessLost(error) // the next poll retries
    } finally {
      rescuing.delete(session)
    }
  }

  /** Later edits of a note wait for the earlier ones, unless a healthy device rejects those, which it may do forever. */
  const mayResendNext = (session: NoteSession): boolean => {
    const { unsent, problem } = session.status.get()
    const steps = unsent - (session.title.get() === null ? 0 : 1)
    return steps <= 0 || (problem !== null && status.get()?.trouble === null)
  }
  /** Resends the stored edits of one note in order, so that texts that were typed at the same position keep their order. */
  const resend = async ([edits, ...later]: readonly StoredEdits[]): Promise<void> => {
    if (edits === undefined) return
    identities.set(edits.author, { rescue: edits.rescue, order: edits.order })
    const session = sessions.restore(edits)
    when(
      session.status,
      () => mayResendNext(session),
      () => void resend(later),
    )
    await whenAllDurable(session)
    if (session.status.get().phase === 'gone') return
    notices.notify(t('Your unsaved changes were recovered and saved.'), showAction(edits.note), [
      edits.note,
    ])
  }
  const isResending = createStore(false)
  whenConnected(bridge, async () => {
    if (install !== null) return
    const alive = await bridge.call('status/alive', null)
    if (install !== null) return
    install = alive.install
    const all = editStorage.all()
    lastOrder = Math.max(lastOrder, all.at(-1)?.order ?? 0)
    const own = all.filter((edits) => edits.install === install)
    const runs = new Map<string, StoredEdits[]>()
    // Only a phone has one page at a time. A duplicate of a browser's tab may be sending the same edits.
    for (const edits of own)
      pushTo(runs, bridge.shell === 'phone' ? edits.note : edits.author, edits)
    const begun = [...runs.values()].map(async (run) => {
      void resend(await withArrivalChecked(bridge, run))
    })
    void Promise.all(begun).finally(() => isResending.set(true))
    otherDevice.set(all.find((edits) => edits.install !== install)?.device ?? null)
  })
  return {
    now: () => save(Number.NEGATIVE_INFINITY),
    otherDevice,
    resending: until(isResending, isResending.get),
  }
}

/**
 * Marks which of a note's stored edits the device lacks. This must precede any resending, because the text of the earlier edits
 * could then be mistaken for the later ones.
 */
async function withArrivalChecked(
  bridge: WindowBridge,
  ofNote: readonly StoredEdits[],
): Promise<readonly StoredEdits[]> {
  const id = ofNote[1]?.note
  if (id === undefined) return ofNote
  const opened = await bridge.call('notes/open', { id }).catch(unlessLost)
  if (!opened?.ok) return ofNote
  const text = textOf(opened.value.text)
  return ofNote.map((stored) => {
    const { base, edits } = decodeSteps(stored.text, stored.steps)
    const { arrived } = resynchronize(base, edits, pushEnds(stored.sent, edits.length), text)
    return arrived === 0 ? { ...stored, sent: 0, hasNotArrived: true } : stored
  })
}

/** The request for a new note with the session's text. A canvas or a view spec keeps its kind, and needs its title stated. */
export function copyOfSession({ text: body, summary }: NoteSession): {
  body: string
  title?: string
  dataKind?: DataKind
} {
  const note = summary.get()
  return note?.dataKind === undefined
    ? { body }
    : { body, title: note.title, dataKind: note.dataKind }
}
