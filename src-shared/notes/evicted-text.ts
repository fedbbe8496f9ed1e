/**
 * A text that is unused for long is evicted from memory with its recent changes, while the note's metadata stays. The
 * owner of the state must be able to load both again. Eviction changes neither the replicated state nor its digest.
 */
import { assert } from '../base/assert.ts'
import { fromUtf8, toUtf8 } from '../base/utf8.ts'
import type { Note } from './replicated/note.ts'
import { type Head, headOf } from './title.ts'

/** The part of an evicted text that the list and the digest need. */
export interface EvictedText {
  /** In UTF-16 units. */
  readonly length: number
  readonly head: Head
}

/** The fields of a note that leave memory. */
type Evicted = Pick<Note, 'body' | 'recent'>

export interface EvictedNote extends Omit<Note, keyof Evicted> {
  readonly body: EvictedText
  readonly recent: { readonly length: number }
}

export type HeldNote = Note | EvictedNote

export function isLoaded(note: HeldNote): note is Note {
  return typeof note.body === 'string'
}

/** The caller must have loaded the note's text. */
export function asLoaded(note: HeldNote): Note {
  assert(isLoaded(note), '[W1] a text is loaded before it is read')
  return note
}

export function asEvicted(note: Note): EvictedNote {
  const { title, preview } = headOf(note)
  const head = { title: copyString(title), preview: copyString(preview) }
  const { body, recent, tags, fields, conflicts } = note
  return {
    ...note,
    body: { length: body.length, head },
    recent: { length: recent.length },
    tags: tags.length === 0 ? none : tags,
    fields: Object.keys(fields).length === 0 ? noFields : fields,
    conflicts: conflicts.length === 0 ? none : conflicts,
  }
}

/** Shared by all evicted notes: most have none of these, and each empty value of its own takes 32 to 56 bytes. */
const none: readonly never[] = []
const noFields = {}

/** The note with the evicted fields of a stored copy; null if the copy is of another version. */
export function loadedFrom(note: EvictedNote, copy: Evicted & Pick<Note, 'chain'>): Note | null {
  const { body, recent, chain } = copy
  const isSame = chain === note.chain && recent.length === note.recent.length
  return isSame ? { ...note, body, recent } : null
}

/** Copies a string, because a slice keeps its whole source string in memory. */
export function copyString(text: string): string {
  return fromUtf8(toUtf8(text)) ?? ''
}
