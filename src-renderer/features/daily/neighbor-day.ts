import { isDate } from '../../../src-shared/time/local-time.ts'

interface Titled {
  readonly title: string
  readonly trashed: boolean
}

/** The nearest daily note before or after the date. A daily note is one whose title is a date. */
export function neighborDay<Note extends Titled>(
  notes: Iterable<Note>,
  date: string,
  side: 'before' | 'after',
): Note | null {
  const precedes = (a: string, b: string): boolean => (side === 'after' ? a < b : a > b)
  let nearest: Note | null = null
  for (const note of notes) {
    if (note.trashed || !precedes(date, note.title) || !isDate(note.title)) continue
    if (nearest === null || precedes(note.title, nearest.title)) nearest = note
  }
  return nearest
}
