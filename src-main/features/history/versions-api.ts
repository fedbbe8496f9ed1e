import type { NoteId } from '../../../src-shared/base/ids.ts'
import { fail, type Outcome } from '../../../src-shared/base/outcome.ts'
import type { WindowId } from '../../../src-shared/ipc/contract.ts'
import type { HistoryPage, Review, VersionWithText } from '../../../src-shared/ipc/history.ts'
import type { Written } from '../../core/notes/writes/write-requests.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'
import { type ApiError, noSuchNote } from '../../core/requests/errors.ts'
import type { Wait } from '../../core/requests/wait.ts'
import type { TextEviction } from '../../core/state/text-eviction.ts'
import type { HistoryView, ListVersions } from './history-view.ts'
import { type ResolveReview, resolveReview } from './reviews.ts'

/** What versions and reviews need of the current membership. */
export interface VersionsParts {
  readonly historyView: HistoryView
  readonly texts: Pick<TextEviction, 'note'>
  writes(by?: WindowId): Writes
}

/** The API for a note's history and for reviews of merges. */
export class VersionsApi {
  readonly #parts: () => Promise<VersionsParts>

  constructor(parts: () => Promise<VersionsParts>) {
    this.#parts = parts
  }

  /** Newest first. */
  async list(id: NoteId, request: ListVersions): Promise<Outcome<HistoryPage, ApiError>> {
    return (await this.#parts()).historyView.versions(id, request)
  }

  /** The text at a revision. */
  async read(id: NoteId, rev: number): Promise<Outcome<VersionWithText, ApiError>> {
    return (await this.#parts()).historyView.version(id, rev)
  }

  /** A new change that brings the text at a revision back. */
  async revert(id: NoteId, rev: number, wait: Wait): Promise<Outcome<Written, ApiError>> {
    const member = await this.#parts()
    const version = await member.historyView.version(id, rev)
    if (!version.ok) return version
    return member.writes().putText(id, { body: version.value.text, baseRev: null }, wait)
  }

  /** Forgets the versions before `before`, permanently and on every device. */
  async forget(id: NoteId, before: number, wait: Wait): Promise<Outcome<Written, ApiError>> {
    const member = await this.#parts()
    const requested = await member.historyView.toForget(id, before)
    return requested.ok ? member.writes().editMetadata(id, requested.value, wait) : requested
  }

  /** Merges that nobody has reviewed yet, oldest first. */
  async reviews(id: NoteId): Promise<Outcome<readonly Review[], ApiError>> {
    return (await this.#parts()).historyView.reviews(id)
  }

  /** `by`: the requesting window, which may undo the change. */
  async resolve(
    id: NoteId,
    request: ResolveReview,
    wait: Wait,
    by?: WindowId,
  ): Promise<Outcome<Written, ApiError>> {
    const member = await this.#parts()
    const note = await member.texts.note(id)
    if (note === undefined) return fail(noSuchNote)
    const writes = member.writes(by)
    return resolveReview(writes, await member.historyView.forReview(note), request, wait)
  }
}
