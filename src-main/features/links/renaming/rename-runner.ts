/**
 * Carries out the plans of renames, and finishes them after a crash. All of it is ordinary edits, which merge with what others
 * type and which every release can apply. A note's former names are saved first, so links work at every point in between.
 */
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/base/outcome.ts'
import { propertyRenameEdits, renamedTag } from '../../../../src-shared/links/inline-tags.ts'
import { repairEdits } from '../../../../src-shared/links/link-repair.ts'
import { isSamePath, type NotePath, namesOf } from '../../../../src-shared/links/note-names.ts'
import { isSameName, isUnderTag } from '../../../../src-shared/notes/scope.ts'
import { propertyTagsOf } from '../../../../src-shared/notes/tags-property.ts'
import type { Renaming } from '../../../core/link-index/name-changes.ts'
import { withMetadataEdits } from '../../../core/notes/writes/metadata-edit.ts'
import type { Edit } from '../../../core/notes/writes/planned-edit.ts'
import { withRewrites } from '../../../core/notes/writes/rewrites.ts'
import { notSaved } from '../../../core/notes/writes/write-errors.ts'
import type { ApiError } from '../../../core/requests/errors.ts'
import { draftOfDocument } from '../../../logic/edits/document.ts'
import { DiskFailed } from '../../../storage/disk/disk.ts'
import type { RenamedHeading } from './heading-plan.ts'
import type { JournalEntry, RenameJournal } from './rename-journal.ts'
import {
  filingOf,
  type NameChange,
  type OnProgress,
  type PlanPorts,
  planRename,
  type RenamePlan,
  type Repair,
  type TagChange,
} from './rename-plan.ts'
import { withFormerName } from './text-edits.ts'

export type Done = Outcome<unknown, ApiError>
/** The notes whose texts were rewritten. */
export type Updated = Outcome<readonly NoteId[], ApiError>

export interface RenamesPorts extends PlanPorts {
  readonly journal: RenameJournal
  /** Resolves when the edit is saved here. */
  write(id: NoteId, edit: Edit): Promise<Done>
  /** Renames the tag where it is a note's property. Resolves when that is saved here. */
  retag(change: TagChange): Promise<Done>
  /** Whether an earlier run has left this rename of a tag as a request, which has changed nothing yet. */
  isLeftAsRequest(change: TagChange): boolean
  /** Why writes are refused now; null: they are allowed. */
  writeBlocker(): ApiError | null
  /** Whether the note has no pending edits. */
  isCommitted(id: NoteId): boolean
  /** Resolves when these notes have no pending edits; false: the membership has ended before. */
  committed(ids: readonly NoteId[]): Promise<boolean>
  /** The log index of the note's last command. */
  indexOf(id: NoteId): number
  appliedIndex(): number
  newToken(): string
  /** Notes have been renamed or moved, and the links in texts are updated. */
  renamed(renaming: Renaming): Promise<void>
  headingRenamed(heading: RenamedHeading): Promise<void>
  warn(error: unknown): void
}

export class RenameRunner {
  readonly #ports: RenamesPorts
  #last: Promise<unknown> = Promise.resolve()
  #isResumed = false

  constructor(ports: RenamesPorts) {
    this.#ports = ports
  }

