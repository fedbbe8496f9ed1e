/** What Quire recently replaced or removed in the mirror. An editor may still have it open, and save it. Kept in memory. */
import type { Clock } from '../../src-shared/base/clock.ts'
import type { NoteId } from '../../src-shared/base/ids.ts'
import { withOriginalLinks } from '../export/export-links.ts'
import { countWords, distance } from './distance.ts'
import type { Entry } from './records.ts'

/** How long a replaced text can be a merge base, and a former path stays reserved. */
export const pastMs = 60 * 60_000
/** For each path: the oldest, which an editor that never reloads has, and the latest. */
export const pastTextsMax = 64
/** Of the texts of one path, in UTF-16 units. Two are always kept. */
const pastLengthMax = 4_000_000
const pastPathsMax = 10_000

interface Past {
  readonly entries: readonly Entry[]
  /** Texts between the first and the second were dropped. */
  readonly hasGap: boolean
  readonly until: number
}

export class PastFiles {
  readonly #clock: Clock
  /** In the order in which they expire. */
  readonly #paths = new Map<string, Past>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  add(path: string, entry: Entry): void {
    if (entry.base === null) return
    const known = this.#paths.get(path)
    const past = known?.entries[0]?.noteId === entry.noteId ? known : undefined
    const entries = [...(past?.entries ?? []), entry]
    let hasGap = past?.hasGap ?? false
    const length = () => entries.reduce((sum, { base }) => sum + (base?.text.length ?? 0), 0)
    while (entries.length > pastTextsMax || (entries.length > 2 && length() > pastLengthMax)) {
      entries.splice(1, 1)
      hasGap = true
    }
    this.#paths.delete(path)
    this.#paths.set(path, { entries, hasGap, until: this.#clock.now() + pastMs })
  }

  /** [I7] The entry that a saved text most probably started from. In doubt the older one, because merging from it removes no newer word. */
  baseOf(path: string, current: Entry | null, saved: string): Entry | null {
    const past = this.#paths.get(path)
    const entries = [...(past?.entries ?? []), ...(current === null ? [] : [current])]
    if (entries.length < 2) return entries[0] ?? null
    const words = countWords(saved)
    const distances = entries.map(({ base }) => {
      if (base === null) return Number.POSITIVE_INFINITY
      const asNote =
        base.links.length === 0 ? words : countWords(withOriginalLinks(saved, base.links))
      return distance(countWords(base.text), asNote)
    })
    const closest = distances.indexOf(Math.min(...distances))
    return entries[closest === 1 && past?.hasGap ? 0 : closest] ?? null
  }

  /** Another program has saved the file, so that text is the oldest that it can have. */
  clear(path: string): void {
    this.#paths.delete(path)
  }

  expire(): void {
    for (const [path, { until }] of this.#paths) {
      if (until > this.#clock.now() && this.#paths.size <= pastPathsMax) return
      this.#paths.delete(path)
    }
  }

  *owners(): Generator<[string, NoteId]> {
    for (const [path, { entries }] of this.#paths) {
      const noteId = entries[0]?.noteId
      if (noteId) yield [path, noteId]
    }
  }
}
