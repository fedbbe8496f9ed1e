/**
 * Turns the states of notes at a past moment into list rows and texts. The states are cached, and a note or a version may be deleted
 * permanently at any time. So each result is checked for that just before it is returned [H13].
 */

import { dataKindIn } from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { type NoteSummary, summariesPerRequestMax } from '../../../../src-shared/ipc/contract.ts'
import {
  isUnknown,
  type MissingCause,
  type Moment,
  missingCauseOf,
  type PastSummary,
} from '../../../../src-shared/ipc/past.ts'
import { isLoaded } from '../../../../src-shared/notes/evicted-text.ts'
import { fieldsWithDefaults } from '../../../../src-shared/notes/fields.ts'
import { tagUnion } from '../../../../src-shared/notes/scope.ts'
import type { Attachments } from '../../../core/attachments/attachments.ts'
import type { Documents } from '../../../core/notes/documents/documents.ts'
import { type NoteState, stateOf, textIn } from '../../../core/notes/reading/note-state.ts'
import type { NotesView } from '../../../core/notes/reading/notes-view.ts'
import { type ApiError, failWith, noSuchNote, type Result } from '../../../core/requests/errors.ts'
import type { TextEviction } from '../../../core/state/text-eviction.ts'
import { isPurging } from '../../../logic/edits/document.ts'
import { oldestShownRev } from '../forgotten-versions.ts'
import type { HistoryFetcher } from '../history-fetcher.ts'
import { versionDeleted } from '../history-view.ts'
import { versionUnavailable } from '../lost-versions.ts'
import { type Collection, type TimelinePorts, Timelines, type When } from './timelines.ts'
import { type FactsPorts, VersionFacts } from './version-facts.ts'

export interface PastPorts extends TimelinePorts, FactsPorts {
  readonly documents: Pick<Documents, 'get' | 'pending' | 'withPending' | 'pendingCreations'>
  readonly texts: Pick<TextEviction, 'wholeIfReadable'>
  readonly attachments: Attachments
  readonly fetcher: Pick<HistoryFetcher, 'fetch' | 'lossOf'>
  readonly view: Pick<NotesView, 'summary' | 'searchIndex'>
  /** Waits for what today's index needs to answer this query. */
  prepareSearch(query: string): Promise<unknown> | null
  /** The summaries with the `#tags` of today's texts. */
  withInlineTags(summaries: readonly NoteSummary[]): Promise<readonly NoteSummary[]>
}

export interface PastRow extends PastSummary {
  /** The links in the old text that may point to attachments. Absent if the note is unchanged, so that today's links apply. */
  readonly fileLinks?: readonly string[]
}

export interface PastNote {
  readonly moment: Moment
  readonly row: PastRow
  readonly text: string
}

const arrivedLater: ApiError = userError(
  'not-now',
  message(
    'past.arrived-later',
    'This note came from a device that was paired or synced later, so restoring leaves it alone. Its older texts are in its version history.',
  ),
)

const wasAttachment: ApiError = userError(
  'not-now',
  message(
    'past.was-attachment',
    'Canvases and bases have no history from before they became notes, so restoring leaves this one alone.',
  ),
)

/** Null if the note's past may be known. */
export function missingPastError(cause: MissingCause): ApiError | null {
  if (cause.arrivedLater) return arrivedLater
  return cause.wasAttachment ? wasAttachment : null
}

export class PastNotes {
  readonly ports: PastPorts
  readonly timelines: Timelines
  readonly #facts: VersionFacts

  constructor(ports: PastPorts) {
    this.ports = ports
    this.timelines = new Timelines(ports)
    this.#facts = new VersionFacts(ports)
  }

  async at(when: When): Result<Collection> {
    if (!('index' in when) || when.index <= this.ports.machine.index) {
      return ok(await this.timelines.at(when))
    }
    return failWith(
      'not-now',
      message('past.not-reached', 'This device hasn’t reached that moment yet.'),
    )
  }

  /**
   * Returns `state` itself if it may still be shown, and today's state marked `deleted` if its version was deleted. Returns null if
   * the note is purged, or its purge is pending.
   */
  visibleState(state: NoteState): NoteState | null {
    const note = this.ports.machine.state.notes.get(state.id)
    const document = this.ports.documents.get(state.id)
    if (note === undefined || (document !== undefined && isPurging(document))) return null
    const isKept = state.rev >= oldestShownRev(note, document)
    return isKept ? state : { ...stateOf(note), history: 'deleted' }
  }

  /** Whether the note is still exactly in this state, so that today's summary and search index hold for it. */
  isCurrent({ id, index, history }: NoteState): boolean {
    const { machine, documents } = this.ports
    const isLatest = history === undefined && machine.state.notes.get(id)?.index === index
    return isLatest && documents.pending(id) === null
  }

