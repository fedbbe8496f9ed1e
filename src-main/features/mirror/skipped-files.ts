/** The files that could not be read or written, and when each is tried again. */
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { Text } from '../../../src-shared/i18n/fields.ts'
import { isNewExcerpt } from '../../core/note-files/reading/encoding-choices.ts'
import { fileProblemOf, Undecodable, Unread } from './errors.ts'

/** How long such a file is left alone, unless it changes. */
export const skipMs = 30_000
/** A read from the cloud may take a minute to fail. Once failures have taken this long, the other direction gets its turn. */
export const failingMsMax = 2_000
/** Retries are spread out, so that they take about one part in this many of the time. */
export const retryShare = 5

interface Skipped {
  readonly reason: Text
  readonly isUnreadable: boolean
  /** Of a text that needs an encoding. */
  readonly excerpt: Uint8Array | null
  /** Null: it was to be written. */
  readonly stamp: string | null
  failedAt: number
  turnAt: number
}

export class SkippedFiles {
  readonly #clock: Clock
  readonly #files = new Map<string, Skipped>()
  #lastTurnAt = 0
  #failedMs = 0

  constructor(clock: Clock) {
    this.#clock = clock
  }

  get all(): ReadonlyMap<string, { readonly reason: Text }> {
    return this.#files
  }

  /** Of the first files that need an encoding. */
  excerpts(): readonly Uint8Array[] {
    const excerpts: Uint8Array[] = []
    for (const { excerpt } of this.#files.values())
      if (excerpt !== null && isNewExcerpt(excerpts, excerpt)) excerpts.push(excerpt)
    return excerpts
  }

  /** Those files are tried again at once. Until then they count as unread. */
  encodingChanged(): void {
    for (const file of this.#files.values()) {
      if (file.excerpt === null) continue
      file.failedAt = Number.NEGATIVE_INFINITY
      file.turnAt = 0
    }
  }

  has(path: string): boolean {
    return this.#files.has(path)
  }

  isUnreadable(path: string): boolean {
    return this.#files.get(path)?.isUnreadable ?? false
  }

  /** Whether a file with this stamp is not tried again yet. */
  waits(path: string, stamp: string | null): boolean {
    const file = this.#files.get(path)
    if (file === undefined || file.stamp !== stamp) return false
    return this.#clock.now() < Math.max(file.failedAt + skipMs, file.turnAt)
  }

  /** The returned function tells whether failures have taken `failingMsMax` since this call. */
  watchFailures(): () => boolean {
    const before = this.#failedMs
    return () => this.#failedMs - before >= failingMsMax
  }

  /** Throws an error that concerns more than this file. */
  fail(path: string, stamp: string | null, error: unknown, tookMs = 0): void {
    const reason = fileProblemOf(error)
    if (reason === null) throw error
    const failedAt = this.#clock.now()
    this.#failedMs += tookMs
    this.#lastTurnAt = Math.max(this.#lastTurnAt, failedAt) + retryShare * tookMs
    const isUnreadable = error instanceof Unread
    const excerpt = error instanceof Undecodable ? error.excerpt : null
    this.#files.set(path, {
      reason,
      isUnreadable,
      excerpt,
      stamp,
      failedAt,
      turnAt: this.#lastTurnAt,
    })
  }

  /** If it was unreadable, the cloud may be back, so the others need not wait for their turns. */
  succeed(path: string): void {
    const wasUnreadable = this.isUnreadable(path)
    this.delete(path)
    if (!wasUnreadable || this.#lastTurnAt === 0) return
    this.#lastTurnAt = 0
    for (const file of this.#files.values()) file.turnAt = 0
  }

  delete(path: string): void {
    this.#files.delete(path)
  }
}
