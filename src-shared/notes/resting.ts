/**
 * A text that nobody needs for long leaves memory, and its note stays: whoever holds the state can let a text rest, and must
 * be able to bring the same one back. Nothing that the log amounts to changes with it; the digest is the same.
 */
import { assert } from '../base/assert.ts'
import { fromUtf8, toUtf8 } from '../base/utf8.ts'
import type { Note, NoteWith } from './replicated/note.ts'
import { type Head, headOf } from './title.ts'

/** What stays in memory of a text that rests: all that a list and a digest need. */
export interface RestingText {
  /** Of the text, in UTF-16 units. */
  readonly length: number
  readonly head: Head
}

export type RestingNote = NoteWith<RestingText>

/** As the state holds it. */
export type HeldNote = Note | RestingNote

export function isAwake(note: HeldNote): note is Note {
  return typeof note.body === 'string'
}

/** For whoever has seen to it that the text is here. */
export function awake(note: HeldNote): Note {
  assert(isAwake(note), '[W1] a text is woken before it is read')
  return note
}

export function rested(note: Note): RestingNote {
  const { title, preview } = headOf(note)
  const head = { title: ofItsOwn(title), preview: ofItsOwn(preview) }
  return { ...note, body: { length: note.body.length, head } }
}

/** What is cut off a text keeps all of it in memory, unless it is copied. */
export function ofItsOwn(text: string): string {
  return fromUtf8(toUtf8(text)) ?? ''
}
