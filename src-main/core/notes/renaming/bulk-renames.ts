import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { DataKind } from '../../../../src-shared/basics/data-kind.ts'
import { type NoteId, newEpoch } from '../../../../src-shared/basics/ids.ts'
import { Lock } from '../../../../src-shared/basics/lock.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { causeOf, TextError } from '../../../../src-shared/i18n/fields.ts'
import { validateNotebook } from '../../../../src-shared/notes/fields.ts'
import { validateTag } from '../../../../src-shared/notes/replicated/command-check.ts'
import type { NameChange } from '../../../../src-shared/notes/replicated/renaming.ts'
import { type Document, shownNoteOf } from '../../../logic/edits/document.ts'
import { changesIn, withMoves } from '../../../logic/edits/moves.ts'
import { isMove, usesNames } from '../../../logic/edits/preconditions.ts'
import { unsealedOf } from '../../../logic/edits/queue.ts'
import { encodeRename } from '../../../logic/replicated/command-codec.ts'
import type { ConditionWaiter } from '../../../logic/scheduling/condition-waiter.ts'
import type { ApiError, Result } from '../../requests/errors.ts'
import type { Wait } from '../../requests/wait.ts'
import type { Documents } from '../documents/documents.ts'
import { resendMs } from '../documents/proposer.ts'
import { doesNotFit } from '../writes/metadata-edit.ts'
import { LateTexts, type LateTextsPorts } from './late-texts.ts'
import type { KnownRename } from './rename-feed.ts'
import { jobOf, notStored, type RenameEntry, renameJobsMax, tooManyRenames } from './rename-job.ts'
import { RenameLog, type RenameLogPorts } from './rename-log.ts'
import { sequelOf } from './sequels.ts'

export interface RenamesPorts extends RenameLogPorts, LateTextsPorts {
  readonly clock: Clock
  readonly conditions: ConditionWaiter
  readonly documents: Pick<Documents, 'get' | 'log' | 'pending' | 'withPending'>
  applied(): number
  /** Why writes are refused now; null: they are allowed. */
  writeBlocker(): ApiError | null
  mayPropose(): boolean
  /** Resolves to true when this device has applied everything that was committed before the call. */
  catchUp(): Promise<boolean>
  propose(entry: Uint8Array): void
  /** Commands that `isRenaming` held back may be proposed. */
  released(): void
}

interface TextRenames {
  /** Carries out a rename with all that names it. Resolves when that is saved. */
  rename(change: NameChange, wait: Wait): Promise<unknown>
  namesInUse(what: NameChange['what']): Promise<readonly string[]>
}

/**
 * Renames a notebook or a tag in all notes, also offline. The rename is stored, and shows at once through a move on each note: a
 * pending command that sets the new name. The moves are held back until there is a leader. The group then gets one rename
 * entry, which withdraws the moves that it covers.
 */
export class BulkRenames {
  readonly #ports: RenamesPorts
  readonly log: RenameLog
  readonly lateTexts: LateTexts
  /** Renames are queued one at a time, because each works on the result of the one before. */
  readonly #lock = new Lock()
  #isSending = false
  #hasAdopted = false
  #retryAt = 0
  /** Set by the feature that renames the texts. */
  texts: TextRenames | null = null

  constructor(ports: RenamesPorts) {
    this.#ports = ports
    this.log = new RenameLog(ports)
    this.lateTexts = new LateTexts(ports)
  }

