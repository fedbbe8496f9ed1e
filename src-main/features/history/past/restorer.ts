/** Restores notes to a moment by ordinary edits, and takes that back [H14]. */

import { compareCodeUnits } from '../../../../src-shared/base/compare.ts'
import { type NoteId, newNoteId } from '../../../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/base/outcome.ts'
import type { Random } from '../../../../src-shared/base/random.ts'
import { userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { PastChange, Restored, RestoreScope } from '../../../../src-shared/ipc/past.ts'
import type { TextChange } from '../../../../src-shared/merging/undoing.ts'
import { withMetadataEdits, withTrashRecord } from '../../../core/notes/writes/metadata-edit.ts'
import { type Edit, offloaded } from '../../../core/notes/writes/planned-edit.ts'
import { pushRestoration, restoringText } from '../../../core/notes/writes/restoring.ts'
import type { Writes } from '../../../core/notes/writes/writes.ts'
import { type ApiError, failWith, noSuchNote, type Result } from '../../../core/requests/errors.ts'
import { type Content, contentIn, undone, withContent } from '../../../core/undoing/contents.ts'
import { revertedByMerge } from '../../../core/undoing/reverted-texts.ts'
import { UndoTable } from '../../../core/undoing/undo-table.ts'
import { type Document, dataKindOfDocument, rewritesOf } from '../../../logic/edits/document.ts'
import { revAfter, withoutSides } from '../../../logic/edits/queue.ts'
import type { Offload } from '../../../logic/scheduling/offload.ts'
import { isEditedByOthers } from '../current-text.ts'
import { forgotten, notHere } from '../history-view.ts'
import { oldestShownRev } from '../past-texts.ts'
import { type ChangePorts, hasWaitingText, type Plan, planOf, touchedSince } from './changes.ts'
import { arrivedLater, type PastNotes } from './past-notes.ts'

/** Older restorations can no longer be undone, because each keeps the texts that it replaced. */
export const undoableMax = 10
/** Notes that are written at a time. They share their writes to the disk. */
const batchSize = 64

export interface RestorerPorts extends ChangePorts {
  readonly offload: Offload
  readonly random: Random
  past(): PastNotes
  writes(): Writes
  /** Gives the edits that are on their way a moment to be committed. */
  settle(): Promise<unknown>
}

export interface RestoreRequest {
  readonly index: number
  readonly scope: RestoreScope
  /** The notes of the preview that the user has accepted. No other note is touched. */
  readonly ids: readonly NoteId[]
  /** Also replace text that has no version yet. */
  readonly replacesWaiting: boolean
}

interface Step {
  readonly id: NoteId
  readonly before: Content
  readonly after: Content
  /** The revision that has the text of `before`. */
  readonly rev: number
}

/** Null: nothing was to do. */
type Stepped = Outcome<Step | null, ApiError>

export class Restorer {
  readonly #ports: RestorerPorts
  readonly #undoable = new UndoTable<readonly Step[]>(undoableMax)

  constructor(ports: RestorerPorts) {
    this.#ports = ports
  }

  /** The preview, with the latest edits first. */
  async changes(index: number, scope: RestoreScope): Result<readonly PastChange[]> {
    await this.#ports.settle()
    const past = this.#ports.past()
    const collection = await past.at({ index })
    if (!collection.ok) return collection
    const slice = past.timelines.slices()
    const changes: PastChange[] = []
    for (const id of touchedSince(past, collection.value)) {
      const plan = await planOf(past, this.#ports, collection.value, scope, id)
      if (plan !== null) changes.push(plan.change)
      await slice()
    }
    const dateOf = ({ id }: PastChange) => this.#ports.view.metadata(id)?.updatedAt ?? ''
    return ok(changes.sort((a, b) => compareCodeUnits(dateOf(b), dateOf(a))))
  }

  /** Tries every note. Resolves when all are saved here. */
  async restore({ index, scope, ids, replacesWaiting }: RestoreRequest): Result<Restored> {
    await this.#ports.settle()
    const past = this.#ports.past()
    const collection = await past.at({ index })
    if (!collection.ok) return collection
    const { steps, errors } = await this.#each([...new Set(ids)], async (id) => {
      const plan = await planOf(past, this.#ports, collection.value, scope, id)
      return plan === null ? ok(null) : this.#restoreNote(plan, replacesWaiting)
    })
    const [error = null] = errors
    if (steps.length === 0 && error !== null) return fail(error)
    const undo = newNoteId(this.#ports.random)
    this.#undoable.add(undo, steps)
    return ok({ undo, restored: steps.length, failed: errors.length, error })
  }

  /** Keeps what was changed after the restoration. Fails with the first error, after it has tried every note. */
  async undo(undo: string): Result<null> {
    const steps = this.#undoable.take(undo)
    if (steps === undefined) {
      return failWith(
        'not-now',
        message(
          'past.undo-gone',
          'This can no longer be undone. Go back in time to just before it instead.',
        ),
      )
    }
    const [error] = (await this.#each(steps, (step) => this.#undoNote(step))).errors
    return error === undefined ? ok(null) : fail(error)
  }

  async #each<Item>(items: readonly Item[], write: (item: Item) => Promise<Stepped>) {
    const steps: Step[] = []
    const errors: ApiError[] = []
    for (let from = 0; from < items.length; from += batchSize) {
      for (const result of await Promise.all(items.slice(from, from + batchSize).map(write))) {
        // A note that was deleted permanently meanwhile stays deleted.
        if (!result.ok && result.error !== noSuchNote) errors.push(result.error)
        if (result.ok && result.value !== null) steps.push(result.value)
      }
      await this.#ports.offload.pause()
    }
    return { steps, errors }
  }

  async #restoreNote(
    { change, target, isAlone }: Plan,
    replacesWaiting: boolean,
  ): Promise<Stepped> {
    if (change.arrivedLater) return fail(arrivedLater)
    if (target === null) return fail(change.kind === 'deleted' ? forgotten : notHere)
    const { text } = target
    const replace = restoringText(this.#ports.offload, text ?? '')
    const editText: Edit = (document, at) => {
      if (text === undefined || text === document.text) return ok(document)
      return hasWaitingText(document) && !replacesWaiting ? fail(waiting) : replace(document, at)
    }
    return this.#write(change.id, editText, (now) => ({ ...now, ...target }), isAlone)
  }

  #undoNote({ id, before, after, rev }: Step): Promise<Stepped> {
    const change = { before: before.text, after: after.text }
    const merge = offloaded(this.#ports.offload, (document) => ok(planUndo(document, change, rev)))
    const editText: Edit = (document, at) => {
      if (before.text === after.text) return ok(document)
      const isDeleted = document.note !== null && rev < oldestShownRev(document.note, document)
      return isDeleted ? fail(forgotten) : merge(document, at)
    }
    return this.#write(id, editText, (now) => undone(now, before, after))
  }

  async #write(
    id: NoteId,
    editText: Edit,
    targetOf: (now: Content) => Content,
    isAlone = false,
  ): Promise<Stepped> {
    const writes = this.#ports.writes()
    const made: { step?: Step } = {}
    const edit: Edit = (document, at) => {
      const now = contentIn(document)
      if (now === null) return fail(noSuchNote)
      const target = targetOf(now)
      // It leaves Trash first, or other devices would report an edit there.
      const leaving = target.trashed ? [] : withTrashRecord(document, { kind: 'restore' }, true)
      const outside = withMetadataEdits(document, leaving, at)
      const edited = outside.ok ? editText(outside.value, at) : outside
      if (edited instanceof Promise || !edited.ok) return edited
      made.step = { id, before: now, after: target, rev: revAfter(document.pending) }
      return withContent(document, edited.value, now, target, at, isAlone)
    }
    const written = await writes.change(id, edit, { ms: 0 })
    if (!written.ok) return written
    const { step = null } = made
    if (step === null || !step.after.trashed || step.before.trashed) return ok(step)
    const trashed = await writes.editMetadata(id, { kind: 'trash' }, { ms: 0 })
    return trashed.ok ? ok(step) : trashed
  }
}

/** `rev` has the text before the change. */
function planUndo(document: Document, change: TextChange, rev: number) {
  const { text, client } = document
  const isShared = isEditedByOthers(document, client, rev)
  const args: Parameters<typeof revertedByMerge> = [
    change,
    text,
    rewritesOf(document),
    isShared,
    dataKindOfDocument(document),
  ]
  const finish = (now: Document, result: ReturnType<typeof revertedByMerge>, at: string) => {
    const merged = result.hasConflict ? withoutSides(revAfter(now.pending)) : undefined
    return pushRestoration(now, { changes: result.changes, merged }, at)
  }
  return {
    work: revertedByMerge,
    args,
    length: Math.max(text.length, change.before.length),
    finish,
  }
}

const waiting: ApiError = userError(
  'not-now',
  message('past.waiting', 'A note has edits that haven’t synced yet, so it was left as it is.'),
)
