/** What a note gains from a second creation of its id, besides the text. */
import type { CreateNote, NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { missingFieldsOf } from '../creation.ts'
import type { PendingNote } from '../pending.ts'
import { withPendingCommands } from '../shown-note.ts'
import { isRepeatedCreation } from './replay.ts'

type MetadataCommand = Extract<NoteCommand, { kind: 'note.tags' | 'note.title' | 'note.set' }>

/** The commands that give the note the tags, title and fields that it lacks. They have the creation's client, seq and time. */
export function missingMetadataOf(
  create: CreateNote,
  note: Pick<Note, 'title' | 'tags' | 'fields' | 'origin'>,
): readonly MetadataCommand[] {
  const { noteId, client, seq, at, title } = create
  const header = { noteId, client, seq, at }
  const commands: MetadataCommand[] = []
  const add = create.tags.filter((tag) => !note.tags.includes(tag))
  if (add.length > 0) commands.push({ kind: 'note.tags', ...header, add, remove: [] })
  if (title !== null && note.title === null)
    commands.push({ kind: 'note.title', ...header, title, before: null })
  // A field that a note from the same file or template lacks was removed on purpose.
  const fields = isRepeatedCreation(note, create) ? [] : missingFieldsOf(create, note)
  return [...commands, ...fields.map((command) => ({ ...command, seq }))]
}

/** The same for the note as it is after the commands `before`. */
export function missingMetadataAfter(
  create: CreateNote,
  note: Note | null,
  before: readonly NoteCommand[],
): readonly NoteCommand[] {
  const commands = before.filter(({ kind }) => kind !== 'note.change')
  const queue: PendingNote = {
    noteId: create.noteId,
    base: 0,
    baseText: '',
    commands,
    sentCount: 0,
  }
  return missingMetadataOf(create, withPendingCommands(note, queue) ?? blank)
}

const blank = { title: null, tags: [], fields: {}, origin: null }
