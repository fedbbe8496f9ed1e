/** The contents that a device still has to fetch, and which of them its disk has no room for. */
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { fileBytesMax } from '../../../src-shared/files/file.ts'

/** After the disk has refused bytes that seemed to fit, as under a quota, the pause doubles from the first to the second. */
export const refusedPauseMsMin = 15_000
export const refusedPauseMsMax = 60 * 60_000

export interface FileShortage {
  /** How many contents do not fit. */
  readonly files: number
  /** How much must be freed so that all fit, and the reserve is whole. */
  readonly bytes: number
}

export class FetchBacklog {
  readonly #clock: Clock
  /** For each missing content, the bytes that are not on the disk yet. */
  #needed = new Map<string, number>()
  /** The room at the last measurement. */
  #spare = Number.POSITIVE_INFINITY
  /** Contents of this size or more are not tried before `until`. */
  #refused: { readonly bytes: number; readonly until: number } | null = null
  #pauseMs = refusedPauseMsMin

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Returns whether that changes which contents lack room. */
  replace(needed: Map<string, number>, spare: number): boolean {
    const before = this.#listLacking().join()
    this.#needed = needed
    this.#spare = spare
    return this.#listLacking().join() !== before
  }

  /** Call while a content arrives, with the bytes that are left. */
  onProgress(hash: string, bytes: number): void {
    this.#spare -= (this.#needed.get(hash) ?? bytes) - bytes
    this.#needed.set(hash, bytes)
  }

  onFetched(hash: string, size: number): void {
    this.#needed.delete(hash)
    if (this.#refused === null || size < this.#refused.bytes) return
    this.#refused = null
    this.#pauseMs = refusedPauseMsMin
  }

  /** The disk was full although the content seemed to fit. */
  onRefused(size: number): void {
    this.#refused = { bytes: size, until: this.#clock.now() + this.#pauseMs }
    this.#pauseMs = Math.min(2 * this.#pauseMs, refusedPauseMsMax)
  }

  /** Allows one more try. A device that is met again may soon be gone, and no measurement tells whether there is room by now. */
  endPause(): void {
    if (this.#refused !== null) this.#refused = { ...this.#refused, until: this.#clock.now() }
  }

  /** Takes a measurement of the room. Returns whether that changes which contents fit. */
  setSpare(spare: number): boolean {
    const low = Math.min(spare, this.#spare)
    const high = Math.max(spare, this.#spare)
    this.#spare = spare
    if (low === high || low >= fileBytesMax) return false
    return this.#needed.values().some((bytes) => bytes > low && bytes <= high)
  }

  /** Whether it is worth downloading the content now. */
  fits(hash: string): boolean {
    const bytes = this.#needed.get(hash) ?? 0
    const isPaused = this.#isRefused(bytes) && this.#clock.now() < (this.#refused?.until ?? 0)
    return bytes <= this.#spare && !isPaused
  }

  fitTogether(hashes: readonly string[]): boolean {
    const bytes = hashes.reduce((sum, hash) => sum + (this.#needed.get(hash) ?? 0), 0)
    return bytes <= this.#spare && hashes.every((hash) => this.fits(hash))
  }

  /** Whether the content is missing for lack of room. */
  lacksRoom(hash: string): boolean {
    const bytes = this.#needed.get(hash)
    return bytes !== undefined && (bytes > this.#spare || this.#isRefused(bytes))
  }

  /** Null: everything fits. It looks ahead, so it also counts contents that fit only until the smaller ones have arrived. */
  get shortage(): FileShortage | null {
    let left = this.#spare
    let files = 0
    let refusedBytes = 0
    for (const bytes of [...this.#needed.values()].sort((a, b) => a - b)) {
      left -= bytes
      if (this.#isRefused(bytes)) refusedBytes += bytes
      if (left < 0 || this.#isRefused(bytes)) files++
    }
    const bytes = Math.max(-left, refusedBytes)
    return bytes > 0 ? { files, bytes } : null
  }

  #listLacking(): readonly string[] {
    return [...this.#needed.keys()].filter((hash) => this.lacksRoom(hash))
  }

  #isRefused(bytes: number): boolean {
    return this.#refused !== null && bytes >= this.#refused.bytes
  }
}
