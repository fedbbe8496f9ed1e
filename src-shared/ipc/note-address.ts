import { isNoteId, type NoteId } from '../basics/ids.ts'

/** The fragment of a window's URL selects what it shows: a note, or (this value) an empty page. */
export const freshPage = '#new'

/** `offset`: where the cursor goes. */
export function noteHash(id: NoteId | null, offset?: number): string {
  if (id === null) return ''
  return offset === undefined ? `#note=${id}` : `#note=${id}&at=${offset}`
}

const hashOfNote = /^#note=([0-9a-f]+)(?:&at=(\d{1,9}))?$/

export function offsetInHash(hash: string): number | null {
  const offset = hashOfNote.exec(hash)?.[2]
  return offset === undefined ? null : Number(offset)
}

/** Null: no note is named. */
export function noteInHash(hash: string): NoteId | null {
  const id = hashOfNote.exec(hash)?.[1] ?? ''
  return isNoteId(id) ? id : null
}
