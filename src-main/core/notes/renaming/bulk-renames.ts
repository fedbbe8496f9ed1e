import { type NoteId, newEpoch } from '../../../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/base/outcome.ts'
import type { Random } from '../../../../src-shared/base/random.ts'
import { validateNotebook } from '../../../../src-shared/notes/fields.ts'
import { validateTag } from '../../../../src-shared/notes/replicated/command-check.ts'
import type { NameChange } from '../../../../src-shared/notes/replicated/renaming.ts'
import { type Document, draftOfDocument } from '../../../logic/edits/document.ts'
import { changesIn, withMoves } from '../../../logic/edits/moves.ts'
import { isMove, usesNames } from '../../../logic/edits/preconditions.ts'
import { unsealedOf } from '../../../logic/edits/queue.ts'
import { encodeRename } from '../../../logic/replicated/command-codec.ts'
import { isSoleMember, usesFormat2 } from '../../../logic/replicated/format.ts'
import type { ConditionWaiter } from '../../../logic/scheduling/condition-waiter.ts'
import type { ApiError } from '../../requests/errors.ts'
import type { Wait } from '../../requests/wait.ts'
import type { Documents } from '../documents/documents.ts'
import { resendMs } from '../documents/proposer.ts'
import { listFile, StoredList, type StoredListPorts } from '../stored-list.ts'
import { doesNotFit } from '../writes/metadata-edit.ts'
import { LateArrivals, type LateArrivalsPorts } from './late-arrivals.ts'
import { LateTexts } from './late-texts.ts'
import {
  notStored,
  type RenameJob,
  renameJobSchema,
  renameJobsMax,
  tooManyRenames,
} from './rename-job.ts'
import { type RenameRequest, RenameRequests } from './rename-requests.ts'

export interface RenamesPorts extends StoredListPorts, LateArrivalsPorts {
  readonly random: Random
  readonly conditions: ConditionWaiter
  readonly documents: Pick<Documents, 'get' | 'withPending'>
  /** Why writes are refused now; null: they are allowed. */
  writeBlocker(): ApiError | null
  isLed(): boolean
  /** Resolves to true when this device has applied everything that was committed before the call. */
  catchUp(): Promise<boolean>
  propose(entry: Uint8Array): void
  /** Commands that `isRenaming` held back may be proposed. */
  released(): void
}

/** `notes`: those that had the name on this device. `index`: the log has the rename up to here; null: it is only saved. */
export interface RenamedNames {
  readonly notes: readonly NoteId[]
  readonly index: number | null
}

export const renameJobsFile = listFile('renames.json', renameJobSchema)

/**
 * Renames of notebooks and tags that are made on this device. Each is stored, and shown at once through a move on each note. When
 * the group is reached, one entry of format 2 takes the place of the moves; in format 1 the moves are sent.
 */
export class BulkRenames {
  readonly #ports: RenamesPorts
  readonly #jobs: StoredList<RenameJob>
  readonly requests: RenameRequests
  readonly lateArrivals: LateArrivals
  readonly lateTexts: LateTexts
  /** Renames are queued one at a time, because each works on the result of the one before. */
  #queue: Promise<unknown> = Promise.resolve()
  #isSending = false
  #retryAt = 0

