/**
 * One search for deleted text in all notes. It reads their histories one by one, in time slices, and finds at most one match in each.
 * A match is hidden as soon as its note or version is deleted permanently, even after it was found [H8].
 */

import type { Clock } from '../../../../src-shared/basics/clock.ts'
import {
  type DataNotesOption,
  dataKindIn,
  dataKindOf,
  isIncluded,
} from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { DeletedMatch, DeletedSearchProgress } from '../../../../src-shared/ipc/history.ts'
import { type DeletedQuery, readDeletedQuery } from '../../../../src-shared/notes/deleted-query.ts'
import { type HeldNote, isLoaded } from '../../../../src-shared/notes/evicted-text.ts'
import type { Documents } from '../../../core/notes/documents/documents.ts'
import type { TextEviction } from '../../../core/state/text-eviction.ts'
import { isPurged, shownNoteOf } from '../../../logic/edits/document.ts'
import type { Offload } from '../../../logic/scheduling/offload.ts'
import type { History } from '../../../storage/history-files/history.ts'
import { historyWith, type NoteHistory } from '../../../storage/history-files/note-history.ts'
import { deletionMark, oldestShownRev } from '../forgotten-versions.ts'
import type { HistoryFetcher } from '../history-fetcher.ts'
import type { PendingOption } from '../history-view.ts'
import { walkSlices } from '../past-texts.ts'
import { withoutForgotten, withPendingVersions } from '../pending-versions.ts'
import { excerptOf, findLastMatch, type Pace } from './last-match.ts'

export const deletedMatchesDefault = 100
export const deletedMatchesMax = 1_000
/** After this many failed fetches a search uses only local history, because each attempt may take seconds. */
export const failedFetchesMax = 3

export interface SearchPorts {
  notes(): ReadonlyMap<NoteId, HeldNote>
  readonly documents: Pick<Documents, 'get' | 'pendingCreations'>
  readonly offload: Offload
  readonly texts: Pick<TextEviction, 'wholeIfReadable'>
  readonly history: Pick<History, 'read'>
  readonly fetcher: Pick<HistoryFetcher, 'fetch'>
  readonly clock: Pick<Clock, 'now' | 'after'>
  isClosed(): boolean
}

export type SearchOption = DataNotesOption & PendingOption

interface Found {
  readonly match: DeletedMatch
  /** The note's `deletionMark` when the match was found. */
  readonly mark: string
}

export class DeletedSearch {
  readonly #ports: SearchPorts
  readonly #query: string
  readonly #limit: number
  readonly #pace: Pace
  readonly #ids: readonly NoteId[]
  readonly #includesPending: boolean
  readonly #matches: Found[] = []
  #state: DeletedSearchProgress['state'] = 'running'
  #searched = 0
  #failedFetches = 0
  /** False once a note's history could not be read or fetched completely. */
  #isComplete = true

  constructor(ports: SearchPorts, query: string, limit: number, option?: SearchOption) {
    this.#ports = ports
    this.#query = query
    this.#limit = limit
    this.#pace = {
      slice: walkSlices(ports.clock),
      isCanceled: () => this.#state === 'canceled' || ports.isClosed(),
    }
    this.#includesPending = option?.pending === true
    const uncommitted = this.#includesPending ? [...ports.documents.pendingCreations()] : []
    const shownNotes = uncommitted.flatMap((document) => {
      const shown = shownNoteOf(document)
      return shown === null || ports.notes().has(document.noteId)
        ? []
        : { ...shown, id: document.noteId }
    })
    // A note that was never edited has no deleted text. The latest edits are searched first.
    const edited = [...ports.notes().values()].filter(
      ({ id, rev }) => rev > 1 || ports.documents.get(id) !== undefined,
    )
    this.#ids = [...shownNotes, ...edited]
      .filter(({ fields }) => isIncluded(dataKindOf(fields), option))
      .sort((a, b) => Number(a.updatedAt < b.updatedAt) - Number(a.updatedAt > b.updatedAt))
      .map(({ id }) => id)
  }

  async run(): Promise<void> {
    const query = readDeletedQuery(this.#query)
    try {
      for (const id of this.#ids) {
        if (query === null || this.#matches.length > this.#limit) break
        await this.#searchNote(id, query)
        await this.#pace.slice()
        if (this.#pace.isCanceled()) return
        this.#searched++
      }
      this.#state = 'done'
    } finally {
      this.cancel()
    }
  }

  cancel(): void {
    if (this.#state === 'running') this.#state = 'canceled'
  }

  progress(): DeletedSearchProgress {
    const timeOf = ({ deleted, at }: DeletedMatch): number => Date.parse(deleted?.at ?? at)
    const matches = this.#matches.filter((each) => this.#isRetained(each)).map(({ match }) => match)
    return {
      query: this.#query,
      state: this.#state,
      searched: this.#searched,
      total: this.#ids.length,
      matches: matches.sort((a, b) => timeOf(b) - timeOf(a)).slice(0, this.#limit),
      hasMore: this.#matches.length > this.#limit,
      isComplete: this.#isComplete,
    }
  }

  #isRetained({ match: { noteId, rev, pending }, mark }: Found): boolean {
    const note = this.#ports.notes().get(noteId)
    const document = this.#ports.documents.get(noteId)
    const isThere = note !== undefined || (pending && document !== undefined)
    if (!isThere || (document !== undefined && isPurged(document))) return false
    if (deletionMark(note, document) === mark) return true
    // A pending version may have got another number since.
    return !pending && note !== undefined && rev >= oldestShownRev(note, document)
  }

  async #searchNote(noteId: NoteId, query: DeletedQuery): Promise<void> {
    const { notes, documents, offload } = this.#ports
    const read = await this.#read(noteId)
    const note = notes().get(noteId)
    const open = documents.get(noteId)
    if (note !== undefined) this.#isComplete &&= read?.isComplete === true
    if (note !== undefined && read === null) return
    const mark = deletionMark(note, open)
    // The note may have changed while its file was read.
    const newest = open?.note ?? (note !== undefined && isLoaded(note) ? note : read?.note)
    let history = read && newest && newest !== read.note ? historyWith(read, newest) : read
    let document = open?.note ? open : undefined
    if (this.#includesPending) {
      const ports = { offload, slice: this.#pace.slice }
      if (open !== undefined) history = await withPendingVersions(history, open, ports)
      else if (history !== null) history = withoutForgotten(history)
      document = open
    }
    if (history === null) return
    const found = await findLastMatch(history, document, query, this.#pace)
    const version = found && history.known.get(found.rev)?.version
    if (!version) return
    const { rev, at, deviceId, deviceName, pending } = version
    const match = {
      noteId,
      ...dataKindIn(history.note.fields),
      rev,
      at,
      deviceId,
      ...(deviceName !== undefined && { deviceName }),
      ...(pending && { pending }),
      excerpt: excerptOf(found),
      deleted: history.known.get(rev + 1)?.version ?? null,
    }
    this.#matches.push({ match, mark })
  }

  /** Reads a note's history, and fetches what is missing. Reading an evicted text does not keep it in memory. */
  async #read(id: NoteId): Promise<NoteHistory | null> {
    const { notes, texts, history, fetcher } = this.#ports
    const held = notes().get(id)
    const note = held === undefined || isLoaded(held) ? held : await texts.wholeIfReadable(held)
    if (!note) return null
    const local = await history.read(note)
    if (local.isComplete || this.#failedFetches >= failedFetchesMax) return local
    if (await fetcher.fetch(id)) return history.read(note)
    this.#failedFetches++
    return local
  }
}