  /** Finishes the renames that an earlier run left. */
  resume(): void {
    if (this.#isResumed) return
    this.#isResumed = true
    this.inTurn(async () => {
      for (const entry of await this.#ports.journal.open()) await this.#continue(entry)
    }).catch(this.#ports.warn)
  }

  /** Resolves when the rename in progress is saved or refused. */
  async settled(): Promise<void> {
    await this.#last
  }

  /** One rename at a time, each planned on the result of the one before. */
  inTurn<T>(work: () => Promise<T>): Promise<T> {
    this.resume()
    const result = this.#last.then(work)
    this.#last = result.catch(() => undefined) // the caller gets the error
    return result
  }

  /** Call in turn. `write` makes the change itself, in place of the plan's notebooks. If it is refused, nothing else is done. `moved`: see `RenamePlan.witness`. */
  async run(
    planned: RenamePlan,
    write?: () => Promise<Done>,
    moved?: NoteId,
    onProgress?: OnProgress,
  ): Promise<Updated> {
    const { journal, notes, writeBlocker } = this.#ports
    const error = writeBlocker()
    if (error !== null) return fail(error)
    // What is kept holds no text.
    const plan = {
      ...planned,
      witness: moved === undefined ? undefined : { id: moved, filing: filingOf(notes.note(moved)) },
      repairs: planned.repairs.map(({ id, rewrites }) => ({ id, rewrites })),
    }
    // Without the file a crash leaves some links unrepaired, and former names keep those working.
    const number = await this.#onDisk(journal.begin(plan))
    const written = (await write?.()) ?? ok(null)
    const changes = write === undefined ? plan.changes : plan.changes.map(withoutNotebook)
    const named = written.ok ? await this.#name(changes, write !== undefined) : written
    const updated = named.ok ? await this.#repair(planned.repairs, plan.tag, onProgress) : named
    if (number === null) return updated
    const isRejected = !written.ok && written.error !== notSaved
    if (updated.ok) await this.#saved({ number, plan, isSaved: false })
    // What the disk did not take is made at the next start.
    else if (isRejected || !isStopped(updated)) await this.#onDisk(journal.end(number))
    return updated
  }

  /** `keepsDate`: another write has made the change, and has set the time of the note's last edit. */
  async #name(changes: readonly NameChange[], keepsDate = false): Promise<Done> {
    const results = await Promise.all(
      changes.map(({ id, wishes: edits }) =>
        this.#ports.write(id, (document, at) => {
          const updatedAt = keepsDate ? draftOfDocument(document)?.updatedAt : undefined
          return withMetadataEdits(
            document,
            updatedAt === undefined ? edits : [...edits, { kind: 'dates', updatedAt }],
            at,
          )
        }),
      ),
    )
    return results.find((result) => !result.ok && result.error.kind !== 'not-found') ?? ok(null)
  }

