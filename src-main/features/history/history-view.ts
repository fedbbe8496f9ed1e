/** The read side of one note's history: its list of versions, the text of a version, and its conflicts. */

import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { textField, userError } from '../../../src-shared/i18n/fields.ts'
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
import { type ApiError, failWith, noSuchNote, type Result } from '../../core/requests/errors.ts'
import { hasCarriedConflicts } from '../../logic/edits/carried-conflicts.ts'
import { displacedIn } from '../../logic/edits/displaced-conflicts.ts'
import type { Document } from '../../logic/edits/document.ts'
import { forgetRequestSetting } from '../../logic/edits/forget-requests.ts'
import type { MetadataEdit } from '../../logic/edits/metadata-edits.ts'
import { unreviewedOf } from '../../logic/edits/resolving.ts'
import { spliceAll } from '../../logic/edits/text.ts'
import { type Offload, offloadFor } from '../../logic/scheduling/offload.ts'
import type { History } from '../../storage/history-files/history.ts'
import {
  changesBetween,
  hasTextAt,
  historyWith,
  type NoteHistory,
  revisionOf,
  textAt,
  versionsOf,
} from '../../storage/history-files/note-history.ts'
import { carriedConflictsOf } from './carried-conflicts.ts'
import type { HistoryFetcher } from './history-fetcher.ts'
import { versionUnavailable } from './lost-versions.ts'
import { walkSlices } from './past-texts.ts'
import { withPendingVersions } from './pending-versions.ts'
import { type ReviewedHistory, withMerges } from './recorded-merges.ts'
import { extentOf } from './replacements.ts'
import { reviewsOf } from './reviews.ts'
import { undatedVersionsOf } from './undated-versions.ts'

export interface PendingOption {
  /** True: the edits that no majority has yet count as versions too. */
  readonly pending?: boolean | null | undefined
}

/** A merge renumbers the pending versions, so a request can say which text it means. */
export interface VersionOption extends PendingOption {
  /** The `hash` that the version had when it was read. */
  readonly hash?: string | null | undefined
}

/** A note's history and its document at one moment. */
export interface NoteReading {
  /** Null: the note's creation is pending, and pending versions were not asked for. */
  readonly history: NoteHistory | null
  readonly document: Document
}

export interface ListVersions extends PendingOption {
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
  /** Of the text at `to`, if pending versions were asked for. */
  readonly hash?: string
}

export const historyPageVersions = 500

export interface HistoryViewPorts {
  /** Loads the note's text if needed. */
  note(id: NoteId): Promise<Note | undefined>
  readonly documents: Documents
  readonly history: History
  readonly fetcher: Pick<HistoryFetcher, 'fetch' | 'lossOf'>
  readonly offload: Offload
  readonly clock: Pick<Clock, 'now' | 'after'>
  readonly isGuest: boolean
}

/** When a query needs versions that this device lacks, they are fetched from the other members first. */
export class HistoryView {
  readonly #ports: HistoryViewPorts

  constructor(ports: HistoryViewPorts) {
    this.#ports = ports
  }

