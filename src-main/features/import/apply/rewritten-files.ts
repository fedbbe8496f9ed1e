/** [I44] Finds the notes of files whose text is wholly new: by their path in a source of the same name. */
import { pushTo } from '../../../../src-shared/basics/collections.ts'
import { compareCodeUnits } from '../../../../src-shared/basics/compare.ts'
import type { KnownNote } from '../../../core/note-files/reading/known-note.ts'
import type { FileName } from './known-files.ts'
import { type Listing, toFilePath, Vaults } from './vaults.ts'

export class RewrittenFiles {
  /** The notes that this source has brought, by the path that their files have in this import. */
  readonly #notes = new Map<string, KnownNote[]>()
  #fileCount = 0

  constructor(known: Iterable<KnownNote>, source: string, listing: Listing | null) {
    if (source === '') return
    const vaults = new Vaults(source, listing ?? { top: '' })
    for (const note of known) {
      const { origin } = note
      const vault = origin && vaults.of(origin, note.path)
      if (origin === null || !vault?.isNamed) continue
      pushTo(this.#notes, toFilePath(vault, origin.path).normalize(), note)
    }
  }

  /** Call once for each file of the source. */
  count(): void {
    this.#fileCount++
  }

  hasNoteAt({ path }: FileName): boolean {
    return this.#notes.has(path.normalize())
  }

  /** `unmatched`: the files that no text speaks for. `found`: the notes of the others. */
  match<F extends FileName>(
    unmatched: readonly F[],
    found: ReadonlySet<KnownNote>,
  ): ReadonlyMap<F, KnownNote> {
    const isFound = (note: KnownNote) => found.has(note)
    const byPath = new Map(unmatched.map((file) => [file.path.normalize(), file]))
    const shared = [...this.#notes].filter(([path, at]) => byPath.has(path) || at.some(isFound))
    const matches = new Map<F, KnownNote>()
    // Two folders may have one name. A file is no evidence for itself, so only the others count.
    const othersMax = Math.min(this.#notes.size, this.#fileCount) - 1
    if (2 * (shared.length - 1) < othersMax) return matches
    // If files are missing, the notes at one path may be those of two such folders.
    const isComplete = shared.length === this.#notes.size
    for (const [path, at] of shared) {
      const file = byPath.get(path)
      const [newest, ...older] = at.filter((note) => !isFound(note)).sort(newestFirst)
      if (file && newest && (isComplete || older.length === 0)) matches.set(file, newest)
    }
    return matches
  }
}

function newestFirst(one: KnownNote, other: KnownNote): number {
  return compareCodeUnits(other.createdAt ?? '', one.createdAt ?? '')
}
