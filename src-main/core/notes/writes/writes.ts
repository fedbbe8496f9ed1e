import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import type { WindowId } from '../../../../src-shared/ipc/contract.ts'
import { type Document, isPurged } from '../../../logic/edits/document.ts'
import type { MetadataEdit } from '../../../logic/edits/metadata-edits.ts'
import type { Creation } from '../../../logic/edits/opening.ts'
import type { PendingNote } from '../../../logic/edits/pending.ts'
import { DiskFailed } from '../../../storage/disk/disk.ts'
import type { HostPorts } from '../../ports/host-ports.ts'
import { type ApiError, noSuchNote } from '../../requests/errors.ts'
import type { NotebookLimit } from '../../requests/notebook-limit.ts'
import type { Wait } from '../../requests/wait.ts'
import type { Documents } from '../documents/documents.ts'
import {
  awaitedSeqOf,
  type OpenNote,
  type Waiter,
  type WriteOutcome,
} from '../documents/open-note.ts'
import { type IsLive, planChanges, planText } from './based-edit.ts'
import { type ImportedFile, planFile } from './imported-file.ts'
import { doesNotFit, keepDate, withMetadataEdits, withTrashRecord } from './metadata-edit.ts'
import { type Replacement, withPassageReplaced } from './passage.ts'
import { type Edit, offloadEdit, type PlannedEdit } from './planned-edit.ts'
import { type Confirm, createRecorded, type NoteChange, type RecordChange } from './recorder.ts'
import { restorationEdit } from './restoring.ts'
import { withNoteEdit, withoutDroppedTags } from './tag-edits.ts'
import { planMerge, type TextMerge, withAppended } from './text-edits.ts'
import { notSaved, unreadable, writeResult } from './write-errors.ts'
import type { ChangeText, EditNote, PutText, Written } from './write-requests.ts'

export interface WritesPorts extends HostPorts<'clock' | 'offload'> {
  readonly documents: Documents
  /** Loads the note's text; null: already loaded. Rejects with `DiskFailed` if no copy is readable. */
  load(id: NoteId): Promise<void> | null
  /** Why writes are refused now; null: they are allowed. */
  writeBlocker(): ApiError | null
  /** Why purging and forgetting are refused; null or absent: they are allowed. */
  proposalBlocker?(): ApiError | null
  /** Whether the group has no other device. Absent: it has none. */
  isAlone?(): boolean
  /** The newest revision that has this text; null: none is known here. */
  revisionOf?(id: NoteId, text: string): Promise<number | null>
  /** The requesting window. The steps carry its id, so that it can undo them. */
  readonly by?: WindowId
  /** Adds what must be saved together with an edit of a text or a title. */
  amend?(before: Document, after: Document, at: string): Document
  /** Adds to an edit what keeps links on their targets. */
  onWrite?(change: NoteChange, isInBatch: boolean): Document
  /** Lets the repair of links wait for the end of `work`. */
  inBatch?<T>(work: () => Promise<T>): Promise<T>
  /** Each change must pass `checkWithin` for these. */
  readonly notebooks?: NotebookLimit
  /** Why the change would reach beyond the notebooks; null: it would not. */
  checkWithin?(planned: NoteChange, notebooks: NotebookLimit): Promise<ApiError | null>
  /** Set for an assistant, whose changes are recorded before they are made, so that the user can undo them. */
  readonly record?: RecordChange | undefined
  /** Called when a permanent deletion is durable in the outbox. */
  purged?(): void
}

type Result = Outcome<Written, ApiError>

/**
 * Writes from a script or a menu, addressed by note id: each becomes a command in the note's queue. Saved means durable in this
 * device's outbox; applied means committed and in this device's state.
 */
export class Writes {
  readonly #ports: WritesPorts
  #isInBatch = false

  constructor(ports: WritesPorts) {
    this.#ports = ports
  }