  /** One page of versions, newest first. The cursor is the last revision of the previous page. */
  async versions(id: NoteId, request: ListVersions): Result<HistoryPage> {
    const before = request.cursor === null ? Number.POSITIVE_INFINITY : Number(request.cursor)
    if (Number.isNaN(before)) return failWith('malformed', 'cursor: invalid')
    const history = request.pending ? (await this.read(id, request))?.history : await this.whole(id)
    if (history === undefined) return fail(noSuchNote)
    if (history === null)
      return this.#ports.documents.get(id) === undefined ? fail(noSuchNote) : ok(emptyHistory)
    const all = [...versionsOf(history), ...this.#undated(history)]
      .filter(({ rev }) => rev < before)
      .sort((a, b) => b.rev - a.rev)
    const versions = all.slice(0, request.limit).map((version) => describeVersion(history, version))
    const last = versions.at(-1)
    const hasMore = all.length > versions.length && last !== undefined
    const { isComplete } = history
    const cursor = hasMore ? String(last.rev) : null
    const loss = isComplete ? null : await this.#ports.fetcher.lossOf(id)
    const page = { versions, cursor, isComplete, kept: retainedOf(history) }
    return ok(loss === null ? page : { ...page, ...textField('loss', loss) })
  }

  async version(id: NoteId, rev: number, option: VersionOption = {}): Result<VersionWithText> {
    const found = await this.versionInHistory(id, rev, option)
    return found.ok ? ok(found.value.version) : found
  }

  /** A merge renumbers the pending versions, so only this history is sure to have the version at `rev`. */
  async versionInHistory(
    id: NoteId,
    rev: number,
    option: VersionOption,
  ): Result<{ readonly version: VersionWithText; readonly history: NoteHistory }> {
    const found = await this.#covering(id, { from: rev, to: rev }, option, (history) =>
      hasTextAt(history, rev),
    )
    if (!found.ok) return found
    const text = textAt(found.value, rev)
    const version =
      found.value.known.get(rev)?.version ??
      this.#undated(found.value).find((each) => each.rev === rev)
    if (text === null || version === undefined)
      return fail(await versionUnavailable(this.#ports.fetcher, id))
    const hashed = await this.#hashed(text, option)
    if (!hashed.ok) return hashed
    return ok({ version: { ...version, text, ...hashed.value }, history: found.value })
  }

  /** A member needs none: it fetches all histories in the background. */
  #undated(history: NoteHistory): readonly NoteVersion[] {
    return this.#ports.isGuest ? undatedVersionsOf(history) : []
  }

  /** The edits between two revisions and the text before them, from which `revert.ts` undoes them. */
  async change(
    id: NoteId,
    { from, to, ...option }: RevisionRange & VersionOption,
  ): Result<OldChange> {
    if (from >= to) return failWith('malformed', 'from: expected a revision before `to`')
    const found = await this.#covering(
      id,
      { from, to },
      option,
      (history) => changesBetween(history, from, history.note.rev) !== null,
    )
    if (!found.ok) return found
    const history = found.value
    const before = textAt(history, from)
    const changes = changesBetween(history, from, to)
    if (before === null || changes === null)
      return fail(await versionUnavailable(this.#ports.fetcher, id))
    const hashed = await this.#hashed(spliceAll(before, changes), option)
    return hashed.ok ? ok({ from, to, history, before, changes, ...hashed.value }) : hashed
  }

  /** A history that has these revisions. The other members are asked only if the local one does not suffice. */
  async #covering(
    id: NoteId,
    { from, to }: RevisionRange,
    option: PendingOption,
    suffices: (history: NoteHistory) => boolean,
  ): Result<NoteHistory> {
    const note = await this.#ports.note(id)
    const committed = note === undefined ? null : await this.#ports.history.read(note)
    const shown = async (history: NoteHistory | null) =>
      option.pending ? ((await this.#reading(id, history, option))?.history ?? null) : history
    const local = await shown(committed)
    if (local === null) return fail(noSuchNote)
    const newest = local.note.rev
    if (from < 1 || to > newest) return fail(noSuchVersion(from < 1 ? from : to, newest))
    if (from < oldestRetainedRev(local.note)) return fail(versionDeleted)
    return ok(suffices(local) ? local : ((await shown(await this.whole(id))) ?? local))
  }

  /** Fails if the caller has seen another text. */
  async #hashed(
    text: string,
    { pending, hash: seen }: VersionOption,
  ): Result<{ readonly hash?: string }> {
    if (!pending && !seen) return ok({})
    const hash = await offloadFor(this.#ports.offload, text.length).run(textHash, text)
    return seen && seen !== hash ? fail(versionChanged) : ok({ hash })
  }

  /** The history, as whole as it can be fetched, with the note's current text. Resolves to null if there is no such note. */
  async read(id: NoteId, option: PendingOption): Promise<NoteReading | null> {
    return this.#reading(id, await this.whole(id), option)
  }

  async #reading(
    id: NoteId,
    committed: NoteHistory | null,
    { pending }: PendingOption,
  ): Promise<NoteReading | null> {
    const document = await this.document(id)
    if (document === null) return null
    if (!pending) {
      return {
        history: committed && document.note && historyWith(committed, document.note),
        document,
      }
    }
    const { offload, clock } = this.#ports
    const slice = walkSlices(clock)
    const history = await withPendingVersions(committed, document, { offload, slice })
    return history && { history, document }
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
   * oldest text that is kept. If that version is pending, the edit is a request, which `forgetter.ts` carries out later.
   */
  async toForget(id: NoteId, before: number, option: VersionOption = {}): Result<MetadataEdit> {
    const note = await this.#ports.note(id)
    if (option.pending && before > (note?.rev ?? 0)) return this.#toForgetLater(id, before, option)
    if (note === undefined) return fail(noSuchNote)
    if (before < 1 || before > note.rev) {
      return fail({ ...noSuchVersion(before, note.rev), kind: 'does-not-fit' })
    }
    if (before <= oldestRetainedRev(note)) return ok({ kind: 'forget', before, text: '' })
    if (this.#isNeededByReview(note, before)) return fail(reviewFirst)
    const historyStart = await this.version(id, before, { hash: option.hash })
    if (!historyStart.ok) return historyStart
    return ok({ kind: 'forget', before, text: textHash(historyStart.value.text) })
  }

  async #toForgetLater(id: NoteId, before: number, option: VersionOption): Result<MetadataEdit> {
    const { history, document } = (await this.read(id, option)) ?? {}
    if (!history || document === undefined) return fail(noSuchNote)
    const newest = history.note.rev
    if (before > newest) return fail({ ...noSuchVersion(before, newest), kind: 'does-not-fit' })
    // A request for an older version must not replace one that deletes more.
    const rev = Math.max(before, oldestRetainedRev(history.note))
    if (document.note !== null && this.#isNeededByReview(document.note, rev))
      return fail(reviewFirst)
    const kept = await this.version(id, rev, option)
    if (!kept.ok) return kept
    return ok({ kind: 'set', ...forgetRequestSetting(document.client, kept.value.at) })
  }

  /** A pending review is applied before the deletion, which follows it in the queue. */
  #isNeededByReview(note: Note, before: number): boolean {
    const conflicts = unreviewedOf(note, this.#ports.documents.pending(note.id))
    return isNeededByReview({ ...note, conflicts }, before)
  }

  /** Finds a revision that had exactly this text. It reads only the local history, because a write is waiting for the result. */
  async revisionOf(id: NoteId, text: string): Promise<number | null> {
    const note = await this.#ports.note(id)
    return note === undefined ? null : revisionOf(await this.#ports.history.read(note), text)
  }

  async reviews(id: NoteId): Result<readonly Review[]> {
    const { documents } = this.#ports
    const note = await this.#ports.note(id)
    if (note === undefined) return documents.get(id) === undefined ? fail(noSuchNote) : ok([])
    if (note.conflicts.length === 0 && displacedIn(note.fields) === null) return ok([])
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
const versionChanged: ApiError = userError(
  'changed-meanwhile',
  message(
    'history.version-changed',
    'The versions of this note have just changed, so nothing was done. Choose the version again.',
  ),
)
const reviewFirst: ApiError = userError(
  'not-now',
  message(
    'history.conflict-first',
    'A conflict in this note needs these versions. Review the conflict first.',
  ),
)
