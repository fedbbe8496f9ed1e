import { isNoteId, type NoteId } from '../base/ids.ts'

/** The fragment of a window's URL selects what it shows: a note, or (this value) an empty page. */
export const freshPage = '#new'

export function noteHash(id: NoteId | null): string {
  return id === null ? '' : `#note=${id}`
}

/** Null: no note is named. */
export function noteInHash(hash: string): NoteId | null {
  const id = /^#note=([0-9a-f]+)$/.exec(hash)?.[1] ?? ''
  return isNoteId(id) ? id : null
}
