import { isNoteId, type NoteId } from '../../src-shared/base/ids.ts'
import type { HeldNote } from '../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../src-shared/notes/replicated/note.ts'

/*
 * Names in the store's directory. It is one flat directory, so a round of many notes needs one directory fsync.
 *
 *   ID.json             a note
 *   *.json.tmp          half written, ignored
 *   aside/ID-N.json     set aside: unreadable, or of a later version; kept until a person removes it
 */
export const quarantineDir = 'aside'
const noteName = /^([0-9a-f]{32})\.json$/

export function noteNameOf(id: NoteId): string {
  return `${id}.json`
}

/** Null: not the name of a note's file. */
export function noteIdOf(name: string): NoteId | null {
  const id = noteName.exec(name)?.[1]
  return id !== undefined && isNoteId(id) ? id : null
}

export interface StoredNote {
  readonly note: Note
  /** The log index that the file reflects. */
  readonly index: number
}

/** Identifies the note state in a file. The chain hashes all commands of the note, so equal chains mean equal states. */
export interface Fingerprint {
  readonly index: number
  readonly chain: string
  /** Bytes of the file; 0 when not known. */
  readonly size: number
}

export function isFingerprintOf({ index, chain }: Fingerprint, note: HeldNote): boolean {
  return index === note.index && chain === note.chain
}
