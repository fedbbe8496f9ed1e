/**
 * Renames and moves notes, and repairs the links to them. All of it is ordinary edits, which merge with what others type and
 * which every release can apply. The note's former names are saved first, so links work at every point in between.
 */

import type { NoteId } from '../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import { userError } from '../../src-shared/i18n/fields.ts'
import { message } from '../../src-shared/i18n/message.ts'
import type { Renamed } from '../../src-shared/ipc/links.ts'
import { inverted, repairEdits } from '../../src-shared/links/link-repair.ts'
import { isSamePath, type NotePath, namesOf } from '../../src-shared/links/note-names.ts'
import { draftOfDocument } from '../../src-shared/notes/editing/document.ts'
import { validateTitle } from '../../src-shared/notes/replicated/command-check.ts'
import { DiskFailed } from '../disk/disk.ts'
import { doesNotFit, withMetadataEdits } from '../notes/writes/metadata-edit.ts'
import type { Edit } from '../notes/writes/planned-edit.ts'
import type { ApiError } from '../requests/errors.ts'
import { noSuchNote, notNow } from '../requests/errors.ts'
import type { JournalEntry, RenameJournal } from './rename-journal.ts'
import {
  type NameChange,
  type NameRequest,
  type PlanPorts,
  type Precedents,
  planRename,
  type RenamePlan,
  type Repair,
} from './rename-plan.ts'
import { dropDoubledLinks, type ReviewPorts } from './rival-renames.ts'
import { withFormerName, withTextEdits } from './text-edits.ts'

type Done = Outcome<unknown, ApiError>
type Result = Outcome<Renamed, ApiError>

export interface RenamesPorts extends PlanPorts, ReviewPorts {
  readonly journal: RenameJournal
  /** Resolves when the edit is saved here. */
  write(id: NoteId, edit: Edit): Promise<Done>
  /** Why writes are refused now; null: they are allowed. */
  writeBlocker(): ApiError | null
  /** Resolves when these notes have no pending edits; false: the membership has ended before. */
  committed(ids: readonly NoteId[]): Promise<boolean>
  /** The log index of the note's last command. */
  indexOf(id: NoteId): number
  newToken(): string
  warn(error: unknown): void
}

export interface RenameOptions extends Precedents {
  /** Makes the change itself, in place of the requests' notebooks. If it is refused, nothing else is done. */
  write?(): Promise<Done>
  /** Replaces the usual undo, which reverses the requests. */
  undo?(requests: readonly NameRequest[], precedents: Precedents): Promise<Result>
}

/** Older renames can no longer be undone in one step. */
export const undosMax = 20

