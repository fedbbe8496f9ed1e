/** The read side of one note's history: its list of versions, the text of a version, and its conflicts. */

import type { NoteId } from '../../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type {
  ConflictExcerpt,
  HistoryPage,
  NoteVersion,
  RetainedHistory,
  Review,
  VersionWithText,
} from '../../../src-shared/ipc/history.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import {
  isNeededByReview,
  oldestRetainedRev,
  textHash,
} from '../../../src-shared/notes/replicated/forgetting.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import type { Changes } from '../../../src-shared/notes/replicated/splice.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import { type ApiError, noSuchNote } from '../../core/requests/errors.ts'
import { hasCarriedConflicts } from '../../logic/edits/carried-conflicts.ts'
import type { Document } from '../../logic/edits/document.ts'
import type { MetadataEdit } from '../../logic/edits/metadata-edits.ts'
import type { Offload } from '../../logic/scheduling/offload.ts'
import type { History } from '../../storage/history-files/history.ts'
import {
  changesBetween,
  hasTextAt,
  type NoteHistory,
  revisionOf,
  textAt,
  versionsOf,
} from '../../storage/history-files/note-history.ts'
import { carriedConflictsOf } from './carried-conflicts.ts'
import type { HistoryFetcher } from './history-fetcher.ts'
import { type ReviewedHistory, withMerges } from './recorded-merges.ts'
import { extentOf } from './replacements.ts'
import { reviewsOf } from './reviews.ts'

export interface ListVersions {
  /** 1 to `listLimitMax`. */
  readonly limit: number
  readonly cursor: string | null
}

/** What happened after the version `from`, up to the version `to`. */
export interface RevisionRange {
  readonly from: number
  readonly to: number
}

export interface OldChange extends RevisionRange {
  readonly history: NoteHistory
  /** The text at `from`. */
  readonly before: string
  readonly changes: readonly Changes[]
}

export const historyPageVersions = 500

export interface HistoryViewPorts {
  /** Loads the note's text if needed. */
  note(id: NoteId): Promise<Note | undefined>
  readonly documents: Documents
  readonly history: History
  readonly fetcher: Pick<HistoryFetcher, 'fetch'>
  readonly offload: Offload
}

/** When a query needs versions that this device lacks, they are fetched from the other members first. */
export class HistoryView {
  readonly #ports: HistoryViewPorts

  constructor(ports: HistoryViewPorts) {
    this.#ports = ports
  }

  /** One page of versions, newest first. The cursor is the last revision of the previous page. */
  async versions(id: NoteId, request: ListVersions): Promise<Outcome<HistoryPage, ApiError>> {
    const before = request.cursor === null ? Number.POSITIVE_INFINITY : Number(request.cursor)
    if (Number.isNaN(before)) return fail({ kind: 'malformed', message: 'cursor: invalid' })
    const history = await this.whole(id)
    if (history === null)
      return this.#ports.documents.get(id) === undefined ? fail(noSuchNote) : ok(emptyHistory)
    const all = versionsOf(history).filter(({ rev }) => rev < before)
    const versions = all.slice(0, request.limit).map((version) => describeVersion(history, version))
    const last = versions.at(-1)
    const hasMore = all.length > versions.length && last !== undefined
    const { isComplete } = history
    const cursor = hasMore ? String(last.rev) : null
    return ok({ versions, cursor, isComplete, kept: retainedOf(history) })
  }

  async version(id: NoteId, rev: number): Promise<Outcome<VersionWithText, ApiError>> {
    const note = await this.#ports.note(id)
    if (note === undefined) return fail(noSuchNote)
    if (rev < 1 || rev > note.rev) return fail(noSuchVersion(rev, note.rev))
    if (rev < oldestRetainedRev(note)) return fail(versionDeleted)
    let history = await this.#ports.history.read(note)
    if (!hasTextAt(history, rev)) history = (await this.whole(id)) ?? history
    const text = textAt(history, rev)
    const version = history.known.get(rev)?.version
    if (text === null || version === undefined) return fail(versionUnavailable)
    return ok({ ...version, text })
  }

  /** The edits between two revisions and the text before them, from which `revert.ts` undoes them. */
  async change(id: NoteId, { from, to }: RevisionRange): Promise<Outcome<OldChange, ApiError>> {
    if (from >= to)
      return fail({ kind: 'malformed', message: 'from: expected a revision before `to`' })
    const note = await this.#ports.note(id)
    if (note === undefined) return fail(noSuchNote)
    if (from < 1 || to > note.rev) return fail(noSuchVersion(from < 1 ? from : to, note.rev))
    if (from < oldestRetainedRev(note)) return fail(versionDeleted)
    let history = await this.#ports.history.read(note)
    if (changesBetween(history, from, note.rev) === null)
      history = (await this.whole(id)) ?? history
    const before = textAt(history, from)
    const changes = changesBetween(history, from, to)
    if (before === null || changes === null) return fail(versionUnavailable)
    return ok({ from, to, history, before, changes })
  }