  within(notebooks: NotebookLimit): Writes {
    return new Writes({ ...this.#ports, notebooks })
  }

  /** What comes before each change, and may refuse it: the check of a limit, and an assistant's record. Undefined: neither applies. */
  get #admit(): RecordChange | undefined {
    const { notebooks, checkWithin, record } = this.#ports
    if (notebooks === undefined || checkWithin === undefined) return record
    return async (planned) => {
      const error = await checkWithin(planned, notebooks)
      if (error !== null) return fail(error)
      return record?.(planned) ?? ok(async () => undefined)
    }
  }

  /** `id`: the preferred id, used if it is free. */
  async create(note: Omit<Creation, 'at'>, wait: Wait, id: NoteId | null = null): Promise<Result> {
    const { documents } = this.#ports
    const record = this.#admit
    if (record === undefined) return this.#create(note, wait, id)
    const planned = documents.planCreation(note, id)
    if (!planned.ok) return fail(doesNotFit(planned.error))
    const { noteId } = planned.value
    return createRecorded(documents, record, planned.value, {
      create: () => this.#create(note, wait, noteId),
      repeat: () => this.#answerRetry(noteId, wait),
    })
  }

  async #create(note: Omit<Creation, 'at'>, wait: Wait, id: NoteId | null): Promise<Result> {
    const error = this.#ports.writeBlocker()
    if (error !== null) return fail(error)
    const created = this.#ports.documents.create(note, id)
    if (!created.ok) return fail(doesNotFit(created.error))
    return this.#submitNew(created.value, wait)
  }

  /** Creates a note with its versions, from their commands. Its id must be free. No assistant writes so. */
  async recreate(pending: PendingNote, wait: Wait): Promise<Result> {
    const error = this.#ports.writeBlocker()
    if (error !== null) return fail(error)
    return this.#submitNew(this.#ports.documents.openWith(pending), wait)
  }