export class Renames {
  readonly #ports: RenamesPorts
  readonly #undos = new Map<string, () => Promise<Result>>()
  /** One rename at a time, each planned on the result of the one before. */
  #last: Promise<unknown> = Promise.resolve()
  /** Moving the notes back undoes the latest move exactly. */
  #latest: {
    readonly reverse: readonly NameRequest[]
    readonly preferred: readonly Repair[]
  } | null = null
  #isResumed = false

  constructor(ports: RenamesPorts) {
    this.#ports = ports
  }

  /** Finishes the renames that an earlier run left. */
  resume(): void {
    if (this.#isResumed) return
    this.#isResumed = true
    this.#inTurn(async () => {
      const entries = await this.#ports.journal.open()
      for (const entry of entries) await this.#continue(entry)
    }).catch(this.#ports.warn)
  }

  /** Resolves when the rename in progress is saved or refused. */
  async settled(): Promise<void> {
    await this.#last
  }

  /** `name` null: back to the name that the note's file or first line gives it. */
  rename(id: NoteId, name: string | null): Promise<Result> {
    const title = name?.trim() ?? null
    const error = validateTitle(title)
    if (error !== null) return Promise.resolve(fail(doesNotFit(error)))
    return this.#inTurn(async () => {
      const { index, notes } = this.#ports
      await index.read()
      const [note, names] = [notes.note(id), index.get(id)?.names]
      if (note === null || names === undefined) return fail(noSuchNote)
      const path = { folder: names.folder, name: title ?? '' }
      const isUnchanged = title === names.name
      const others = [...index.names.at(path), ...index.names.at(path, names.ending)]
      if (!isUnchanged && others.some((other) => other.id !== id)) return fail(nameTaken(path))
      const isRenamed =
        title !== null && !(isUnchanged && namesOf({ ...note, title: '' }).name !== '')
      return this.#run([{ id, naming: { title, isRenamed } }], {})
    })
  }

  /** For moves, and for names that are not checked: where a path is taken, both notes keep it. */
  change(requests: readonly NameRequest[], options: RenameOptions = {}): Promise<Result> {
    return this.#inTurn(async () => {
      await this.#ports.index.read()
      const last = this.#latest
      const isReversal = last !== null && movesOf(requests) === movesOf(last.reverse)
      if (!isReversal || options.preferred !== undefined) return this.#run(requests, options)
      return this.#run(last.reverse, { ...options, preferred: last.preferred })
    })
  }

  undo(token: string): Promise<Result> {
    const undo = this.#undos.get(token)
    this.#undos.delete(token)
    return (
      undo?.() ??
      Promise.resolve(fail(notNow(message('undo.expired', 'This can no longer be undone.'))))
    )
  }

  /** Returns the token that `undo` takes. */
  registerUndo(undo: () => Promise<Result>): string {
    const token = this.#ports.newToken()
    this.#undos.set(token, undo)
    for (const old of [...this.#undos.keys()].slice(0, -undosMax)) this.#undos.delete(old)
    return token
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    this.resume()
    const result = this.#last.then(work)
    this.#last = result.catch(() => undefined) // the caller gets the error
    return result
  }

  async #run(requests: readonly NameRequest[], options: RenameOptions): Promise<Result> {
    const { journal, writeBlocker } = this.#ports
    const { undo: reverse, ...planned } = await planRename(this.#ports, requests, options)
    // What is kept holds no text.
    const plan = {
      ...planned,
      repairs: planned.repairs.map(({ id, rewrites }) => ({ id, rewrites })),
    }
    const error = writeBlocker()
    if (error !== null) return fail(error)
    // Without the file a crash leaves some links unrepaired, and former names keep those working.
    const number = await this.#onDisk(journal.begin(plan))
    const own = (await options.write?.()) ?? ok(null)
    const changes = options.write === undefined ? plan.changes : plan.changes.map(withoutNotebook)
    const named = own.ok ? await this.#name(changes, options.write !== undefined) : own
    const updated = named.ok ? await this.#repair(planned) : named
    if (!updated.ok) {
      // What the disk did not take is made at the next start.
      if (number !== null && updated.error.kind !== 'stopped')
        await this.#onDisk(journal.end(number))
      return updated
    }
    if (number !== null) await this.#saved({ number, plan, isSaved: false })
    const preferred = plan.repairs.map(({ id, rewrites }) => ({ id, rewrites: inverted(rewrites) }))
    this.#latest = reverse.every(({ notebook }) => notebook !== undefined)
      ? { reverse, preferred }
      : null
    const back = options.undo ?? ((undoing, precedents) => this.change(undoing, precedents))
    return ok({
      updated: updated.value,
      undo: this.registerUndo(() => back(reverse, { preferred })),
    })
  }

  /** `keepsDate`: another write has made the change, and has set the time of the note's last edit. */
  async #name(changes: readonly NameChange[], keepsDate = false): Promise<Done> {
    const results = await Promise.all(
      changes.map(({ id, wishes }) =>
        this.#ports.write(id, (document, at) => {
          const updatedAt = keepsDate ? draftOfDocument(document)?.updatedAt : undefined
          return withMetadataEdits(
            document,
            updatedAt === undefined ? wishes : [...wishes, { kind: 'dates', updatedAt }],
            at,
          )
        }),
      ),
    )
    return results.find((result) => !result.ok && result.error.kind !== 'not-found') ?? ok(null)
  }

  async #repair({ repairs }: RenamePlan): Promise<Outcome<readonly NoteId[], ApiError>> {
    const updated: NoteId[] = []
    const slice = this.#ports.slices()
    const writing: Promise<Done>[] = []
    for (const { id, rewrites, ready } of repairs) {
      const edit: Edit = (document, at) => {
        const { text } = document
        const edits = ready?.text === text ? ready.edits : repairEdits(text, rewrites)
        const after = withTextEdits(document, edits, at)
        if (!after.ok || after.value === document) return after
        updated.push(id)
        // A link in a first line is part of that note's name.
        return ok(withFormerName(this.#ports, document, after.value, at))
      }
      writing.push(this.#ports.write(id, edit))
      await slice()
    }
    // A note that is gone or full keeps its link, which the former name serves.
    for (const result of await Promise.all(writing)) {
      if (!result.ok && result.error.kind === 'stopped') return result
    }
    return ok(updated)
  }

  async #continue(entry: JournalEntry): Promise<void> {
    if (!entry.isSaved) {
      const isDue = ({ id, from, to }: NameChange) => this.#isAt(id, from) || this.#isAt(id, to)
      const named = await this.#name(entry.plan.changes.filter(isDue))
      if (!named.ok || !(await this.#repair(entry.plan)).ok) return
    }
    await this.#saved(entry)
  }

  async #saved({ number, plan, isSaved }: JournalEntry): Promise<void> {
    const { journal, committed, warn } = this.#ports
    if (!isSaved) await this.#onDisk(journal.saved(number))
    const finish = async () => {
      if (!(await committed(plan.changes.map(({ id }) => id)))) return
      await this.#inTurn(() => this.#yieldTakenPaths(plan))
      for (const { id } of plan.repairs) {
        if (!(await committed([id]))) return
        await dropDoubledLinks(this.#ports, id)
      }
      if (this.#ports.writeBlocker() === null) await this.#inTurn(() => journal.end(number))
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
    await this.#run(requests, { earlier: repairs })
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

function movesOf(requests: readonly NameRequest[]): string {
  return requests
    .map(({ id, notebook }) => JSON.stringify([id, notebook]))
    .sort()
    .join()
}

function withoutNotebook(change: NameChange): NameChange {
  const edits = change.wishes.filter((edit) => edit.kind !== 'set' || edit.field !== 'notebook')
  return { ...change, wishes: edits }
}

function nameTaken({ folder, name }: NotePath): ApiError {
  return userError(
    'name-taken',
    folder === ''
      ? message('note.name-taken', 'There is already a note named “{name}”.', { name })
      : message('note.name-taken-in', 'There is already a note named “{name}” in “{folder}”.', {
          name,
          folder,
        }),
  )
}
