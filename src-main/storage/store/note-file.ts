import { isNoteId, type NoteId } from '../../../src-shared/basics/ids.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'

/*
 * Names in the store's directory. It is one flat directory, so a round of many notes needs one directory fsync.
 *
 *   ID.json             a note
 *   *.json.tmp          half written, ignored
 *   aside/ID-N.json     quarantined: unreadable, or of a later version; kept until a person removes it
 */
export const quarantineDir = 'aside'

export function noteNameOf(id: NoteId): string {
  return `${id}.json`
}

/** Null: not the name of a note's file. */
export function noteIdOf(name: string): NoteId | null {
  const id = name.slice(0, -'.json'.length)
  return name === noteNameOf(id) && isNoteId(id) ? id : null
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
}
