/** The notes as they would be without their comments, for the catalog of the views that are printed or shared. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { NoteNames } from '../../../src-shared/links/note-names.ts'
import { commentOpening } from '../../../src-shared/markdown/comments/signs.ts'
import { deriveUncommented, type Uncommented } from '../../core/derived/derive-uncommented.ts'
import { parseWeight } from '../../core/derived/derived-cache.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import { asExported, notePaths } from '../../core/link-index/note-paths.ts'
import { exportPaths } from '../../core/note-files/export-paths.ts'
import { type Offload, offloadFor } from '../../logic/scheduling/offload.ts'

interface Ports extends IndexedNotes {
  readonly offload: Offload
}

export class UncommentedNotes {
  /** Changes whenever a note gets another name here than it had. */
  namesVersion = 0
  readonly #ports: Ports
  /** Of the notes whose own name holds a part of a comment. */
  readonly #names = new Map<NoteId, string>()

  constructor(ports: Ports) {
    this.#ports = ports
  }

  /** Null: the note has no comment. */
  async read({ id, name, isDerived }: NoteNames): Promise<Uncommented | null> {
    const { notes, offload } = this.#ports
    const text = (await notes.text(id)) ?? ''
    // While its first line is being typed, a note keeps the name from an earlier one.
    const title = isDerived ? (notes.note(id)?.title ?? name) : name
    const found = commentOpening.test(text)
      ? await offloadFor(offload, text.length * parseWeight).run(deriveUncommented, text, title)
      : null
    const renamed = found === null || found.title === name ? undefined : found.title
    if (renamed !== this.#names.get(id)) this.namesVersion++
    if (renamed === undefined) this.#names.delete(id)
    else this.#names.set(id, renamed)
    return found
  }

  /** The notes that have another name here, each with a path that no other note has. */
  renamed(): ReadonlyMap<NoteId, { readonly name: string; readonly path: string }> {
    if (this.#names.size === 0) return new Map()
    const paths = notePaths(this.#ports)
    const notes = [...this.#names]
      .filter(([id]) => paths.has(id))
      .flatMap(([id, title]) =>
        asExported(this.#ports.notes, id).map((note) => ({ ...note, title, origin: null })),
      )
    const taken = [...paths].filter(([id]) => !this.#names.has(id)).map(([, path]) => path)
    return new Map(
      exportPaths(notes, taken).map(({ note, path }) => [note.id, { name: note.title, path }]),
    )
  }
}
