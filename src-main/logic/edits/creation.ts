/** Builds the pending commands that create a note. */
import { fitsInBytes } from '../../../src-shared/basics/utf8.ts'
import { fieldNames, mergeRuleOf } from '../../../src-shared/notes/fields.ts'
import type {
  ChangeNote,
  CreateNote,
  SetField,
} from '../../../src-shared/notes/replicated/command.ts'
import { bodyBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { isInsidePair, replacing } from '../../../src-shared/notes/replicated/splice.ts'
import type { PendingNote } from './pending.ts'
import { changeOf, withCommands } from './queue.ts'

/** The queue of a new note. Text that does not fit in the create command is appended by change commands. */
export function pendingCreation(create: CreateNote): PendingNote {
  const [body = '', ...rest] = splitIntoChunks(create.body)
  let length = body.length
  const appends = rest.map((chunk): ChangeNote => {
    const changes = replacing(length, length, length, chunk)
    length += chunk.length
    return changeOf(create, changes)
  })
  const empty = { noteId: create.noteId, base: 0, baseText: '', commands: [], sentCount: 0 }
  return withCommands(empty, [{ ...create, body }, ...appends])
}

/**
 * For a creation that meets another note of its id: the commands that give that note the fields which it lacks. Only the fields that
 * users set go along. The others describe the creation's own text and history, and would be false of that note.
 */
export function missingFieldsOf(
  create: CreateNote,
  note: Pick<Note, 'fields'>,
): readonly SetField[] {
  const { noteId, client, at, seen } = create
  const header = { noteId, client, seq: 0, at, ...(seen !== undefined && { seen }) }
  return fieldNames.flatMap((field): SetField[] => {
    const value = create.fields[field]
    if (value === undefined || field in note.fields) return []
    return [{ kind: 'note.set', ...header, field, value, merge: mergeRuleOf(field) }]
  })
}

function splitIntoChunks(text: string): readonly string[] {
  if (fitsInBytes(text, bodyBytesMax)) return [text]
  const lengthMax = Math.floor(bodyBytesMax / 3) // A UTF-16 unit takes at most three bytes.
  const found: string[] = []
  for (let from = 0; from < text.length;) {
    let to = Math.min(text.length, from + lengthMax)
    if (isInsidePair(text, to)) to--
    found.push(text.slice(from, to))
    from = to
  }
  return found
}
