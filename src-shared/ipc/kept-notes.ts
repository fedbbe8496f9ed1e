import { listOf, quoteName, sentences } from '../i18n/fields.ts'
import { type Message, message } from '../i18n/message.ts'
import type { KeptNote } from './status.ts'

/** Keeps the sentence readable. */
const titlesMax = 3

/** Tells the user why these notes were not deleted; null if there are none. */
export function keptNotesMessage(notes: readonly KeptNote[]): Message | null {
  if (notes.length === 0) return null
  const count = notes.length
  const titles = listOf(
    notes.map(({ title }) => quoteName(title || message('note.untitled', 'Untitled'))),
    titlesMax,
  )
  return sentences(
    message(
      'note.not-deleted',
      '{titles} {count, plural, one {wasn’t deleted because it was} other {weren’t deleted because they were}} changed on another device.',
      { titles, count },
    ),
    notes.every(({ trashed }) => trashed)
      ? message(
          'note.still-in-trash',
          '{count, plural, one {It is} other {They are}} still in Trash.',
          { count },
        )
      : null,
  )
}
