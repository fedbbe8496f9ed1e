import type { LinkIndex } from './link-index.ts'
import type { Slices } from './link-queries.ts'
import type { NoteReader } from './note-reader.ts'

/** What a feature needs to query the index, and to read the notes that it finds. */
export interface IndexedNotes {
  readonly index: LinkIndex
  readonly notes: NoteReader
  readonly slices: Slices
}
