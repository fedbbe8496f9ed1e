/** [E21] Carries out every kind of rename as one job, and finishes it after a crash. README.md lists the steps. */

import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { Lock } from '../../../../src-shared/basics/lock.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import type { AssistantConnection } from '../../../../src-shared/ipc/assistants.ts'
import type { RenameProgress } from '../../../../src-shared/ipc/status.ts'
import { isSamePath, type NotePath, namesOf } from '../../../../src-shared/links/note-names.ts'
import type { Attachments } from '../../../core/attachments/attachments.ts'
import type { NewText } from '../../../core/attachments/text-files.ts'
import type { BulkRenames } from '../../../core/notes/renaming/bulk-renames.ts'
import {
  emptyPlan,
  notStored,
  type PathChange,
  type RenameJob,
  type RenamePlan,
  renameJobsMax,
  rewritesAttachments,
  type Subject,
  tooManyRenames,
} from '../../../core/notes/renaming/rename-job.ts'
import { withMetadataEdits } from '../../../core/notes/writes/metadata-edit.ts'
import type { Edit } from '../../../core/notes/writes/planned-edit.ts'
import { notSaved } from '../../../core/notes/writes/write-errors.ts'
import type { ApiError, Result } from '../../../core/requests/errors.ts'
import { shownNoteOf } from '../../../logic/edits/document.ts'
import type { RenamedThings, WholePlan } from './namers.ts'
import type { OnProgress, PlannedRepair, PlanPorts } from './rename-plan.ts'
import { withRepair } from './text-edits.ts'

export type Done = Outcome<unknown, ApiError>
/** The notes outside Trash whose links or tags were rewritten. */
export type Updated = Outcome<readonly NoteId[], ApiError>

/** What differs between the kinds of rename. */
export interface RenameKind {
  /** After a start, the job waits for this, and lets others go first. Absent: it needs no other device. */
  untilPossible?(): Promise<void>
  /** Changes nothing. Absent: a job of this kind is stored with its plan. */
  plan?(onProgress: OnProgress): Result<RenamePlan>
  /** Renames the subject itself, at most once for this job. If that is refused, nothing else is done. Absent: the plan does it. */
  apply?(jobId: string): Promise<Done>
  /** The job's turn is over, whatever its outcome. */
  ended?(): void
  /** The group has the job's edits. A crash before this resolves repeats it. */
  committed?(): Promise<void>
}

export interface RenamesPorts extends PlanPorts {
  readonly clock: Clock
  readonly bulk: BulkRenames
  readonly attachments: Attachments
  /** Resolves when the edit is saved here. */
  write(id: NoteId, edit: Edit, by?: AssistantConnection): Promise<Done>
  /** The plan with what the rename changes in everything that names these things. */
  withNamers(plan: RenamePlan, things: RenamedThings): Promise<WholePlan>
  writeFile(file: NewText): Promise<Done>
  hashOf(path: string): string | undefined
  /** Why writes are refused now; null: they are allowed. */
  writeBlocker(): ApiError | null
  /** Resolves when these notes have no pending edits; false: the membership has ended before. */
  committed(ids: readonly NoteId[]): Promise<boolean>
  newToken(): string
  /** `progress` has changed. */
  progressed(): void
  warn(error: unknown): void
}

interface RunOptions extends Pick<RenameJob, 'by'> {
  /** Makes the change itself, in place of the plan's notebooks. */
  readonly write?: (() => Promise<Done>) | undefined
}

/** A quicker rename shows no progress. */
const quietMs = 300

export class RenameRunner {
  readonly #ports: RenamesPorts
  readonly #kindOf: (subject: Subject) => RenameKind
  readonly #lock = new Lock()
  #isResumed = false
  /** The jobs of an earlier run that wait for a majority. */
  readonly #waiting: Promise<unknown>[] = []
  #requests = 0
  #percent = 0
  #shown: Subject | null = null
  /** The id of the job that is making its edits. */
  running: string | null = null

  constructor(ports: RenamesPorts, kindOf: (subject: Subject) => RenameKind) {
    this.#ports = ports
    this.#kindOf = kindOf
  }

