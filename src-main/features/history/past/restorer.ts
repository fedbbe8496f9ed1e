/**
 * Restores notes to a past moment, and undoes such a restoration [H14]. Both write ordinary new edits, so they replicate like any
 * others and the history loses nothing.
 */

import { compareCodeUnits } from '../../../../src-shared/basics/compare.ts'
import { type NoteId, newNoteId } from '../../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { FileInfo } from '../../../../src-shared/ipc/files.ts'
import {
  isGoneForGood,
  type PastChange,
  type PastFileChange,
  type Restored,
  type RestoreScope,
} from '../../../../src-shared/ipc/past.ts'
import type { TextChange } from '../../../../src-shared/merging/undoing.ts'
import type { FieldMap } from '../../../../src-shared/notes/replicated/field-map.ts'
import type { ReturningLinks, Surroundings } from '../../../core/link-keeping/returning-links.ts'
import { withMetadataEdits, withTrashRecord } from '../../../core/notes/writes/metadata-edit.ts'
import { type Edit, offloadEdit } from '../../../core/notes/writes/planned-edit.ts'
import { pushRestoration, restorationEdit } from '../../../core/notes/writes/restoring.ts'
import type { Writes } from '../../../core/notes/writes/writes.ts'
import type { HostPorts } from '../../../core/ports/host-ports.ts'
import { type ApiError, failWith, noSuchNote, type Result } from '../../../core/requests/errors.ts'
import {
  type Content,
  contentIn,
  revertContent,
  withContent,
} from '../../../core/undoing/contents.ts'
import { revertByMerge } from '../../../core/undoing/reverted-texts.ts'
import { UndoTable } from '../../../core/undoing/undo-table.ts'
import { type Document, dataKindOfDocument, rewritesOf } from '../../../logic/edits/document.ts'
import { conflictWithoutSides, revAfter } from '../../../logic/edits/queue.ts'
import { isEditedByOthers } from '../current-text.ts'
import { oldestShownRev } from '../forgotten-versions.ts'
import { versionDeleted } from '../history-view.ts'
import { versionUnavailable } from '../lost-versions.ts'
import {
  type ChangePorts,
  hasPendingText,
  notesChangedSince,
  planRestore,
  type RestorePlan,
} from './changes.ts'
import { type FilePlan, fileAt, planFiles, restoreFile, undoFile } from './past-files.ts'
import { missingPastError, type PastNotes } from './past-notes.ts'

/** Older restorations can no longer be undone, because each keeps the texts that it replaced. */
export const undoableMax = 10
/** Notes that are written at a time. They share their writes to the disk. */
const batchSize = 64

export interface RestorerPorts extends ChangePorts, HostPorts<'random' | 'offload'> {
  past(): PastNotes
  writes(): Writes
  /** Waits briefly for the edits in flight to be committed. */
  settle(): Promise<unknown>
  /** The note's links mean what they open when the batch has ended. */
  onRestored(id: NoteId): void
  /** Null: the note has no history. */
  returningLinks(
    id: NoteId,
    rev: number,
    surroundings: Surroundings,
  ): Promise<ReturningLinks | null>
  /** Lets the settings that name a notebook follow its notes. `then`: the fields of all notes at the moment. Resolves to the undo. */
  restoreSettings(
    then: readonly FieldMap[],
    moves: readonly { readonly from: string | null; readonly to: string | null }[],
  ): Result<() => Result<null>>
}

export interface RestoreRequest {
  readonly index: number
  readonly scope: RestoreScope
  /** The notes of the preview that the user has accepted. No other note is touched. */
  readonly ids: readonly NoteId[]
  /** Likewise, the paths of its attachments. */
  readonly files?: readonly string[] | undefined
  /** Whether to replace pending text too. No moment shows it, but it stays a version of its note. */
  readonly replacesWaiting: boolean
}

/** What a restoration changed in one note, kept for the undo. */
interface NoteRestoration {
  readonly id: NoteId
  readonly before: Content
  readonly after: Content
  /** The revision that has the text of `before`. */
  readonly rev: number
}

interface Restoration {
  readonly steps: readonly NoteRestoration[]
  readonly files: readonly FilePlan[]
  /** The notes that are as they were, among the names of that time. */
  readonly inPlace: readonly NoteId[]
  readonly undoSettings: (() => Result<null>) | null
}

/** The value is null if the note needed no change. */
type NoteOutcome = Outcome<NoteRestoration | null, ApiError>

export class Restorer {
  readonly #ports: RestorerPorts
  readonly #undoable = new UndoTable<Restoration>(undoableMax)

  constructor(ports: RestorerPorts) {
    this.#ports = ports
  }

