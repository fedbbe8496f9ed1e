import { ChangeSet, Text } from '@codemirror/state'
import { systemClock } from '../../../src-main/host/system-clock.ts'
import { Candidates, search } from '../../../src-main/search/search.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import type { Calls } from '../../../src-shared/ipc/calls.ts'
import type {
  CallError,
  Durability,
  Events,
  NoteEdit,
  NoteSummary,
  OpenedNote,
  SearchResult,
  StepBatch,
} from '../../../src-shared/ipc/contract.ts'
import type { TextStep } from '../../../src-shared/notes/editing/document.ts'
import { type FieldValues, fieldsIn, fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'
import { editedTags } from '../../../src-shared/notes/replicated/apply.ts'
import { headOf } from '../../../src-shared/notes/title.ts'

/** The notes of a main process that exists only in memory: enough of one to put a window into every state. */
export interface FakeNote extends FieldValues {
  id: NoteId
  text: Text
  title: string | null
  tags: readonly string[]
  trashed: boolean
  createdAt: string
  updatedAt: string
  pending: number
  reviews: number
  durability: Durability
  /** Of the first update that is remembered. */
  since: number
  steps: TextStep[]
}

export interface NewFakeNote extends Partial<FieldValues> {
  readonly id?: NoteId
  readonly body: string
  readonly title?: string
  readonly tags?: readonly string[]
  readonly trashed?: boolean
  /** Minutes before now. */
  readonly age?: number
  readonly durability?: Durability
  readonly pending?: number
  readonly reviews?: number
}

type Emit = <N extends keyof Events>(name: N, event: Events[N]) => void

export class FakeNotes {
  readonly all = new Map<NoteId, FakeNote>()
  readonly #notify: Emit
  /** What a fresh edit is: replaced by tests that look at the badge. */
  durabilityOfEdit: Durability = { state: 'all', holders: 3, members: 3 }
  #last = 0
  #lives = 1

  constructor(emit: Emit) {
    this.#notify = emit
  }

  add(note: NewFakeNote): NoteId {
    this.#last += 1
    const at = new Date(Date.now() - (note.age ?? 0) * 60_000).toISOString()
    const id = note.id ?? this.#last.toString(16).padStart(32, '0')
    this.all.set(id, {
      id,
      text: Text.of(note.body.split('\n')),
      title: note.title ?? null,
      tags: [...(note.tags ?? [])].sort(),
      trashed: note.trashed ?? false,
      ...fieldsWithDefaults({}),
      ...fieldsIn(note),
      createdAt: at,
      updatedAt: at,
      pending: note.pending ?? 0,
      reviews: note.reviews ?? 0,
      durability: note.durability ?? this.durabilityOfEdit,
      since: 7,
      steps: [],
    })
    return id
  }

  list(): readonly NoteSummary[] {
    return [...this.all.values()].map(summaryOf)
  }

  open(id: NoteId): Outcome<OpenedNote, CallError> {
    const note = this.all.get(id)
    if (note === undefined) return gone
    const [version, text] = [versionOf(note), note.text.toString()]
    return ok({ summary: summaryOf(note), epoch: String(this.#lives), version, text })
  }

  push({ id, version, steps }: StepBatch) {
    const note = this.all.get(id)
    if (note === undefined) return gone
    if (version !== versionOf(note)) {
      const missed = this.pull(id, version) ?? { id, version, steps: [] }
      return fail({ kind: 'behind' as const, missed })
    }
    for (const update of steps) {
      note.text = ChangeSet.fromJSON(update.changes).apply(note.text)
      note.steps.push(update)
    }
    this.touched(note)
    this.#notify('note', { id, version, steps })
    return ok({ version: versionOf(note) })
  }

  pull(id: NoteId, version: number): StepBatch | null {
    const note = this.all.get(id)
    if (note === undefined || version < note.since || version > versionOf(note)) return null
    return { id, version, steps: note.steps.slice(version - note.since) }
  }

  /** Someone else's change: `author` is the device that made it. */
  changeElsewhere(id: NoteId, author: string, from: number, to: number, insert: string): void {
    const note = this.#get(id)
    const changes = ChangeSet.of(
      { from, to, insert: Text.of(insert.split('\n')) },
      note.text.length,
    )
    this.push({ id, version: versionOf(note), steps: [{ author, changes: changes.toJSON() }] })
  }

  /** A restart: the text stays, its versions count anew. */
  forgetVersions(): void {
    this.#lives += 1
    for (const note of this.all.values()) {
      note.since = 0
      note.steps = []
    }
  }

  edit(edit: NoteEdit): Outcome<null, CallError> {
    const { id, title, tags } = edit
    const note = this.all.get(id)
    if (note === undefined) return gone
    if (title !== undefined) note.title = title
    if (tags !== undefined) note.tags = [...editedTags(note.tags, tags)]
    Object.assign(note, fieldsIn(edit))
    this.touched(note)
    return ok(null)
  }

  setTrashed(ids: readonly NoteId[], trashed: boolean): Outcome<null, CallError> {
    for (const id of ids) {
      const note = this.#get(id)
      note.trashed = trashed
      this.touched(note)
    }
    return ok(null)
  }

  purge(ids: readonly NoteId[]): Outcome<null, CallError> {
    for (const id of ids) this.all.delete(id)
    this.#notify('notes', { changed: [], gone: ids })
    return ok(null)
  }

  search(request: Calls['notes/search']['params']): Promise<SearchResult> {
    const candidates = [...this.all.values()].map((note) => {
      const { title } = summaryOf(note)
      return {
        ...note,
        title,
        text: note.text.toString(),
        signature: null,
        titleSignature: null,
      }
    })
    return search(new Candidates(candidates), request, systemClock)
  }

  setDurability(id: NoteId, durability: Durability, pending = 0): void {
    const note = this.#get(id)
    note.durability = durability
    note.pending = pending
    this.#notify('notes', { changed: [summaryOf(note)], gone: [] })
  }

  touched(note: FakeNote): void {
    note.updatedAt = new Date().toISOString()
    note.durability = this.durabilityOfEdit
    this.#notify('notes', { changed: [summaryOf(note)], gone: [] })
  }

  #get(id: NoteId): FakeNote {
    const note = this.all.get(id)
    if (note === undefined) throw new Error(`there is no note ${id}`)
    return note
  }
}

const gone = fail<CallError>({ kind: 'not-found', message: 'This note is no more.' })

function versionOf(note: FakeNote): number {
  return note.since + note.steps.length
}

function summaryOf(note: FakeNote): NoteSummary {
  const head = headOf({ title: note.title, body: note.text.sliceString(0, 2 ** 16), origin: null })
  return {
    id: note.id,
    ...head,
    titleDerived: note.title === null,
    rev: note.steps.length + 1,
    index: 1,
    tags: note.tags,
    trashed: note.trashed,
    ...fieldsIn(note),
    createdAt: note.createdAt,
    updatedAt: note.updatedAt,
    pending: note.pending,
    reviews: note.reviews,
    durability: note.durability,
  }
}
