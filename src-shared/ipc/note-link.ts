import { isNoteId, type NoteId } from '../basics/ids.ts'

/** The scheme of links to notes, which the system hands to the desktop app. The window's own scheme is another one. */
export const noteScheme = 'quire-note'

export function noteLink(id: NoteId): string {
  return `${noteScheme}:${id}`
}

/** The note that a link names; null: it is no link to a note. Some programs write two slashes into every link. */
export function noteInLink(text: string): NoteId | null {
  const found = /^quire-note:(?:\/\/)?([0-9a-f]+)\/?$/i.exec(text.trim())
  const id = found?.[1]?.toLowerCase() ?? ''
  return isNoteId(id) ? id : null
}