  /** Lists what restoring would change, with the most recently edited notes first. */
  async changes(index: number, scope: RestoreScope): Result<readonly PastChange[]> {
    await this.#ports.settle()
    const past = this.#ports.past()
    const collection = await past.at({ index })
    if (!collection.ok) return collection
    const slice = past.timelines.slices()
    const changes: PastChange[] = []
    for (const id of notesChangedSince(past, collection.value)) {
      const plan = await planRestore(past, this.#ports, collection.value, scope, id)
      if (plan !== null) changes.push(plan.change)
      await slice()
    }
    const dateOf = ({ id }: PastChange) => this.#ports.view.metadata(id)?.updatedAt ?? ''
    return ok(changes.sort((a, b) => compareCodeUnits(dateOf(b), dateOf(a))))
  }

  async fileChanges(index: number, scope: RestoreScope): Result<readonly PastFileChange[]> {
    const past = this.#ports.past()
    const collection = await past.at({ index })
    if (!collection.ok) return collection
    return ok((await planFiles(past, collection.value, scope)).map(({ change }) => change))
  }

  /** What a link of the note showed at the moment. Content that is on another device is fetched first. */
  async file(index: number, id: NoteId, link: string): Result<FileInfo | null> {
    const past = this.#ports.past()
    const collection = await past.at({ index })
    if (!collection.ok) return collection
    const { attachments } = past.ports
    const file = fileAt(past, collection.value, id, link)
    if (file === null) return ok(null)
    await attachments.fetchNow(file.hash)
    return ok(attachments.info(file))
  }

  /** The text that `restore` would write, whose links are spelled for today's names. `text` is the note's at the moment. */
  async textToWrite(
    { index, scope, ids }: Pick<RestoreRequest, 'index' | 'scope' | 'ids'>,
    id: NoteId,
    text: string,
  ): Promise<string> {
    const past = this.#ports.past()
    const collection = await past.at({ index })
    if (!collection.ok || scope.kind === 'all') return text
    const plan = await planRestore(past, this.#ports, collection.value, scope, id)
    const returning = plan && (await this.#returningLinks(plan, new Set(ids)))
    return returning?.respelled(text) ?? text
  }

  /** Goes on after a note or an attachment has failed, and fails only if none was restored. Resolves when the edits are saved on this device. */
  async restore(request: RestoreRequest): Result<Restored> {
    const { index, scope, ids, replacesWaiting } = request
    await this.#ports.settle()
    const past = this.#ports.past()
    const collection = await past.at({ index })
    if (!collection.ok) return collection
    const wanted = new Set(ids)
    // A link may be spelled as it was then, and have got another target since.
    const others = scope.kind === 'all' ? notesChangedSince(past, collection.value) : []
    const all = [...new Set([...ids, ...others])]
    const inPlace: NoteId[] = []
    const { steps, errors } = await this.#writeInBatches(all, inPlace, async (id, writes) => {
      const plan = await planRestore(past, this.#ports, collection.value, scope, id)
      if (plan !== null && !wanted.has(id)) return ok(null)
      const returning =
        plan && scope.kind !== 'all' ? await this.#returningLinks(plan, wanted) : null
      const done =
        plan === null ? ok(null) : await this.#restoreNote(writes, plan, returning, replacesWaiting)
      if (done.ok && scope.kind !== 'note' && !plan?.isAlone) inPlace.push(id)
      return done
    })
    const moves = steps
      .map(({ before, after }) => ({ from: before.notebook, to: after.notebook }))
      .filter(({ from, to }) => from !== to)
    const then = collection.value.notes.map(({ fields }) => fields)
    const settings =
      scope.kind === 'note' || moves.length === 0
        ? ok(null)
        : await this.#ports.restoreSettings(then, moves)
    if (!settings.ok) errors.push(settings.error)
    const undoSettings = settings.ok ? settings.value : null
    const accepted = new Set(request.files)
    const files: FilePlan[] = []
    for (const plan of accepted.size === 0 ? [] : await planFiles(past, collection.value, scope)) {
      if (!accepted.has(plan.change.path) || isGoneForGood(plan.change)) continue
      const restored = await restoreFile(past.ports.attachments, plan)
      if (restored.ok) files.push(plan)
      else errors.push(restored.error)
    }
    const [error = null] = errors
    if (steps.length + files.length === 0 && error !== null) return fail(error)
    const undo = newNoteId(this.#ports.random)
    this.#undoable.add(undo, { steps, files, inPlace, undoSettings })
    return ok({ undo, restored: steps.length, files: files.length, failed: errors.length, error })
  }

  /** Keeps what was changed after the restoration. Fails with the first error, after it has tried every note. */
  async undo(undo: string): Result<null> {
    const restoration = this.#undoable.take(undo)
    if (restoration === undefined) {
      return failWith(
        'not-now',
        message(
          'past.undo-gone',
          'This can no longer be undone. Go back in time to just before it instead.',
        ),
      )
    }
    const { steps, inPlace } = restoration
    const { errors } = await this.#writeInBatches(steps, inPlace, (step, writes) =>
      this.#undoNote(writes, step),
    )
    const settings = await restoration.undoSettings?.()
    if (settings?.ok === false) errors.push(settings.error)
    for (const plan of restoration.files) {
      const undone = await undoFile(this.#ports.past().ports.attachments, plan)
      if (!undone.ok) errors.push(undone.error)
    }
    const [error] = errors
    return error === undefined ? ok(null) : fail(error)
  }

  /** All count as one write, because the links in the texts were written for the names that come back with them. */
  async #writeInBatches<Item>(
    items: readonly Item[],
    inPlace: readonly NoteId[],
    write: (item: Item, writes: Writes) => Promise<NoteOutcome>,
  ) {
    const writes = this.#ports.writes()
    const steps: NoteRestoration[] = []
    const errors: ApiError[] = []
    await writes.inBatch(async () => {
      for (let from = 0; from < items.length; from += batchSize) {
        const batch = items.slice(from, from + batchSize)
        for (const result of await Promise.all(batch.map((item) => write(item, writes)))) {
          // A note that was deleted permanently meanwhile stays deleted.
          if (!result.ok && result.error !== noSuchNote) errors.push(result.error)
          if (result.ok && result.value !== null) steps.push(result.value)
        }
        await this.#ports.offload.pause()
      }
      for (const id of inPlace) this.#ports.onRestored(id)
    })
    return { steps, errors }
  }

  async #restoreNote(
    writes: Writes,
    plan: RestorePlan,
    returning: ReturningLinks | null,
    replacesWaiting: boolean,
  ): Promise<NoteOutcome> {
    const { change, target, isAlone } = plan
    const error = missingPastError(change)
    if (error !== null) return fail(error)
    if (target === null && change.kind === 'deleted') return fail(versionDeleted)
    if (target === null)
      return fail(await versionUnavailable(this.#ports.past().ports.fetcher, change.id))
    const text = target.text && returning ? returning.respelled(target.text) : target.text
    const replace = restorationEdit(this.#ports.offload, text ?? '')
    const editText: Edit = (document, at) => {
      if (text === undefined || text === document.text) return ok(document)
      return hasPendingText(document) && !replacesWaiting
        ? fail(unsyncedEditsError)
        : replace(document, at)
    }
    const targetOf = (now: Content) => ({ ...now, ...target, text: text ?? now.text })
    const written = await this.#write(writes, change.id, editText, targetOf, isAlone)
    if (written.ok) await returning?.pinMissing()
    return written
  }

  /** A note or a notebook comes back among today's names of all other notes. */
  async #returningLinks(
    { change, target, isAlone, rev }: RestorePlan,
    restored: ReadonlySet<NoteId>,
  ): Promise<ReturningLinks | null> {
    if (rev === undefined || !change.aspects.includes('text')) return null
    const surroundings = { notebook: target?.notebook, ...(!isAlone && { restored }) }
    return this.#ports.returningLinks(change.id, rev, surroundings)
  }

  #undoNote(writes: Writes, { id, before, after, rev }: NoteRestoration): Promise<NoteOutcome> {
    const change = { before: before.text, after: after.text }
    const merge = offloadEdit(this.#ports.offload, (document) =>
      ok(planUndo(document, change, rev)),
    )
    const editText: Edit = (document, at) => {
      if (before.text === after.text) return ok(document)
      const isDeleted = document.note !== null && rev < oldestShownRev(document.note, document)
      return isDeleted ? fail(versionDeleted) : merge(document, at)
    }
    return this.#write(writes, id, editText, (now) => revertContent(now, before, after))
  }

  async #write(
    writes: Writes,
    id: NoteId,
    editText: Edit,
    targetOf: (now: Content) => Content,
    isAlone = false,
  ): Promise<NoteOutcome> {
    const made: { step?: NoteRestoration } = {}
    const edit: Edit = (document, at) => {
      const now = contentIn(document)
      if (now === null) return fail(noSuchNote)
      const target = targetOf(now)
      // The note leaves Trash before it is edited, or other devices would report an edit of a trashed note.
      const untrashEdits = target.trashed
        ? []
        : withTrashRecord(document, { kind: 'restore' }, true)
      const untrashed = withMetadataEdits(document, untrashEdits, at)
      const edited = untrashed.ok ? editText(untrashed.value, at) : untrashed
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

/** Plans the merge that undoes `change`, as work that a thread can run. `rev` is the revision before the change. */
function planUndo(document: Document, change: TextChange, rev: number) {
  const { text, client } = document
  const isShared = isEditedByOthers(document, client, rev)
  const args: Parameters<typeof revertByMerge> = [
    change,
    text,
    rewritesOf(document),
    isShared,
    dataKindOfDocument(document),
  ]
  const finish = (now: Document, result: ReturnType<typeof revertByMerge>, at: string) => {
    const merged = result.hasConflict ? conflictWithoutSides(revAfter(now.pending)) : undefined
    return pushRestoration(now, { changes: result.changes, merged }, at)
  }
  return {
    work: revertByMerge,
    args,
    length: Math.max(text.length, change.before.length),
    finish,
  }
}

const unsyncedEditsError: ApiError = userError(
  'not-now',
  message('past.waiting', 'A note has edits that haven’t synced yet, so it was left as it is.'),
)
