/**
 * Tracks everything in this window that the device has not confirmed as durable: typed steps, drafts in fields, and files. It
 * supplies the "Not saved yet" badge with its reason, and tells whether the window can close without a loss.
 */
import type { NoteId } from '../../src-shared/basics/ids.ts'
import { fieldText } from '../../src-shared/i18n/fields.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { Unconfirmed } from '../../src-shared/ipc/desktop.ts'
import type { Status } from '../../src-shared/ipc/status.ts'
import type { Connection, WindowBridge } from '../bridge/bridge.ts'
import { createService } from '../ui/service.ts'
import { createStore, type Readable, until } from '../ui/store.ts'
import { settledMs } from '../ui/use-settled.ts'
import type { Additions } from './additions.ts'
import type { Drafts } from './drafts/drafts.ts'
import type { NoteSession } from './session.ts'
import type { Sessions } from './sessions.ts'

/** An edit that stays unconfirmed this long is shown as not saved, in ms. */
export const unsavedMs = 1_000
/** Polling interval while there are unconfirmed edits, in ms. */
const pollMs = 200

/** This window's edits that are not on disk yet. The badge and the status sentence show this. */
interface NotSaved {
  /** Null stands for a new note that has no id yet. */
  readonly notes: ReadonlySet<NoteId | null>
  /** The badge's short text. */
  readonly label: string
  /** The explanation, as a sentence. */
  readonly reason: string
  /** Nothing is overdue: the notes only have drafts in their fields. */
  readonly isOnlyDrafts?: boolean
  /** Those of the notes that are merely being edited in a field, which is no trouble. */
  readonly edited: ReadonlySet<NoteId | null>
}

export interface UnconfirmedEdits {
  /** Null: all that was typed up to a second ago is on the disk, no file is being added, and no field has a draft. */
  readonly notSaved: Readable<NotSaved | null>
  /** How many steps, edited attachments and other edits the device has not taken. */
  readonly unsent: Readable<number>
  /** Whether closing the page now may lose edits or files. Synchronous, because a closing browser tab cannot wait. */
  isAtRisk(): boolean
  /** Commits the fields' drafts, flushes the edits, waits at most a second, and returns what is still unconfirmed. */
  handOver(): Promise<Unconfirmed>
  /** Registers a place that makes edits outside a note's editor, such as an attachment or a view's cells, so that its edits count too. */
  addFile(file: EditedFile): void
}

interface EditedFile {
  /** The edits are buffered keystrokes. They may be meant for a field, so they are flushed before the drafts are committed. */
  readonly isTyping?: boolean
  isUnsaved(): boolean
  /** Why the device has rejected an edit; null if it has not. */
  problem(): string | null
  flush(): Promise<void>
  subscribe(listener: () => void): unknown
}

interface Ports {
  readonly bridge: Pick<WindowBridge, 'connection'>
  readonly sessions: Pick<Sessions, 'unsent' | 'unconfirmed'>
  readonly drafts: Pick<Drafts, 'notes' | 'edited' | 'commitAll' | 'flush' | 'unconfirmed'>
  readonly status: Readable<Status | null>
  readonly additions: Pick<Additions, 'get' | 'subscribe'>
}

