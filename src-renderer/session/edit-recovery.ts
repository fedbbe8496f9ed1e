import type { DataKind } from '../../src-shared/base/data-kind.ts'
import type { NoteId } from '../../src-shared/base/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { Status } from '../../src-shared/ipc/status.ts'
import { unlessLost, type WindowBridge, whenConnected } from '../bridge/bridge.ts'
import type { NoticeAction, Notices } from '../ui/announce.ts'
import { createStore, type Readable } from '../ui/store.ts'
import type { NoteSession } from './session.ts'
import { randomHex, type Sessions } from './sessions.ts'
import type { EditStorage, StoredEdits } from './stored-edits.ts'
import { ageOf, nothingUnsent } from './unconfirmed.ts'

/** Edits that stay unconfirmed this long are written to the tab's storage. Also the polling interval, in ms. */
const saveAfterMs = 400

export interface EditRecovery {
  /** Stores all unconfirmed edits immediately, because the page may be about to unload. False if some could not be stored. */
  now(): boolean
  /** The name of another device for which this tab still stores unsent edits, or null. */
  readonly otherDevice: Readable<string | null>
}

interface Ports {
  readonly bridge: WindowBridge
  readonly sessions: Sessions
  readonly editStorage: EditStorage
  readonly status: Readable<Status | null>
  readonly notices: Notices
  open(id: NoteId): void
}

/**
 * Preserves unconfirmed edits across a page reload, and resends them to the device on which they were typed. They keep their
 * author id, so that the device and any duplicate of this tab recognize them.
 */
export function preserveUnsentEdits(ports: Ports): EditRecovery {
  const { bridge, sessions, editStorage, status, notices } = ports
  const otherDevice = createStore<string | null>(null)
  /** For each author with stored edits: the id of the note to create if the original note is deleted. */
  const rescues = new Map<string, NoteId>()
  const rescuing = new Set<NoteSession>()
  let isDue = false
  /** The install that this page is connected to. Never changes once set. */
  let install: string | null = null

  const showAction = (id: NoteId): NoticeAction => ({ label: t('Show'), run: () => ports.open(id) })
  const rescueOf = (author: string): NoteId => {
    const rescue = rescues.get(author) ?? randomHex(16)
    rescues.set(author, rescue)
    return rescue
  }
  const save = (olderThanMs: number): boolean => {
    if (install === null) return sessions.unconfirmed().length === 0
    let isAllSaved = true
    const held = new Set<string>()
    for (const session of sessions.unconfirmed()) {
      held.add(session.author)
      const edits = ageOf(session) < olderThanMs ? null : session.unsentEdits
      if (edits === null) continue
      const rescue = rescueOf(edits.author)
      const device = status.get()?.device.name ?? ''
      if (!editStorage.save({ ...edits, rescue, install, device })) isAllSaved = false
    }
    for (const author of [...rescues.keys()]) {
      if (held.has(author)) continue
      rescues.delete(author)
      editStorage.drop(author)
    }
    return isAllSaved
  }
  const poll = (): void => {
    isDue = false
    save(saveAfterMs)
    for (const session of sessions.unconfirmed()) void rescue(session)
    if (sessions.unsent.get() > 0 || rescues.size > 0) schedulePoll()
  }
  const schedulePoll = (): void => {
    if (!isDue) setTimeout(poll, saveAfterMs)
    isDue = true
  }
  sessions.unsent.subscribe(() => {
    // At once: a phone may end the page before the next poll, and the stored edits would be taken for unsent.
    if (sessions.unsent.get() === 0 && rescues.size > 0) save(saveAfterMs)
    schedulePoll()
  })

  /** Saves the text as a new note if its note was permanently deleted before the device received the edits. */
  const rescue = async (session: NoteSession): Promise<void> => {
    if (session.status.get().phase !== 'gone' || rescuing.has(session)) return
    rescuing.add(session)
    const id = rescueOf(session.author)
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

  const resend = async (edits: StoredEdits): Promise<void> => {
    rescues.set(edits.author, edits.rescue)
    const session = sessions.restore(edits)
    await nothingUnsent(session)
    if (session.status.get().phase === 'gone') return
    notices.notify(t('Your unsaved changes were recovered and saved.'), showAction(edits.note), [
      edits.note,
    ])
  }
  whenConnected(bridge, async () => {
    if (install !== null) return
    const alive = await bridge.call('status/alive', null)
    if (install !== null) return
    install = alive.install
    const all = editStorage.all()
    for (const edits of all) if (edits.install === install) void resend(edits)
    otherDevice.set(all.find((edits) => edits.install !== install)?.device ?? null)
  })
  return { now: () => save(Number.NEGATIVE_INFINITY), otherDevice }
}

/** A new note with the session's text. A canvas or a base stays one, and has no first line to name it. */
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
