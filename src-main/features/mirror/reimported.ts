/**
 * [I6] A former path is reserved so that a late save there edits its own note. After an undone import, the note of the next import has
 * the very text that such a save was made from, so it takes up the paths of the one in Trash.
 */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { ExportedNote } from '../../core/note-files/export-paths.ts'
import { mirrorSource } from '../../logic/matching/mirrored-files.ts'
import type { MirroredNotes } from './mirrored-notes.ts'
import type { OwnedPath } from './note-paths.ts'

/** Equal for two imports of one file with one text. */
function keyOf(origin: ExportedNote['origin']): string | null {
  if (origin === null || origin.imported.source === mirrorSource) return null
  return JSON.stringify([origin.imported.source, origin.path, origin.imported.text])
}

export class Reimported {
  readonly #notes: Pick<MirroredNotes, 'originInTrash' | 'hasImportedText'>
  /** For each note in Trash that was read: whether it has the text of its import. */
  readonly #isUnedited = new Map<NoteId, boolean>()
  #successors: ReadonlyMap<NoteId, NoteId> = new Map()

  constructor(notes: Pick<MirroredNotes, 'originInTrash' | 'hasImportedText'>) {
    this.#notes = notes
  }

  noteChanged(id: NoteId): void {
    this.#isUnedited.delete(id)
  }

  /** `present`: the notes outside Trash. */
  async update(owned: readonly OwnedPath[], present: Iterable<ExportedNote>): Promise<void> {
    const successors = new Map<NoteId, NoteId>()
    let byKey: ReadonlyMap<string | null, NoteId> | undefined
    for (const { noteId, isFormer } of owned) {
      const key = isFormer ? keyOf(this.#notes.originInTrash(noteId)) : null
      if (key === null) continue
      byKey ??= new Map(Array.from(present, ({ origin, id }) => [keyOf(origin), id]))
      const successor = byKey.get(key)
      if (successor === undefined) continue
      if (!this.#isUnedited.has(noteId))
        this.#isUnedited.set(noteId, await this.#notes.hasImportedText(noteId))
      if (this.#isUnedited.get(noteId)) successors.set(noteId, successor)
    }
    this.#successors = successors
  }

  ownerOf({ noteId, isFormer }: OwnedPath): NoteId {
    return (isFormer ? this.#successors.get(noteId) : undefined) ?? noteId
  }
}
