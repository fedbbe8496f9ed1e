/**
 * Commits the pending changes of attachments once there is a majority, one at a time, in the same way as a change that waits for the
 * group. A change that no longer fits is dropped and reported [P17].
 */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  validatePath,
} from '../../../../src-shared/files/file.ts'
import type { ApiError, Result } from '../../requests/errors.ts'
import type { AttachmentsPorts } from '../attachments-ports.ts'
import type { Conversion } from '../data-notes/conversion.ts'
import { notCommitted, takenError } from '../errors.ts'
import type { FileRenames } from '../file-renames.ts'
import type { PendingChanges } from '../pending/pending-changes.ts'
import { commitWaitMs } from '../pending/ports.ts'
import type { Job } from '../pending/scheduler.ts'
import type { Purges } from '../purges.ts'
import { type DroppedChange, type FileChange, keysOf, subjectOf } from './change.ts'

/** The value has the notes whose links were rewritten. An error means that the change was dropped. */
export type ChangeOutcome = Outcome<readonly NoteId[], ApiError>

/** Renames a file in the group, and repairs the links to it. `features/links` supplies it. */
export interface LinkedRenames {
  /** Resolves when the renames that an earlier run has begun are finished. */
  resumed(): Promise<void>
  rename(file: FileRecord, path: string): Result<readonly NoteId[]>
}

export interface CommitterParts {
  readonly pending: PendingChanges
  readonly renames: Pick<FileRenames, 'reachGroup'>
  readonly purges: Pick<Purges, 'isRescuing'>
  readonly conversion: Pick<Conversion, 'awaitNoteOf'>
  /** Trashes or restores a file that has no pending changes. */
  readonly marks: { markInGroup(file: FileRecord, as: FileRecord['state']): Result<null> }
}

/** The refusals of a rename that are about the new name, and would be repeated. */
const nameErrors: readonly ApiError['kind'][] = ['name-taken', 'malformed', 'does-not-fit']

export class ChangeCommitter implements Job {
  readonly activity = 'committing a change'
  readonly #ports: AttachmentsPorts
  readonly #parts: CommitterParts
  #renames: LinkedRenames | null = null
  /** For the changes whose outcome a caller waits for. Null: there is none yet. */
  readonly #outcomes = new Map<number, ChangeOutcome | null>()
  /** True from when a round has found a majority until it ends. */
  #isCommitting = false

  constructor(ports: AttachmentsPorts, parts: CommitterParts) {
    this.#ports = ports
    this.#parts = parts
    parts.pending.scheduler.schedule(this)
  }

  /** Call once the membership is the device's own. */
  start(renames: LinkedRenames): void {
    this.#renames = renames
  }