  constructor(ports: RenamesPorts) {
    this.#ports = ports
    this.#jobs = new StoredList(ports, renameJobsFile)
    this.requests = new RenameRequests(ports)
    this.lateArrivals = new LateArrivals(ports, this.#jobs)
    this.lateTexts = new LateTexts(ports)
  }

  /** Call after the outbox was resumed. Completes a rename that a crash interrupted. */
  async open(): Promise<void> {
    await this.requests.open()
    await this.#jobs.open()
    for (const job of this.#unsent) this.lateTexts.made(job.id, job.checked)
    for (const job of this.#jobs.items) {
      await this.requests.remove(job.id)
      if (job.stage === 'moving') await this.#move(job)
    }
    if (!this.isRenaming) this.#ports.released()
  }

  async settled(): Promise<void> {
    await Promise.all([this.requests.settled(), this.#jobs.settled()])
  }

  /** Whether a rename has not reached the group yet, or may not have. */
  get isRenaming(): boolean {
    return !this.#jobs.isOpen || this.#unsent.length > 0
  }

  /**
   * Whether a rename has to reach the log before the note's new commands, because they use its old name again. If another device
   * carried them there first, the rename would move the note.
   */
  mustPrecede(document: Document): boolean {
    if (!this.isRenaming) return false
    if (!unsealedOf(document.pending).some((each) => usesNames(each) && !isMove(each))) return false
    if (!this.#jobs.isOpen) return true
    const draft = draftOfDocument(document)
    return draft !== null && this.#unsent.some((job) => changesIn(draft, job).length > 0)
  }

  get #unsent(): readonly RenameJob[] {
    return this.#jobs.items.filter(({ stage }) => stage !== 'watching')
  }

  async rename(
    change: NameChange | RenameRequest,
    wait: Wait,
  ): Promise<Outcome<RenamedNames, ApiError>> {
    const { conditions, documents, applied } = this.#ports
    const queuing = this.#queue.then(() => this.#begin(change))
    this.#queue = queuing.catch(() => undefined) // the caller gets the error
    const queued = await queuing
    if (!queued.ok) return queued
    const { id, notes } = queued.value
    void this.#send()
    const moving = [...notes]
    const isApplied = (): boolean => {
      if (this.#unsent.some((job) => job.id === id)) return false
      for (let last = moving.at(-1); last !== undefined; last = moving.at(-1)) {
        if (documents.get(last)?.pending.commands.some(isMove)) return false
        moving.pop()
      }
      return true
    }
    const index = (await conditions.until(isApplied, wait.ms)) ? applied() : null
    this.lateArrivals.tick()
    return ok({ notes, index })
  }

  tick(): void {
    void this.#send()
    this.lateArrivals.tick()
  }

  async #begin(
    change: NameChange | RenameRequest,
  ): Promise<Outcome<{ readonly id: string; readonly notes: readonly NoteId[] }, ApiError>> {
    const { writeBlocker, random, clock, state, applied } = this.#ports
    const error = writeBlocker() ?? this.#renameBlocker(change)
    if (error !== null) return fail(error)
    const { what, from, to } = change
    const id = 'id' in change ? change.id : newEpoch(random)
    if (from === to) return ok({ id, notes: [] })
    const job: RenameJob = {
      id,
      what,
      from,
      to,
      at: clock.wall(),
      seen: state().renames.at(-1)?.index ?? 0,
      stage: 'moving',
      checked: applied(),
      visibleAt: null,
      knownSince: {},
    }
    this.lateTexts.made(id, job.checked)
    // The oldest are dropped, and those are being watched: `#renameBlocker` limits the others.
    if (!(await this.#jobs.update((jobs) => [...jobs, job].slice(-2 * renameJobsMax)))) {
      return fail(notStored)
    }
    await this.requests.remove(id)
    return ok({ id, notes: await this.#move(job) })
  }

  #renameBlocker(change: NameChange): ApiError | null {
    const validate = change.what === 'tag' ? validateTag : validateNotebook
    const names = [...this.#covered(change).values()].flat().map(({ to }) => to)
    for (const name of new Set([change.from, change.to, ...names])) {
      const error = validate(name)
      if (error !== null) return doesNotFit(error)
    }
    return this.#unsent.length < renameJobsMax ? null : tooManyRenames
  }

  /** The names that change in each note, as this device shows it. */
  #covered(change: NameChange): ReadonlyMap<NoteId, readonly NameChange[]> {
    const covered = new Map<NoteId, readonly NameChange[]>()
    for (const note of this.#ports.state().notes.values()) {
      covered.set(note.id, changesIn(note, change))
    }
    for (const document of this.#ports.documents.withPending()) {
      const draft = draftOfDocument(document)
      covered.set(document.noteId, draft === null || draft.purged ? [] : changesIn(draft, change))
    }
    return new Map([...covered].filter(([, changes]) => changes.length > 0))
  }

  /** If the disk refuses a move, the move stays in memory like any edit, and the rename goes on. */
  async #move(job: RenameJob): Promise<readonly NoteId[]> {
    const covered = [...this.#covered(job)]
    const moving = covered.map(([id, changes]) =>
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
    await Promise.all(moving)
    if (this.#ports.writeBlocker() === null) await this.#reach(job, 'waiting')
    return covered.map(([id]) => id)
  }

  /** Hands the oldest unsent rename to the group. */
  async #send(): Promise<void> {
    const { clock, isLed, conditions, released } = this.#ports
    const [job] = this.#unsent
    if (job === undefined || this.#isSending || !isLed() || clock.now() < this.#retryAt) return
    this.#isSending = true
    await this.#queue // its moves are queued then
    const isSent = await this.#trySending(job)
    this.#isSending = false
    if (!isSent) return
    conditions.check()
    if (this.isRenaming) return this.#send()
    released()
  }

  async #trySending(job: RenameJob): Promise<boolean> {
    const { state, catchUp, propose, conditions, selfId } = this.#ports
    const isInLog = () => state().renames.some(({ id }) => id === job.id)
    // The members, and the formats that they read, may have changed while this device was offline.
    if (!(await catchUp())) return false
    if (!isInLog() && usesFormat2(state())) {
      propose(encodeRename({ ...job, kind: 'names.rename', client: selfId }, job.seen))
      if (!(await conditions.until(isInLog, resendMs))) return false
    }
    return this.#reach(job, isInLog() || isSoleMember(state()) ? 'done' : 'watching')
  }

  async #reach({ id }: RenameJob, stage: RenameJob['stage'] | 'done'): Promise<boolean> {
    const isStored = await this.#jobs.update((jobs) =>
      jobs.flatMap((job) => (job.id !== id ? [job] : stage === 'done' ? [] : [{ ...job, stage }])),
    )
    if (!isStored) this.#retryAt = this.#ports.clock.now() + resendMs
    return isStored
  }
}
