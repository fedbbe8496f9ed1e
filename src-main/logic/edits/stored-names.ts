/** Note files and the outbox hold notes and commands as plain JSON, in which some properties keep their released names. */
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'

const toStored = new Map([
  ['conflicts', 'receipts'],
  ['historyStart', 'kept'],
  ['imported', 'taken'],
])
const toLoaded = new Map(Array.from(toStored, ([name, stored]) => [stored, name]))

export function withStoredNames(value: Note | NoteCommand): object {
  return renameKeys(value, toStored)
}

/** `value` was parsed from the JSON of `withStoredNames`. */
export function withLoadedNames<T extends Note | NoteCommand>(value: T): T {
  return renameKeys(value, toLoaded) as T
}

/** Keeps the order of the properties, and so the stored bytes. */
function renameKeys(value: object, names: ReadonlyMap<string, string>): object {
  const result: Record<string, unknown> = {}
  for (const key in value) {
    const each = (value as Record<string, unknown>)[key]
    result[names.get(key) ?? key] =
      key === 'origin' && each !== null ? renameKeys(each as object, names) : each
  }
  return result
}