  /** Reads the history, and tries to fetch what is missing. It may still be incomplete. Resolves to null for an uncommitted note. */
  async whole(id: NoteId): Promise<NoteHistory | null> {
    const { history, fetcher } = this.#ports
    const note = await this.#ports.note(id)
    if (note === undefined) return null
    const noteHistory = await history.read(note)
    if (noteHistory.isComplete || !(await fetcher.fetch(id))) return noteHistory
    return history.read((await this.#ports.note(id)) ?? note)
  }

  /** The commands that changed the note, as far as this device or a connected member has them. Never rejects. */
  async commands(id: NoteId): Promise<readonly NoteCommand[]> {
    await this.whole(id).catch(() => null) // if the fetch fails, the local history is used
    return this.#ports.history.commands(id).catch(() => [])
  }

  /** The note with its pending edits, as of now; null if there is none. */
  async document(id: NoteId): Promise<Document | null> {
    const { documents } = this.#ports
    await this.#ports.note(id) // loads the text if it was evicted
    const open = documents.find(id)
    if (open === null) return null
    documents.release(open)
    return open.document
  }

  /**
   * Builds the edit for "Delete older versions", which deletes those before the revision `before`. The edit carries the hash of the
   * oldest text that is kept.
   */
  async toForget(id: NoteId, before: number): Promise<Outcome<MetadataEdit, ApiError>> {
    const note = await this.#ports.note(id)
    if (note === undefined) return fail(noSuchNote)
    if (before < 1 || before > note.rev) {
      return fail({ ...noSuchVersion(before, note.rev), kind: 'does-not-fit' })
    }
    if (before <= oldestRetainedRev(note)) return ok({ kind: 'forget', before, text: '' })
    if (isNeededByReview(note, before)) return fail(reviewFirst)
    const historyStart = await this.version(id, before)
    if (!historyStart.ok) return historyStart
    return ok({ kind: 'forget', before, text: textHash(historyStart.value.text) })
  }

  /** Finds a revision that had exactly this text. It reads only the local history, because a write is waiting for the result. */
  async revisionOf(id: NoteId, text: string): Promise<number | null> {
    const note = await this.#ports.note(id)
    return note === undefined ? null : revisionOf(await this.#ports.history.read(note), text)
  }

  async reviews(id: NoteId): Promise<Outcome<readonly Review[], ApiError>> {
    const { documents } = this.#ports
    const note = await this.#ports.note(id)
    if (note === undefined) return documents.get(id) === undefined ? fail(noSuchNote) : ok([])
    if (note.conflicts.length === 0) return ok([])
    const history = await this.forReview(note)
    const document = await this.document(id)
    return document === null ? fail(noSuchNote) : ok(reviewsOf(history, document))
  }

  /** The conflicts among edits that no majority has yet, or null if there are none. Those that cannot be located are left out. */
  async carriedConflicts(id: NoteId): Promise<readonly ConflictExcerpt[] | null> {
    const { documents, offload } = this.#ports
    const known = documents.get(id)
    if (known === undefined || !hasCarriedConflicts(known)) return null
    const history = known.note && (await this.forReview(known.note))
    return carriedConflictsOf(history, documents.get(id) ?? known, offload)
  }

  /** The history with the note's conflicts located. Fetches the base texts of their merges if this device lacks them. */
  async forReview(note: Note): Promise<ReviewedHistory> {
    const history = await this.#ports.history.read(note)
    const isKnown = note.conflicts.every(
      (record) => record.kind === 'title' || hasTextAt(history, record.base),
    )
    const whole = isKnown ? null : await this.whole(note.id)
    return withMerges(whole ?? history, this.#ports.offload)
  }
}

function describeVersion(history: NoteHistory, version: NoteVersion): NoteVersion {
  const changes = history.known.get(version.rev)?.changes
  const renames = history.renames
    ?.get(version.rev)
    ?.map(({ index, at, title }) => ({ index, at, title }))
  return {
    ...version,
    ...(changes && { extent: extentOf(changes) }),
    ...(renames && { renames }),
    ...(version.rev === 1 && history.isImported && { isImported: true }),
  }
}

function retainedOf({ note, known }: NoteHistory): RetainedHistory {
  const from = oldestRetainedRev(note)
  const at = known.get(from)?.version.at ?? null
  return { from, at, policy: from === 1 ? 'everything' : 'since' }
}

function noSuchVersion(rev: number, newest: number): ApiError {
  return userError(
    'not-found',
    message('history.no-revision', 'There is no revision {rev}; the newest is {newest}.', {
      rev,
      newest,
    }),
  )
}

/** The history of a note whose creation is still pending. */
const emptyHistory: HistoryPage = {
  versions: [],
  cursor: null,
  isComplete: true,
  kept: { from: 1, at: null, policy: 'everything' },
}

export const versionDeleted: ApiError = userError(
  'not-found',
  message('history.deleted', 'This version was deleted from all devices.'),
)
const reviewFirst: ApiError = userError(
  'not-now',
  message(
    'history.conflict-first',
    'A conflict in this note needs these versions. Review the conflict first.',
  ),
)
export const versionUnavailable: ApiError = userError(
  'not-now',
  message(
    'history.offline',
    'This version is only on another device, which is offline. Try again when it is back.',
  ),
)