export function followUnconfirmed(ports: Ports): UnconfirmedEdits {
  const { bridge, sessions, drafts, status, additions } = ports
  const notSaved = createStore<NotSaved | null>(null)
  const overdue = createStore<Omit<NotSaved, 'edited'> | null>(null)
  const combine = (): void => {
    const late = overdue.get()
    const unsaved = new Set([...(late?.notes ?? []), ...additions.get().map(({ note }) => note.id)])
    const notes = new Set([...unsaved, ...drafts.notes.get()])
    const edited = new Set([...drafts.edited.get()].filter((id) => !unsaved.has(id)))
    const why = late ?? (unsaved.size > 0 ? addingReason : draftReason)
    const next = notes.size === 0 ? null : { ...why, notes, edited }
    if (next === null || !isSame(next, notSaved.get())) notSaved.set(next)
  }
  overdue.subscribe(combine)
  additions.subscribe(combine)
  drafts.notes.subscribe(combine)
  const files: EditedFile[] = []
  const unsavedFiles = () => files.filter((file) => file.isUnsaved())
  const unsent = createStore(sessions.unsent.get())
  const count = (): void => unsent.set(sessions.unsent.get() + unsavedFiles().length)
  sessions.unsent.subscribe(count)
  let isDue = false
  /** When an edit was last seen overdue, in ms. */
  let lateAt = 0

  const reason = (of: readonly NoteSession[]) =>
    reasonOf(bridge.connection.get().kind, status.get(), of)
  const poll = (): void => {
    isDue = false
    const late = sessions.unconfirmed().filter((session) => ageOf(session) >= unsavedMs)
    if (late.length > 0) {
      lateAt = performance.now()
      overdue.set({ notes: new Set(late.map(({ id }) => id)), ...reason(late) })
    } else if (performance.now() - lateAt >= settledMs) overdue.set(null)
    if (sessions.unsent.get() > 0 || overdue.get() !== null) schedulePoll()
  }
  // Every keystroke is briefly unsent, so one timer covers many of them.
  const schedulePoll = (): void => {
    if (!isDue) setTimeout(poll, pollMs)
    isDue = true
  }
  sessions.unsent.subscribe(schedulePoll)

  return {
    notSaved,
    unsent,
    addFile: (file) => {
      files.push(file)
      file.subscribe(count)
    },
    isAtRisk: () => {
      // Start saving the files now. That goes on while the browser asks the user whether to leave.
      for (const file of unsavedFiles()) void file.flush()
      if (additions.get().length > 0 || unsavedFiles().length > 0) return true
      const isDisconnected = bridge.connection.get().kind !== 'open'
      // Saving a draft to an existing note takes one request, which is in flight already and needs no response.
      if (drafts.unconfirmed().some(({ note }) => isDisconnected || note === null)) return true
      // The badge says "Not saved yet" a little longer than an edit is overdue, and closing must agree with it.
      const isLate = (session: NoteSession): boolean =>
        ageOf(session) >= unsavedMs || overdue.get()?.notes.has(session.id) === true
      return sessions.unconfirmed().some((session) => isDisconnected || isLate(session))
    },
    handOver: async () => {
      const deadline = new Promise((resolve) => setTimeout(resolve, unsavedMs))
      for (const file of unsavedFiles())
        if (file.isTyping) await Promise.race([file.flush(), deadline])
      drafts.commitAll()
      for (const session of sessions.unconfirmed()) session.onCompositionEnd()
      await Promise.race([
        Promise.allSettled([
          drafts.flush(),
          ...additions.get().map(({ done }) => done),
          ...unsavedFiles().map((file) => file.flush()),
        ]).then(() => Promise.all(sessions.unconfirmed().map(whenAllDurable))),
        deadline,
      ])
      const left = sessions.unconfirmed()
      const adding = additions.get().map(({ note }) => note)
      const edited = new Set([...left, ...adding, ...unsavedFiles()]).size
      // A draft that is being saved usually counts in `edited` too, so the two numbers are not added.
      const notes = Math.max(edited, new Set(drafts.unconfirmed().map(({ note }) => note)).size)
      const isAdding = left.length === 0 && adding.length > 0
      const [problem] = left.length > 0 ? [] : files.flatMap((file) => file.problem() ?? [])
      const cause = isAdding ? addingReason.reason : (problem ?? reason(left).reason)
      return notes === 0 ? null : { notes, why: cause }
    },
  }
}

/** Resolves when all of the session's edits are durable. */
export function whenAllDurable({ status }: NoteSession): Promise<void> {
  return until(status, () => status.get().unsent === 0)
}

export function ageOf({ status }: NoteSession): number {
  const { since } = status.get()
  return since === null ? 0 : performance.now() - since
}

export type Reason = Pick<NotSaved, 'label' | 'reason'>

/** The quiet state of a note while one of its fields is being typed in. */
export const editing: Reason = {
  label: t('Editing'),
  reason: t('What you type is saved to the note when you leave the field.'),
}

const addingReason: Reason = {
  label: t('Not saved yet'),
  reason: t('A file is still being added.'),
}

const draftReason: Omit<NotSaved, 'notes' | 'edited'> = {
  isOnlyDrafts: true,
  label: t('Not saved yet'),
  reason: t('A field has a draft.'),
}

const diskStateLabels: Readonly<Record<Status['diagnostics']['disk'], string>> = {
  fine: t('Not saved yet: saving is paused'),
  full: t('Not saved yet: the disk is full'),
  'read-only': t('Not saved yet: the disk is read-only'),
  busy: t('Not saved yet: the disk is busy'),
  failed: t('Not saved yet: disk error'),
}

function reasonOf(
  connection: Connection['kind'],
  status: Status | null,
  sessions: readonly NoteSession[],
): Reason {
  if (connection === 'locked') {
    return {
      label: t('Not saved yet: not authorized'),
      reason: t('This page is no longer authorized. Open Quire’s link again.'),
    }
  }
  if (connection === 'device-locked')
    return { label: t('Not saved yet'), reason: t('Quire is locked. Unlock it to save.') }
  if (connection !== 'open') {
    return { label: t('Not saved yet: no connection'), reason: t('Quire isn’t responding.') }
  }
  if (status === null)
    return {
      label: t('Not saved yet: starting up'),
      reason: t('Quire is still loading your notes.'),
    }
  const { disk } = status.diagnostics
  if (status.trouble !== null) {
    return { label: diskStateLabels[disk], reason: fieldText(status, 'trouble') ?? '' }
  }
  const [problem] = sessions.flatMap((session) => session.status.get().problem ?? [])
  if (problem !== undefined)
    return { label: t('Not saved yet: the change was rejected'), reason: problem }
  return { label: diskStateLabels.busy, reason: t('Waiting for this device’s disk.') }
}

function isSame(one: NotSaved, other: NotSaved | null): boolean {
  if (other === null) return false
  const areNotes = areEqual(one.notes, other.notes) && areEqual(one.edited, other.edited)
  return areNotes && one.reason === other.reason && one.label === other.label
}

function areEqual(one: NotSaved['notes'], other: NotSaved['notes']): boolean {
  return one.size === other.size && [...one].every((id) => other.has(id))
}

export const [useUnconfirmed, provideUnconfirmed] = createService<UnconfirmedEdits>()
