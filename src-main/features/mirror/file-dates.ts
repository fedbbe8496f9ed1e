import type { Clock } from '../../../src-shared/basics/clock.ts'

interface Written {
  readonly stamp: string
  /** The note's date, which the file got. */
  readonly date: string
  readonly at: string
}

/** After a merge, a note gets the later date a moment after its text. A file that was written in between must follow. */
export class FileDates {
  readonly #clock: Clock
  /** By path. */
  readonly #written = new Map<string, Written>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  record(path: string, stamp: string, date: string): void {
    this.#written.set(path, { stamp, date, at: this.#clock.wall() })
  }

  /** Whether the file is as Quire wrote it, and its note has since got the later date of an edit from before that. */
  isOutdated(path: string, stamp: string, date: string): boolean {
    const written = this.#written.get(path)
    return written?.stamp === stamp && written.date < date && date < written.at
  }
}