  async #repair(
    repairs: readonly Repair[],
    tag?: TagChange,
    onProgress?: OnProgress,
  ): Promise<Updated> {
    const renamed = tag && ((name: string) => renamedTag(name, tag.from, tag.to))
    const updated: NoteId[] = []
    const slice = this.#ports.slices()
    const writing: Promise<Done>[] = []
    for (const { id, rewrites, ready, editsOf } of repairs) {
      const edit: Edit = (document, at) => {
        const { text } = document
        const edits =
          ready?.text === text ? ready.edits : (editsOf?.(text) ?? repairEdits(text, rewrites))
        const after = withRewrites(document, edits, at, renamed)
        if (!after.ok || after.value === document) return after
        updated.push(id)
        // A link or a tag in a first line is part of that note's name.
        return ok(withFormerName(this.#ports, document, after.value, at))
      }
      writing.push(this.#ports.write(id, edit))
      onProgress?.('rewriting', writing.length, repairs.length)
      await slice()
    }
    const failures = (await Promise.all(writing)).filter((result) => !result.ok)
    // A note that is full keeps its link, which the former name serves. A tag has no former name.
    const isTag = repairs.some(
      ({ rewrites, editsOf }) => editsOf !== undefined || rewrites[0]?.before[0] === 'tag',
    )
    const missed = failures.find(({ error }) => isTag && error.kind !== 'not-found')
    return failures.find(isStopped) ?? missed ?? ok(updated)
  }

  async #continue(entry: JournalEntry): Promise<void> {
    if (!entry.isSaved) {
      const { changes, repairs, tag, witness } = entry.plan
      // The rename was refused, or the crash came before it was saved: nothing has changed.
      const isUnmoved = witness && witness.filing === filingOf(this.#ports.notes.note(witness.id))
      if (isUnmoved || (tag && this.#ports.isLeftAsRequest(tag))) {
        await this.#onDisk(this.#ports.journal.end(entry.number))
        return
      }
      // Without a witness, the properties may not be renamed yet. A rename within the tag's own tree must not be repeated.
      const isRepeatable = tag && !isUnderTag(tag.to, tag.from) && !isUnderTag(tag.from, tag.to)
      if (!witness && isRepeatable && !(await this.#ports.retag(tag)).ok) return
      const isDue = ({ id, from, to }: NameChange) => this.#isAt(id, from) || this.#isAt(id, to)
      const named = await this.#name(changes.filter(isDue))
      const rest = tag ? repairs.map((repair) => resumed(repair, tag)) : repairs
      if (!named.ok || isStopped(await this.#repair(rest, tag))) return
    }
    await this.#saved(entry)
  }

  async #saved({ number, plan, isSaved }: JournalEntry): Promise<void> {
    const { journal, committed, warn } = this.#ports
    if (!isSaved) await this.#onDisk(journal.saved(number))
    const finish = async () => {
      if (!(await committed(plan.changes.map(({ id }) => id)))) return
      await this.inTurn(() => this.#yieldTakenPaths(plan))
      for (const { id } of plan.repairs) if (!(await committed([id]))) return
      if (this.#ports.writeBlocker() === null) await this.inTurn(() => journal.end(number))
    }
    finish().catch(warn)
  }

  /**
   * While this device was offline, another note may have taken the same path. That one keeps it, with its links, and the links
   * that were rewritten here are told apart.
   */
  async #yieldTakenPaths({ changes, repairs }: RenamePlan): Promise<void> {
    const { index, indexOf, now } = this.#ports
    await index.named()
    const requests = changes.flatMap(({ id, to, rivals }) => {
      const note = this.#isAt(id, to) ? index.names.get(id) : undefined
      const others = (note === undefined ? [] : index.names.at(to, note.ending)).filter(
        (other) => other.id !== id && !rivals.includes(other.id),
      )
      // Of two renames, the later in the log gives way.
      const earlier = others.filter(
        (o) => o.formerNames.length === 0 || indexOf(o.id) < indexOf(id),
      )
      const times = earlier.map(({ since }) => new Date(Date.parse(since) + 1).toISOString())
      return times.length === 0 ? [] : { id, since: [now(), ...times].sort().at(-1) ?? now() }
    })
    if (requests.length === 0) return
    await index.read()
    const plan = await planRename(this.#ports, requests, { earlier: repairs })
    await this.run({ changes: plan.changes, repairs: plan.repairs })
  }

  #isAt(id: NoteId, path: NotePath): boolean {
    const note = this.#ports.notes.note(id)
    return note !== null && isSamePath(namesOf(note), path)
  }

  #onDisk<T>(writing: Promise<T>): Promise<T | null> {
    return writing.catch((error: unknown) => {
      if (!(error instanceof DiskFailed)) throw error
      this.#ports.warn(error)
      return null
    })
  }
}

/** The journal lists no edits of `tags` properties, so they are worked out again. */
function resumed(repair: Repair, { from, to }: TagChange): Repair {
  const isNested = isUnderTag(to, from) && !isSameName(to, from)
  const editsOf = (text: string) => {
    const tags = propertyTagsOf(text).filter((tag) => isUnderTag(tag, from))
    const isDone = isNested && tags.every((tag) => isUnderTag(tag, to))
    return [
      ...(isDone ? [] : propertyRenameEdits(text, from, to)),
      ...repairEdits(text, repair.rewrites),
    ]
  }
  return { ...repair, editsOf }
}

function isStopped(result: Done): boolean {
  return !result.ok && result.error.kind === 'stopped'
}

function withoutNotebook(change: NameChange): NameChange {
  const edits = change.wishes.filter((edit) => edit.kind !== 'set' || edit.field !== 'notebook')
  return { ...change, wishes: edits }
}