  /** Call after the outbox was resumed. Completes the moves that a crash interrupted. */
  open(): Promise<void> {
    return this.#lock.run(async () => {
      await this.log.open()
      for (const job of this.unsent) this.lateTexts.recordRename(job)
      for (const job of this.unsent) if (job.stage === 'moving') await this.#move(job)
      if (!this.isRenaming) this.#ports.released()
    })
  }

  /**
   * Takes over the unsent renames of the device's former membership, whose log is this one's up to `sharedIndex`. They are sent once
   * this membership has taken over and is opened again, so that they change no note while it is brought.
   */
  async adopt(entries: readonly RenameEntry[], sharedIndex: number): Promise<void> {
    for (const each of entries) {
      if (this.#ports.state().renames.some(({ id }) => id === each.id)) continue
      this.#hasAdopted = true
      const seen = Math.min(each.seen, sharedIndex)
      const entry = { ...each, seen, checked: Math.min(each.checked, sharedIndex) }
      const isStored = await this.log.update(
        entry.id,
        (job) => job ?? { ...jobOf(entry, 'done'), entry },
      )
      if (!isStored) throw new TextError(causeOf(notStored))
    }
  }

  /** Resolves when the moves of the stored entries are queued. */
  async whenMovesQueued(): Promise<void> {
    await this.#lock.settled()
  }

  /** The latest renames of all devices, in the order in which they take effect. */
  get recent(): readonly KnownRename[] {
    const { renames } = this.#ports.state()
    const waiting = this.log.entries.filter(
      (job) => job.stage === 'waiting' && !renames.some(({ id }) => id === job.id),
    )
    return [...this.unlogged, ...renames, ...waiting]
  }

  /** The latest renames that an earlier release has carried out here by moves alone, without an entry in the log. Oldest first. */
  get unlogged(): readonly RenameEntry[] {
    return this.log.entries.filter(({ stage }) => stage === 'watching' || stage === 'moved')
  }

  /** Changes whenever `recent` gains a rename. */
  get stamp(): string {
    const own = this.log.entries.findLast(({ stage }) => stage !== 'moving')
    return [this.#ports.state().renames.at(-1)?.id, own?.id].join()
  }

  /** Whether a rename has not reached the group yet, or may not have. */
  get isRenaming(): boolean {
    return !this.log.isOpen || this.unsent.length > 0
  }

  /**
   * Whether a rename has to reach the log before the note's new commands, because they use its old name again. If another device
   * carried them there first, the rename would move the note.
   */
  mustPrecede(document: Document): boolean {
    if (!this.isRenaming) return false
    if (!unsealedOf(document.pending).some((each) => usesNames(each) && !isMove(each))) return false
    if (!this.log.isOpen) return true
    const shown = shownNoteOf(document)
    return shown !== null && this.unsent.some((job) => changesIn(shown, job).length > 0)
  }

  /** The renames that have not reached the group. */
  get unsent(): readonly RenameEntry[] {
    return this.log.entries.filter(({ stage }) => stage === 'moving' || stage === 'waiting')
  }

  /** Starts the rename as part of job `id`, unless that was done before. Resolves to the moved notes, once their moves are saved. */
  async rename(
    change: NameChange,
    id = newEpoch(this.#ports.random),
    isMerge?: boolean,
  ): Result<readonly NoteId[]> {
    const moved = await this.#lock.run(() => this.#begin(change, id, isMerge))
    void this.#send()
    return moved
  }

  /** Waits until the rename, its moves and all edits of `edited` are applied, and returns the applied index. Null: timed out. */
  async appliedAt(
    id: string,
    moved: readonly NoteId[],
    edited: readonly NoteId[],
    wait: Wait,
  ): Promise<number | null> {
    const { conditions, documents, applied } = this.#ports
    const left = [...moved]
    const isApplied = (): boolean => {
      if (this.unsent.some((job) => job.id === id)) return false
      for (let last = left.at(-1); last !== undefined; last = left.at(-1)) {
        if (documents.get(last)?.pending.commands.some(isMove)) return false
        left.pop()
      }
      return edited.every((each) => documents.pending(each) === null)
    }
    return (await conditions.until(isApplied, wait.ms)) ? applied() : null
  }

  /** A text that was written at the log index `since`, with the present names of notebooks and tags in its views. */
  async withPresentNames(kind: DataKind | null, text: string, since: number): Promise<string> {
    const { texts } = this
    if (texts === null) return text
    const logged = this.#ports.state().renames.filter(({ index }) => index > since)
    const later = [...logged, ...this.unsent]
    return this.lateTexts.withRenamedViews(kind, text, later, (what) => texts.namesInUse(what))
  }

  tick(): void {
    const { texts } = this
    if (texts !== null && !this.isRenaming)
      void this.lateTexts.settle((what) => texts.namesInUse(what))
    void this.#send()
  }

  async #begin(change: NameChange, id: string, isMerge?: boolean): Result<readonly NoteId[]> {
    const { writeBlocker, clock, state, applied } = this.#ports
    if (this.log.entries.some((entry) => entry.id === id)) return ok([])
    const error = writeBlocker() ?? this.#renameBlocker(change)
    if (error !== null) return fail(error)
    const { what, from, to } = change
    if (from === to) return ok([])
    const entry: RenameEntry = {
      id,
      what,
      from,
      to,
      at: clock.wall(),
      seen: state().renames.at(-1)?.index ?? 0,
      stage: 'moving',
      checked: applied(),
      isMerge,
    }
    this.lateTexts.recordRename(entry)
    const isStored = await this.log.update(id, (job = jobOf(entry, 'done')) => ({ ...job, entry }))
    return isStored ? ok(await this.#move(entry)) : fail(notStored)
  }

  #renameBlocker(change: NameChange): ApiError | null {
    const validate = change.what === 'tag' ? validateTag : validateNotebook
    const names = [...this.#changesByNote(change).values()].flat().map(({ to }) => to)
    for (const name of new Set([change.from, change.to, ...names])) {
      const error = validate(name)
      if (error !== null) return doesNotFit(error)
    }
    return this.unsent.length < renameJobsMax ? null : tooManyRenames
  }

  /** The names that change in each note, as this device shows it. */
  #changesByNote(change: NameChange): ReadonlyMap<NoteId, readonly NameChange[]> {
    const covered = new Map<NoteId, readonly NameChange[]>()
    for (const note of this.#ports.state().notes.values()) {
      covered.set(note.id, changesIn(note, change))
    }
    for (const document of this.#ports.documents.withPending()) {
      const shown = shownNoteOf(document)
      covered.set(document.noteId, shown === null || shown.purged ? [] : changesIn(shown, change))
    }
    return new Map([...covered].filter(([, changes]) => changes.length > 0))
  }

  /** If the disk refuses a move, the move stays in memory like any edit, and the rename goes on. */
  async #move(job: RenameEntry): Promise<readonly NoteId[]> {
    const covered = [...this.#changesByNote(job)]
    const saving = covered.map(([id, changes]) =>
      this.#ports.writes.change(
        id,
        (document) => {
          // After a crash, some notes have their moves already.
          const isMoved = document.pending.commands.some(
            (command) => isMove(command) && command.at === job.at,
          )
          return ok(isMoved ? document : withMoves(document, changes, job.at, job))
        },
        { ms: 0 },
      ),
    )
    await Promise.all(saving)
    if (this.#ports.writeBlocker() === null) await this.#setStage(job, 'waiting')
    return covered.map(([id]) => id)
  }

  /** Hands the oldest unsent rename to the group. */
  async #send(): Promise<void> {
    const { clock, mayPropose, conditions, released } = this.#ports
    const [job] = this.unsent
    if (job === undefined || this.#isSending || this.#hasAdopted) return
    if (!mayPropose() || clock.now() < this.#retryAt) return
    this.#isSending = true
    await this.#lock.settled() // its moves are queued then
    const isSent = await this.#trySending(job)
    this.#isSending = false
    if (!isSent) return
    conditions.check()
    if (this.isRenaming) return this.#send()
    released()
  }

  async #trySending(job: RenameEntry): Promise<boolean> {
    const { state, catchUp, propose, conditions, selfId } = this.#ports
    const isInLog = () => state().renames.some(({ id }) => id === job.id)
    // The entry may have been committed before this device went offline.
    if (!(await catchUp())) return false
    if (!isInLog()) {
      propose(encodeRename({ ...job, kind: 'names.rename', client: selfId }, job.seen))
      if (!(await conditions.until(isInLog, resendMs))) return false
    }
    // Before the stage, so that a crash does not lose it.
    const sequel = sequelOf(job, state().renames, this.unsent.slice(1))
    if (sequel !== null) await this.texts?.rename(sequel, { ms: 0 })
    return this.#setStage(job, 'committed')
  }

  async #setStage({ id }: RenameEntry, stage: RenameEntry['stage']): Promise<boolean> {
    const isStored = await this.log.updateEntry(id, () => ({ stage }))
    if (!isStored) this.#retryAt = this.#ports.clock.now() + resendMs
    return isStored
  }
}