  /**
   * Waits `ms` for the outcome of this change, and then for as long as the group is committing changes. Null: it is still pending. A
   * device that knows of no leader waits no longer than `ms`.
   */
  async outcomeOf(number: number, ms: number): Promise<ChangeOutcome | null> {
    const { conditions, mayPropose, isClosed } = this.#ports
    const isOver = (): boolean => this.#outcomes.get(number) !== null
    this.#outcomes.set(number, null)
    this.#parts.pending.scheduler.runIfDue(this)
    await conditions.until(isOver, mayPropose() ? Math.max(ms, commitWaitMs) : ms)
    while (!isOver() && this.#isCommitting && mayPropose() && !isClosed())
      await conditions.until(isOver, commitWaitMs)
    const outcome = this.#outcomes.get(number) ?? null
    this.#outcomes.delete(number)
    return outcome
  }

  isDue(): boolean {
    return this.#renames !== null && this.#next() !== null
  }

  /** Only a round that fails is followed by a pause. */
  async runRound(): Promise<void> {
    const { scheduler } = this.#parts.pending
    let isThrough = false
    try {
      isThrough = this.#renames !== null && (await this.#commitAll(this.#renames))
    } finally {
      this.#isCommitting = false
      if (isThrough) scheduler.schedule(this)
      else scheduler.postpone(this)
    }
  }

  /** Returns false if the group did not answer. */
  async #commitAll(renames: LinkedRenames): Promise<boolean> {
    await renames.resumed()
    if (!(await this.#ports.catchUp())) return false
    this.#isCommitting = true
    for (let next = this.#next(); next !== null; next = this.#next()) {
      const [number, change] = next
      const outcome = await this.#commit(change, renames)
      if (outcome === null) return false
      if (this.#outcomes.has(number)) this.#outcomes.set(number, outcome)
      await this.#parts.pending.changes.finish(number)
      this.#ports.conditions.check()
    }
    return true
  }

  /** The oldest change that can be committed now. The name and the new contents of its file go first, and so do its earlier changes. */
  #next(): readonly [number, FileChange] | null {
    const { mayPropose, writeBlocker, isClosed } = this.#ports
    const { pending, purges } = this.#parts
    if (pending.changes.size === 0 || !mayPropose()) return null
    if (isClosed() || writeBlocker() !== null || purges.isRescuing) return null
    const busy = pending.keysAhead
    for (const entry of pending.changes.waiting()) {
      const keys = keysOf(entry[1])
      if (!keys.some((key) => busy.has(key))) return entry
      for (const key of keys) busy.add(key)
    }
    return null
  }

  /** Null: it has to be tried again. */
  async #commit(change: FileChange, renames: LinkedRenames): Promise<ChangeOutcome | null> {
    const { pending, conversion, marks } = this.#parts
    const { unchanged } = pending.overlay
    const { action } = change
    const found = subjectOf(change, unchanged)
    if (found === null) return this.#dropOutdated(change)
    const file = (await conversion.awaitNoteOf(found)) ?? found
    if (action.kind !== 'rename') {
      const marked = await marks.markInGroup(file, action.kind === 'trash' ? 'trashed' : 'active')
      return marked.ok ? ok([]) : null
    }
    if (file.state === 'trashed') return this.#drop(change, 'file-deleted', file)
    // Also if the file is there already: the links may not have been repaired yet.
    const taken = takenError(unchanged, file, action.to)
    const renamed = taken === null ? await renames.rename(file, action.to) : fail(taken)
    if (renamed.ok) return renamed
    if (!nameErrors.includes(renamed.error.kind)) return null
    await this.#drop(change, 'name-taken', file)
    return renamed
  }

  /** The content that the user saw is gone. That is no news if the file is as the user wanted it anyway. */
  async #dropOutdated(change: FileChange): Promise<ChangeOutcome> {
    const { source, paths, action } = change
    const { unchanged } = this.#parts.pending.overlay
    const found = paths.map((path) => unchanged.at(addressOf({ source, path })))
    const file = found.findLast((each) => each !== null) ?? null
    const isActive = file?.state === 'active'
    const isAsWanted =
      action.kind === 'rename' ? file?.path === action.to : isActive === (action.kind === 'restore')
    return isAsWanted ? ok([]) : this.#drop(change, file ? 'file-changed' : 'file-deleted', file)
  }

  async #drop(
    change: FileChange,
    reason: DroppedChange['reason'],
    file: FileRecord | null,
  ): Promise<ChangeOutcome> {
    const { source, paths, action } = change
    const named = file ?? { source, path: paths.at(-1) ?? '' }
    if (action.kind === 'rename' && file !== null) await this.#keepAsFormerPath(file, action.to)
    this.#ports.log.warn(`files: dropped the ${action.kind} of ${addressOf(named)}: ${reason}`)
    if (!this.#isRenamedAgain(change))
      this.#ports.dropped?.({ action: action.kind, reason, key: fileKey(named) })
    return fail(notCommitted)
  }

  /** Whether the user has given the file yet another name since, so that this one no longer matters. */
  #isRenamedAgain({ at, source, hashes, action }: FileChange): boolean {
    if (action.kind !== 'rename') return false
    return this.#parts.pending.changes.pending.some(
      (later) =>
        later.at > at &&
        later.action.kind === 'rename' &&
        later.source === source &&
        later.paths[0] === action.to &&
        later.hashes.some((hash) => hashes.includes(hash)),
    )
  }

  /** Links that were written to the new name meanwhile keep finding the file, unless another one has that name. */
  async #keepAsFormerPath(file: FileRecord, path: string): Promise<void> {
    const { naming, overlay } = this.#parts.pending
    if (file.note !== undefined || overlay.unchanged.at(fileKey({ ...file, path }))) return
    const marker = overlay.unchanged.paths.markerFor(path, file)
    if (validatePath(marker.path) === null) await naming.assignAll([marker])
  }
}
