import type { NoteId } from '../../src-shared/base/ids.ts'
import { fail, type Outcome } from '../../src-shared/base/outcome.ts'
import type { HistoryPage, PastText, Review, WindowId } from '../../src-shared/ipc/contract.ts'
import { type Access, writesOf } from '../app/api/access.ts'
import {
  type ListVersions,
  noSuchNote,
  type Refused,
  type ResolveReview,
  type Wait,
  type Written,
} from '../app/api/device-api.ts'

/** The API for a note's history and for reviews of merges. */
export class VersionsApi {
  readonly #access: Access

  constructor(access: Access) {
    this.#access = access
  }

  /** Newest first. */
  async list(id: NoteId, ask: ListVersions): Promise<Outcome<HistoryPage, Refused>> {
    return (await this.#access.member()).past.versions(id, ask)
  }

  /** The text at a revision. */
  async read(id: NoteId, rev: number): Promise<Outcome<PastText, Refused>> {
    return (await this.#access.member()).past.version(id, rev)
  }

  /** A new change that brings the text at a revision back. */
  async revert(id: NoteId, rev: number, wait: Wait): Promise<Outcome<Written, Refused>> {
    const member = await this.#access.member()
    const version = await member.past.version(id, rev)
    if (!version.ok) return version
    const writes = writesOf(member, this.#access.clock)
    return writes.putText(id, { body: version.value.text, baseRev: null }, wait)
  }

  /** Forgets the versions before `before`, for ever and on every device. */
  async forget(id: NoteId, before: number, wait: Wait): Promise<Outcome<Written, Refused>> {
    const member = await this.#access.member()
    const wanted = await member.past.toForget(id, before)
    return wanted.ok ? writesOf(member, this.#access.clock).wish(id, wanted.value, wait) : wanted
  }

  /** Merges that nobody has reviewed yet, oldest first. */
  async reviews(id: NoteId): Promise<Outcome<readonly Review[], Refused>> {
    return (await this.#access.member()).past.reviews(id)
  }

  /** `by`: the requesting window, which may undo the change. */
  async resolve(
    id: NoteId,
    ask: ResolveReview,
    wait: Wait,
    by?: WindowId,
  ): Promise<Outcome<Written, Refused>> {
    const member = await this.#access.member()
    const note = await member.texts.note(id)
    if (note === undefined) return fail(noSuchNote)
    const writes = writesOf(member, this.#access.clock, by)
    return writes.resolve(await member.past.forReview(note), ask, wait)
  }
}
