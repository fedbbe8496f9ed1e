import type { NoteId } from '../basics/ids.ts'

/** Whose links these are: a note, or an attachment that has Markdown of its own, such as a canvas. */
export type LinkOrigin = NoteId | `file:${string}`

const prefix = 'file:'

export function originOfFile(path: string): LinkOrigin {
  return `${prefix}${path}`
}

/** The attachment's path; null for a note. */
export function fileOfOrigin(origin: LinkOrigin | null): string | null {
  return origin?.startsWith(prefix) ? origin.slice(prefix.length) : null
}

/** What `this` means in a view that stands there. */
export function subjectOf(origin: LinkOrigin): { note: NoteId } | { file: string } {
  const file = fileOfOrigin(origin)
  return file === null ? { note: origin } : { file }
}