  /** The text in that state, or null if it is unknown or deleted. Reading an evicted text does not keep it in memory. */
  async text(state: NoteState): Promise<string | null> {
    const note = this.ports.machine.state.notes.get(state.id)
    if (note === undefined || isUnknown(state.history)) return null
    const isLatest = note.rev === state.rev
    const whole = isLoaded(note) ? note : isLatest && (await this.ports.texts.wholeIfReadable(note))
    const text =
      isLatest && whole ? whole.body : textIn(await this.timelines.frames(state.id), state.rev)
    return this.visibleState(state) === state ? text : null
  }

  /** Yields the rows in batches, so that a caller whose page is full can stop early. Purged notes are left out. */
  async *rows(states: Iterable<NoteState>, batchSize: number): AsyncIterable<readonly PastRow[]> {
    let batch: NoteState[] = []
    for (const state of states) {
      if (batch.push(state) < Math.min(batchSize, summariesPerRequestMax)) continue
      yield await this.rowsOf(batch)
      batch = []
    }
    yield await this.rowsOf(batch)
  }

  /** Reads one note at a moment. Fetches its history from the other members if this device lacks it. */
  async read(when: When, id: NoteId): Result<PastNote> {
    let found = await this.#stateOf(when, id)
    const error = found.ok ? missingPastError(this.visibleState(found.value.state) ?? {}) : null
    if (error !== null) return fail(error)
    const isMissing = found.ok && found.value.state.history === 'missing'
    if (isMissing && (await this.ports.fetcher.fetch(id))) found = await this.#stateOf(when, id)
    if (!found.ok) return found
    const { moment, state } = found.value
    const text = await this.text(state)
    const [row] = await this.rowsOf([state])
    if (row === undefined) return fail(noSuchNote)
    if (row.history === 'deleted') return fail(versionDeleted)
    if (text === null) return fail(await versionUnavailable(this.ports.fetcher, id))
    return ok({ moment, row, text })
  }

  async #stateOf(
    when: When,
    id: NoteId,
  ): Promise<Outcome<{ readonly moment: Moment; readonly state: NoteState }, ApiError>> {
    const collection = await this.at(when)
    if (!collection.ok) return collection
    const { moment, byId } = collection.value
    const state = byId.get(id)
    if (state !== undefined) return ok({ moment, state })
    if (this.ports.view.summary(id) === null) return fail(noSuchNote)
    return failWith('not-found', message('past.not-yet', 'This note didn’t exist yet.'))
  }

  async rowsOf(states: readonly NoteState[]): Promise<readonly PastRow[]> {
    const { view, withInlineTags } = this.ports
    const unchanged = states.filter((state) => this.isCurrent(state))
    const summaries = await withInlineTags(unchanged.flatMap(({ id }) => view.summary(id) ?? []))
    const current = new Map(summaries.map((summary) => [summary.id, summary]))
    const slice = this.timelines.slices()
    const rows: { readonly state: NoteState; readonly row: PastRow | null }[] = []
    for (const state of states) {
      rows.push({ state, row: current.get(state.id) ?? (await this.#pastRow(state)) })
      const waiting = slice()
      if (waiting !== null) await waiting
    }
    return rows.flatMap(({ state, row }) => {
      const visible = this.visibleState(state)
      if (visible === null) return []
      return (visible === state && row) || (this.#placeholderRow(visible) ?? [])
    })
  }

  /** Builds the row of a note that has changed since. Resolves to null if its old text is unknown. */
  async #pastRow(state: NoteState): Promise<PastRow | null> {
    if (isUnknown(state.history)) return null
    const facts =
      this.#facts.get(state) ?? (await this.#facts.derive(state, await this.text(state)))
    const today = this.ports.view.summary(state.id)
    if (facts === null || today === null) return null
    const { id, rev, index, trashed, createdAt, updatedAt, history } = state
    return {
      id,
      rev,
      index,
      trashed,
      createdAt,
      updatedAt,
      ...facts.head,
      titleDerived: state.title === null,
      tags: tagUnion(state.tags, facts.propertyTags),
      inlineTags: facts.inlineTags,
      fileLinks: facts.fileLinks,
      ...fieldsWithDefaults(state.fields),
      ...dataKindIn(state.fields),
      ...(state.origin?.path ? { hasFileName: true } : {}),
      ...(history && { history }),
      durability: today.durability,
      pending: 0,
      reviews: 0,
    }
  }

  /** The row of a note whose past is unknown or deleted. It has today's title, a mark that says why, and nothing of the text. */
  #placeholderRow(state: NoteState): PastRow | null {
    const { id, history } = state
    const today = this.ports.view.summary(id)
    if (today === null) return null
    const mark = history === 'deleted' ? history : 'missing'
    const cause = missingCauseOf(state)
    return { ...today, history: mark, ...cause, preview: '', inlineTags: [], fileLinks: [] }
  }
}
