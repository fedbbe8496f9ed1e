import { countsOf } from '../../../../src-shared/basics/collections.ts'
import { joinPath } from '../../../../src-shared/notes/file-path.ts'
import type { ManifestEntry } from '../../../core/note-files/manifest.ts'
import type { KnownNote } from '../../../core/note-files/reading/known-note.ts'
import { rootOf } from '../../../core/note-files/reading/moved-note.ts'

/** Finds the notebook that an earlier import of the same files went into, from the notes that a preview recognizes. */
export class EarlierDestination {
  readonly #roots: (string | null)[] = []

  /** A note that was written or moved in Quire does not tell. `entry`: given for a file of a Quire export. */
  add(note: KnownNote, entry: ManifestEntry | null): void {
    const origin =
      entry === null ? note.origin : { path: joinPath(entry.notebook ?? '', 'note.md') }
    const root = origin === null ? undefined : rootOf({ ...note, origin }, null)
    if (root !== undefined) this.#roots.push(root)
  }

  /** That of most notes; null: none. */
  get notebook(): string | null {
    const [most] = [...countsOf(this.#roots)].sort(([, a], [, b]) => b - a)
    return most?.[0] ?? null
  }
}
