/** One run: writes the chosen hits into the texts, and then renames the notes whose titles had hits. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { causeOf, sentences } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { AssistantConnection } from '../../../src-shared/ipc/assistants.ts'
import type { Replaced, ReplaceProgress, ReplaceQuery } from '../../../src-shared/ipc/replace.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { readDocument } from '../../core/link-index/note-reader.ts'
import { type Edit, offloadEdit } from '../../core/notes/writes/planned-edit.ts'
import { withTextEdits } from '../../core/notes/writes/replacements.ts'
import { type ApiError, failWith, noSuchNote, type Result } from '../../core/requests/errors.ts'
import { allowsNote, type NotebookLimit } from '../../core/requests/notebook-limit.ts'
import type { Wait } from '../../core/requests/wait.ts'
import type { Document } from '../../logic/edits/document.ts'
import { type Hit, remainingHits } from './hits.ts'
import { fits } from './plan.ts'
import type { ReplacedNotes } from './ports.ts'
import { type NoteHits, type Rename, titleProblemsOf } from './titles.ts'

/** Notes that are written at a time. They share their writes to the outbox. */
const batchSize = 16

export interface ReplacingOptions {
  readonly query: ReplaceQuery
  /** The edits are recorded for it. */
  readonly connection: AssistantConnection
  readonly chosen: readonly NoteHits[]
  readonly renames: readonly Rename[]
  readonly notebooks: NotebookLimit
}

export class Replacing {
  readonly #member: ReplacedNotes
  readonly #options: ReplacingOptions
  readonly #renames: ReadonlyMap<NoteId, Rename>
  /** How many hits were replaced in each note. */
  readonly #counts = new Map<NoteId, number>()
  /** The notes that keep their old first line as a name, until the links to them are planned. */
  readonly #held: NoteId[] = []
  #done = 0
  #unchangedQueries: Replaced['unchangedQueries']

  constructor(member: ReplacedNotes, options: ReplacingOptions) {
    this.#member = member
    this.#options = options
    this.#renames = new Map(options.renames.map((rename) => [rename.id, rename]))
  }

  get progress(): ReplaceProgress {
    return { done: this.#done, total: this.#options.chosen.length }
  }

  /** Stops at the first error. */
  async run(wait: Wait): Result<Omit<Replaced, 'id' | 'skipped'>> {
    const { keeper } = this.#member.links
    try {
      // The links to a replaced alias are respelled, which Undo must take back too.
      const editing = keeper.repairingFor(this.#options.connection, () => this.#editTexts())
      const error = (await editing) ?? (await this.#rename())
      if (error !== null) return this.#stoppedBy(error)
    } finally {
      this.#releaseNames()
    }
    const notes = [...this.#counts.keys()]
    const pending = () => notes.filter((id) => this.#member.documents.pending(id) !== null)
    // An empty edit waits for the note's pending ones.
    if (wait.ms > 0) await Promise.all(pending().map((id) => this.#writes().change(id, ok, wait)))
    const state = pending().length > 0 ? 'saved' : undefined
    const replaced = [...this.#counts.values()].reduce((sum, count) => sum + count, 0)
    return ok({ replaced, notes, state, unchangedQueries: this.#unchangedQueries })
  }

  async #editTexts(): Promise<ApiError | null> {
    const { chosen } = this.#options
    while (this.#done < chosen.length) {
      const batch = chosen.slice(this.#done, this.#done + batchSize)
      const errors = await Promise.all(batch.map((note) => this.#editText(note)))
      const error = errors.find((each) => each !== null)
      if (error !== undefined) return error
      this.#done += batch.length
      await this.#member.offload.pause()
    }
    return null
  }

  async #editText(note: NoteHits): Promise<ApiError | null> {
    const { id, kind, text, inText } = note
    if (inText.length === 0) return null
    const { query, notebooks } = this.#options
    const { links, offload } = this.#member
    let count = 0
    const finish = (document: Document, hits: readonly Hit[], at: string) => {
      const now = readDocument(document)
      if (now === null || now.trashed || !allowsNote(notebooks, now)) return fail(noSuchNote)
      const edits = hits.filter((hit) => !this.#isLeftToRename(id, hit))
      const { text: present } = document
      if (!fits({ kind, text: present }, applyEdits(present, edits))) return fail(noSuchNote)
      count = hits.length
      return withTextEdits(document, edits, at)
    }
    const inChangedText = offloadEdit(offload, (document) => {
      const args: Parameters<typeof remainingHits> = [query, kind, text, inText, document.text]
      return ok({ work: remainingHits, args, length: text.length + document.text.length, finish })
    })
    const edit: Edit = (document, at) =>
      document.text === text ? finish(document, inText, at) : inChangedText(document, at)
    if (this.#renames.get(id)?.text !== undefined && links.notes.note(id)?.title === note.title) {
      this.#held.push(id)
      links.index.hold(id, note.title)
    }
    const written = await this.#writes().changeAmended(id, edit, { ms: 0 })
    if (!written.ok) return written.error.kind === 'not-found' ? null : written.error
    if (count > 0) this.#counts.set(id, count)
    return null
  }

  /** A rename spells the links to its note so that they find it, which a plain replacement may not. */
  #isLeftToRename(from: NoteId, { link }: Hit): boolean {
    const { index } = this.#member.links
    const location = link && index.get(from)?.names
    const target = location && index.names.resolve(location, link)
    return Boolean(target && target.by === 'name' && this.#renames.has(target.note.id))
  }

  async #rename(): Promise<ApiError | null> {
    const { links } = this.#member
    const { connection, chosen, renames, notebooks } = this.#options
    if (renames.length === 0) return null
    await links.index.read()
    // Writing the texts has taken a while.
    const problems = titleProblemsOf(links, renames)
    const titled = renames.filter(({ id, before, naming }) => {
      const now = links.notes.note(id)
      return naming && now?.title === before.title && !now.trashed && !problems.has(id)
    })
    const requests = [...titled, ...this.#held.map((id) => ({ id }))]
    const planned = async (): Promise<void> => this.#releaseNames()
    const renamed = await links.renames
      .actingFor(connection)
      .change(requests, { notebooks, planned })
    if (!renamed.ok) return renamed.error
    this.#unchangedQueries = renamed.value.unchangedQueries
    const titledIds = new Set(titled.map(({ id }) => id))
    for (const { id, inTitle } of chosen)
      if (titledIds.has(id)) this.#counts.set(id, (this.#counts.get(id) ?? 0) + inTitle.length)
    return null
  }

  #releaseNames(): void {
    for (const id of this.#held.splice(0)) this.#member.links.index.hold(id, null)
  }

  #writes() {
    const { connection, notebooks } = this.#options
    return this.#member.writes(undefined, connection).within(notebooks)
  }

  #stoppedBy(error: ApiError) {
    if (this.#counts.size === 0) return fail(error)
    const stopped = message(
      'replace.stopped',
      'Replacing stopped after {count, plural, one {# note} other {# notes}}, which Undo can take back. At the next step:',
      { count: this.#counts.size },
    )
    return failWith(error.kind, sentences(stopped, causeOf(error)))
  }
}