  #submitNew(open: OpenNote, wait: Wait): Promise<Result> {
    return this.#submitChange(open, { before: null, after: open.document }, wait)
  }

  /** The writes that `work` makes here count as one, so their links mean what they mean when it has ended. */
  async inBatch<T>(work: () => Promise<T>): Promise<T> {
    this.#isInBatch = true
    try {
      return await (this.#ports.inBatch?.(work) ?? work())
    } finally {
      this.#isInBatch = false
    }
  }

  /** Idempotent: the caller chooses the id, so a retry creates no second note. */
  async createOnce(note: Omit<Creation, 'at'>, wait: Wait, id: NoteId): Promise<Result> {
    return this.#ports.documents.isIdTaken(id)
      ? this.#answerRetry(id, wait)
      : this.create(note, wait, id)
  }

  /** Answers a retry by a caller that missed the first response. */
  async #answerRetry(id: NoteId, wait: Wait): Promise<Result> {
    const { documents } = this.#ports
    const committed = documents.committedPosition(id)
    if (committed !== null) return ok({ state: 'applied', id, ...committed, isRepeat: true })
    const open = documents.find(id)
    if (open === null) return fail(noSuchNote)
    const written = await this.#submit(open, open.document, wait)
    return written.ok && written.value.state === 'applied'
      ? ok({ ...written.value, isRepeat: true })
      : written
  }

  putText(id: NoteId, request: PutText, wait: Wait): Promise<Result> {
    const isLive = this.#isLive(id)
    const text = offloadEdit(this.#ports.offload, (now) => planText(now, { ...request, isLive }))
    const edit: Edit = (document, at) => {
      const after = text(document, at)
      if (after instanceof Promise || !after.ok) return after
      return withNoteEdit(document, after.value, request, at)
    }
    return this.#edit(id, wait, edit, this.#amender(request.keepsPatchedTags))
  }

  /** Replaces the text by one that the note had before. */
  restoreText(id: NoteId, body: string, wait: Wait): Promise<Result> {
    return this.#edit(id, wait, restorationEdit(this.#ports.offload, body))
  }

  mergeText(id: NoteId, merge: TextMerge, wait: Wait): Promise<Result> {
    return this.#merge(id, merge.base, wait, (document, rev) => planMerge(document, merge, rev))
  }

  appendText(id: NoteId, text: string, wait: Wait): Promise<Result> {
    return this.#edit(id, wait, (document, at) => withAppended(document, text, at))
  }

  /** The passage is looked for in the text as it is when the edit is made. */
  replacePassage(id: NoteId, replacement: Replacement, wait: Wait): Promise<Result> {
    const isLive = this.#isLive(id)
    const plan = (document: Document) => {
      const body = withPassageReplaced(document.text, replacement)
      return body.ok ? planText(document, { body: body.value, baseRev: null, isLive }) : body
    }
    return this.#edit(id, wait, offloadEdit(this.#ports.offload, plan))
  }

  changeText(id: NoteId, request: ChangeText, wait: Wait): Promise<Result> {
    const isLive = this.#isLive(id)
    const plan = (document: Document) => planChanges(document, { isLive, ...request })
    return this.#edit(id, wait, offloadEdit(this.#ports.offload, plan))
  }

  /** Merges the changes in an imported file with the edits made to its note. */
  importFile(id: NoteId, file: ImportedFile, wait: Wait): Promise<Result> {
    return this.#merge(id, file.base, wait, (document, rev) => ok(planFile(document, file, rev)))
  }

  edit(id: NoteId, request: EditNote, wait: Wait): Promise<Result> {
    const edit: Edit = (document, at) => {
      const edited = withNoteEdit(document, document, request, at)
      return request.keepsDate ? keepDate(document, edited, at) : edited
    }
    return this.#edit(id, wait, edit)
  }

  /** Trash, restore, purge, or forget older versions everywhere. */
  editMetadata(id: NoteId, edit: MetadataEdit, wait: Wait): Promise<Result> {
    const staysHome = edit.kind === 'purge' || edit.kind === 'forget'
    const error = staysHome ? this.#ports.proposalBlocker?.() : null
    if (error) return Promise.resolve(fail(error))
    return this.#edit(id, wait, (document, at) => {
      const isAlone = this.#ports.isAlone?.() ?? true
      return withMetadataEdits(document, withTrashRecord(document, edit, isAlone), at)
    })
  }

  /** Makes exactly this edit, which deletes older versions. */
  forget(id: NoteId, edit: Edit, wait: Wait): Promise<Result> {
    const error = this.#ports.proposalBlocker?.()
    return error ? Promise.resolve(fail(error)) : this.change(id, edit, wait)
  }

  /** Makes exactly this edit, without the additions of the port `amend`. */
  change(id: NoteId, edit: Edit, wait: Wait): Promise<Result> {
    return this.#edit(id, wait, edit, (_before, after) => after)
  }

  /** Makes this edit, together with the additions of the port `amend`. */
  changeAmended(id: NoteId, edit: Edit, wait: Wait): Promise<Result> {
    return this.#edit(id, wait, edit)
  }

  #isLive(id: NoteId): IsLive {
    return (rev) => this.#ports.documents.isLive(id, rev)
  }

  /** A merge is given its base as a text. The revision of that text is looked up only if the note has changed since. */
  #merge<A extends readonly unknown[], R>(
    id: NoteId,
    base: string | null,
    wait: Wait,
    plan: (document: Document, baseRev: number | null) => Outcome<PlannedEdit<A, R>, ApiError>,
  ): Promise<Result> {
    const { offload, revisionOf } = this.#ports
    // Without a base, the merge starts from the empty text before the creation.
    let baseRev: number | null | undefined = base ? undefined : 0
    const edit = offloadEdit(offload, (document) => plan(document, baseRev ?? null))
    return this.#edit(id, wait, (document, at) => {
      if (baseRev !== undefined || document.text === base || !revisionOf) return edit(document, at)
      return revisionOf(id, base ?? '').then((rev) => {
        baseRev = rev
      })
    })
  }

  /**
   * Makes one edit under the note's write lock. The user may type during any wait, for a thread or for an assistant's record, so the
   * loop then starts again from the current document.
   */
  async #edit(id: NoteId, wait: Wait, change: Edit, amend = this.#amender()): Promise<Result> {
    const { documents, clock } = this.#ports
    const record = this.#admit
    let recorded: { readonly at: string; readonly confirm: Confirm } | undefined
    let made: NoteChange | null = null
    const earlier = documents.writeOrder.enter(id)
    if (earlier !== null) await earlier
    try {
      for (;;) {
        const error = this.#ports.writeBlocker()
        if (error !== null) return fail(error)
        const loading = ensureLoaded(this.#ports, id)
        const unread = loading === null ? null : ((await loading) ?? this.#ports.writeBlocker())
        if (unread !== null) return fail(unread)
        const open = documents.find(id)
        if (open === null) return fail(noSuchNote)
        const at: string = recorded?.at ?? clock.wall()
        const changed = change(open.document, at)
        if (!(changed instanceof Promise) && changed.ok) {
          const amended = amend(open.document, changed.value, at)
          const planned = { before: open.document, after: amended }
          if (record !== undefined && recorded === undefined && amended !== open.document) {
            documents.release(open)
            const confirm = await record(planned)
            if (!confirm.ok) return confirm
            recorded = { at, confirm: confirm.value }
            continue // the edit is made anew, on what was typed meanwhile
          }
          made = planned
          // Not awaited: the document has the edit at once, and the next write need not wait for the group.
          const after = this.#attributeToWindow(open.document, amended)
          return this.#submitChange(open, { ...planned, after }, wait)
        }
        documents.release(open)
        if (!(changed instanceof Promise)) return changed
        await changed
      }
    } finally {
      if (recorded !== undefined) await recorded.confirm(made)
      documents.writeOrder.leave(id)
    }
  }

  #amender(keepsPatchedTags = false): NonNullable<WritesPorts['amend']> {
    return (before, after, at) => {
      const untagged = withoutDroppedTags(before, after, at, keepsPatchedTags)
      return this.#ports.amend?.(before, untagged, at) ?? untagged
    }
  }

  /** Makes the requesting window the author of the new steps, so that they enter its undo history. */
  #attributeToWindow(before: Document, after: Document): Document {
    const { by } = this.#ports
    const first = after.steps.length - (after.version - before.version)
    if (by === undefined || first === after.steps.length) return after
    const steps = after.steps.map((step, at) => (at < first ? step : { ...step, author: by }))
    return { ...after, steps }
  }

  #submitChange(open: OpenNote, change: NoteChange, wait: Wait): Promise<Result> {
    const pinned =
      change.before === change.after ? null : this.#ports.onWrite?.(change, this.#isInBatch)
    return this.#submit(open, pinned ?? change.after, wait)
  }

  /** Saves the edited document, and waits up to `wait.ms` for the group to apply it. */
  async #submit(open: OpenNote, document: Document, wait: Wait): Promise<Result> {
    const { documents } = this.#ports
    const isSame = document.pending === open.document.pending && document.note !== null
    // The write changes nothing. If commands are pending it still waits for them, because it may be a retry of one.
    if (isSame && document.pending.commands.length === 0) {
      documents.release(open)
      const { noteId: id, note } = document
      return ok({ state: 'applied', id, rev: note?.rev ?? 0, index: note?.index ?? 0 })
    }
    let outcome: WriteOutcome | null = null
    let onSettled = (): void => undefined
    const waiter: Waiter = {
      seq: awaitedSeqOf(document),
      settle: (result) => {
        outcome = result
        onSettled()
      },
    }
    // Without a command, the note was purged before it was ever sent.
    if (waiter.seq === 0) outcome = { kind: 'applied', rev: 0, index: 0 }
    else open.waiters.add(waiter)
    try {
      await documents.edit(open, document)
    } catch {
      open.waiters.delete(waiter)
      return fail(notSaved) // the proposer has reported the error
    }
    if (isPurged(document)) this.#ports.purged?.()
    if (outcome === null && wait.ms > 0) {
      await new Promise<void>((resolve) => {
        const stopClock = this.#ports.clock.after(wait.ms, resolve)
        onSettled = () => {
          stopClock()
          resolve()
        }
      })
    }
    open.waiters.delete(waiter)
    documents.release(open)
    return writeResult(document, outcome)
  }
}

/** Loads a note's text, or resolves to the reason why it cannot. Returns null synchronously if it is loaded. */
export function ensureLoaded(
  { load, writeBlocker }: Pick<WritesPorts, 'load' | 'writeBlocker'>,
  id: NoteId,
): Promise<ApiError | null> | null {
  const loading = load(id)
  if (loading === null) return null
  return loading.then(
    () => null,
    (cause) => {
      if (!(cause instanceof DiskFailed)) throw cause
      return writeBlocker() ?? unreadable
    },
  )
}