  /** Of the notebook or tag that is being renamed. */
  get progress(): RenameProgress | undefined {
    if (this.#shown === null || !('from' in this.#shown)) return undefined
    const { kind: what, from, to } = this.#shown
    return { what, from, to, percent: this.#percent }
  }

  /** Finishes the jobs that an earlier run left. Those that have begun go first, because the others are planned on their result. */
  resume(): void {
    if (this.#isResumed) return
    this.#isResumed = true
    const { bulk, warn } = this.#ports
    this.inTurn(async () => {
      const jobs = await bulk.log.opened
      await bulk.whenMovesQueued()
      const at = (stage: RenameJob['stage']) => jobs.filter((job) => job.stage === stage)
      for (const job of at('saved')) this.#finish(job, this.#kindOf(job.subject)).catch(warn)
      for (const job of [...at('planned'), ...at('requested')]) {
        const waiting = this.#kindOf(job.subject).untilPossible?.()
        if (waiting === undefined) await this.#continue(job)
        else
          this.#waiting.push(waiting.then(() => this.inTurn(() => this.#continue(job))).catch(warn))
      }
    }).catch(warn)
  }

  /** Resolves when the jobs that an earlier run left are saved or refused, also those that wait for a majority. */
  async resumed(): Promise<void> {
    await this.inTurn(async () => undefined)
    await Promise.all(this.#waiting)
  }

  async #continue(job: RenameJob): Promise<void> {
    const updated = await this.#advance(this.#remainderOf(job), this.#kindOf(job.subject), true)
    if (!updated.ok)
      this.#ports.warn(`an interrupted rename was not finished: ${updated.error.message}`)
  }

  /** Resolves when the rename in progress is saved or refused. */
  async settled(): Promise<void> {
    if (this.#ports.bulk.log.isOpen) await this.#lock.settled()
  }

  /** One rename at a time, each planned on the result of the one before. */
  inTurn<T>(work: () => Promise<T>): Promise<T> {
    this.resume()
    return this.#lock.run(work)
  }

  /** [E30] Stores the job at once, since planning can take seconds, and carries it out in turn. */
  async request(subject: Subject, kind: RenameKind): Promise<Updated> {
    const { bulk, newToken, writeBlocker } = this.#ports
    const error = writeBlocker() ?? (this.#requests < renameJobsMax ? null : tooManyRenames)
    if (error !== null) return fail(error)
    const job: RenameJob = { id: newToken(), subject, stage: 'requested', ...emptyPlan }
    const storing = bulk.log.update(job.id, () => job)
    const work = async () => ((await storing) ? this.#advance(job, kind) : fail(notStored))
    this.#requests++
    return this.inTurn(work).finally(() => this.#requests--)
  }

  /** Call in turn, with a plan for notes. */
  async run(plan: RenamePlan, { write, by }: RunOptions = {}): Promise<Updated> {
    const error = this.#ports.writeBlocker()
    if (error !== null) return fail(error)
    if (by !== undefined && plan.files.length > 0) return fail(rewritesAttachments)
    const job = plannedJob({ id: this.#ports.newToken(), subject: { kind: 'notes' }, by }, plan)
    // Without the file a crash leaves some links unrepaired, and former names keep those working.
    await this.#store(job)
    return this.#advance(job, write === undefined ? {} : { apply: write })
  }

  async #advance(job: RenameJob, kind: RenameKind, isResumed = false): Promise<Updated> {
    const { clock, progressed } = this.#ports
    this.#percent = 0
    this.running = job.id
    const cancelShowing = clock.after(quietMs, () => {
      this.#shown = job.subject
      progressed()
    })
    try {
      const begun = await this.#begin(job, kind)
      const updated = begun.ok ? await this.#edit(begun.value, kind) : begun
      if (updated.ok) return updated
      // What the disk did not take is made at the next start, unless the caller hears that nothing has changed.
      const isOwed = isStopped(updated) && (begun.ok || isResumed || updated.error === notSaved)
      if (!isOwed) await this.#end(job)
      return updated
    } finally {
      this.running = null
      kind.ended?.()
      cancelShowing()
      this.#shown = null
      progressed()
    }
  }

  /** Resolves to the job with its plan, when the subject is renamed. */
  async #begin(job: RenameJob, kind: RenameKind): Result<RenameJob> {
    const planned = job.stage === 'requested' ? await this.#plan(job, kind) : ok(job)
    const applied = planned.ok ? await kind.apply?.(job.id) : undefined
    return applied?.ok === false ? applied : planned
  }

  async #plan(request: RenameJob, kind: RenameKind): Result<RenameJob> {
    await this.#ports.index.read()
    const error = this.#ports.writeBlocker()
    if (error !== null) return fail(error)
    const plan = (await kind.plan?.(this.#progressFrom(0))) ?? ok(emptyPlan)
    if (!plan.ok) return plan
    const job = plannedJob(request, plan.value)
    return (await this.#store(job)) ? ok(job) : fail(this.#ports.writeBlocker() ?? notStored)
  }

  #store(job: RenameJob): Promise<boolean> {
    return this.#ports.bulk.log.update(job.id, () => ({
      ...job,
      changes: job.changes.map(withoutSeenTitle),
      repairs: job.repairs.map(toStored),
    }))
  }

  /** Without the files that are written already, and the notes and files that have changed otherwise since. */
  #remainderOf(job: RenameJob): RenameJob {
    return {
      ...job,
      changes: job.changes.filter(({ id, from, to }) => this.#isAt(id, from) || this.#isAt(id, to)),
      files: job.files.filter(({ path, baseHash }) => this.#ports.hashOf(path) === baseHash),
    }
  }

  async #edit(job: RenameJob, kind: RenameKind): Promise<Updated> {
    const { bulk, writeFile, warn } = this.#ports
    const isApplied = kind.apply !== undefined
    const named = await this.#name(
      isApplied ? job.changes.map(withoutNotebook) : job.changes,
      isApplied,
      job.by,
    )
    if (!named.ok) return named
    // The rename stands if a file cannot be written.
    for (const file of job.files) {
      const written = await writeFile(file).catch(warn)
      if (written?.ok === false) warn(written.error.message)
    }
    const updated = await this.#repair(job)
    if (!updated.ok) return updated
    const repairs = job.repairs.filter((repair) => repair.kind === 'links').map(toStored)
    const saved = { stage: 'saved', repairs, files: [] } as const
    await bulk.log.update(job.id, (stored) => stored && { ...stored, ...saved })
    this.#finish({ ...job, ...saved }, kind).catch(warn)
    return updated
  }

  /** `keepsDate`: another write has made the change, and has set the time of the note's last edit. */
  async #name(
    changes: readonly PathChange[],
    keepsDate: boolean,
    by: RenameJob['by'],
  ): Promise<Done> {
    const results = await Promise.all(
      changes.map(({ id, wishes: edits }) =>
        this.#ports.write(
          id,
          (document, at) => {
            const updatedAt = keepsDate ? shownNoteOf(document)?.updatedAt : undefined
            return withMetadataEdits(
              document,
              updatedAt === undefined ? edits : [...edits, { kind: 'dates', updatedAt }],
              at,
            )
          },
          by,
        ),
      ),
    )
    return results.find((result) => !result.ok && result.error.kind !== 'not-found') ?? ok(null)
  }

  async #repair({ id: jobId, repairs, by }: RenameJob): Promise<Updated> {
    const updated = new Set<NoteId>()
    const slice = this.#ports.slices()
    const onProgress = this.#progressFrom(50)
    const writing: Promise<Done>[] = []
    for (const repair of repairs) {
      const edit: Edit = (document, at) => {
        const after = withRepair(this.#ports, document, repair, jobId, at)
        const isCounted = repair.kind !== 'bases' && !shownNoteOf(document)?.trashed
        if (after.ok && after.value !== document && isCounted) updated.add(repair.id)
        return after
      }
      writing.push(this.#ports.write(repair.id, edit, by))
      onProgress(writing.length, repairs.length)
      await slice()
    }
    const failures = (await Promise.all(writing)).filter((result) => !result.ok)
    // A note that is full keeps its link, which the former name serves. Tags and headings have no former names.
    const isNeeded = repairs.some(
      ({ kind }) => !['links', 'files', 'cards', 'bases'].includes(kind),
    )
    const missed = failures.find(({ error }) => isNeeded && error.kind !== 'not-found')
    return failures.find(isStopped) ?? missed ?? ok([...updated])
  }

  /** Planning and rewriting take about equally long. */
  #progressFrom(percent: 0 | 50): OnProgress {
    return (done, total) => {
      this.#percent = percent + Math.floor((50 * done) / total)
      if (this.#shown !== null) this.#ports.progressed()
    }
  }

  async #finish(job: RenameJob, kind: RenameKind): Promise<void> {
    const { committed, writeBlocker } = this.#ports
    if (!(await committed(job.changes.map(({ id }) => id)))) return
    for (const { id } of job.repairs) if (!(await committed([id]))) return
    await kind.committed?.()
    if (writeBlocker() === null) await this.#end(job)
  }

  async #end({ id }: RenameJob): Promise<void> {
    await this.#ports.bulk.log.update(id, (job) => job && { ...job, ...emptyPlan, stage: 'done' })
  }

  #isAt(id: NoteId, path: NotePath): boolean {
    const note = this.#ports.notes.note(id)
    return note !== null && isSamePath(namesOf(note), path)
  }
}

function plannedJob(
  { id, subject, by }: Pick<RenameJob, 'id' | 'subject' | 'by'>,
  plan: RenamePlan,
): RenameJob {
  const { changes, repairs, files } = plan
  return { id, subject, stage: 'planned', changes, repairs, files, ...(by && { by }) }
}

function toStored(planned: PlannedRepair): PlannedRepair {
  const { ready: _ready, ...repair } = planned
  return repair
}

/** The file has no place for the title that the author saw. */
function withoutSeenTitle(change: PathChange): PathChange {
  const edits = change.wishes.map((edit) =>
    edit.kind === 'title' ? { kind: edit.kind, title: edit.title } : edit,
  )
  return { ...change, wishes: edits }
}

function isStopped(result: Done): boolean {
  return !result.ok && result.error.kind === 'stopped'
}

function withoutNotebook(change: PathChange): PathChange {
  const edits = change.wishes.filter((edit) => edit.kind !== 'set' || edit.field !== 'notebook')
  return { ...change, wishes: edits }
}
