/**
 * Applies the entry that renames a notebook or a tag in all notes at once. The state remembers the rename, so that commands which
 * were made without knowing it can be redirected to the new name [A8].
 */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { asLoaded, isLoaded } from '../../../src-shared/notes/evicted-text.ts'
import type { EditTags, SetField } from '../../../src-shared/notes/replicated/command.ts'
import { withField } from '../../../src-shared/notes/replicated/field-map.ts'
import { renamesMax } from '../../../src-shared/notes/replicated/limits.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import {
  moveOf,
  type RenameNames,
  redirectRename,
  unseenRenames,
  validateNameChange,
} from '../../../src-shared/notes/replicated/renaming.ts'
import { editedTags } from './apply.ts'
import { chainAfter, type LogPosition } from './chain.ts'
import { isTombstoned } from './members/table.ts'
import { type NotesState, putNote, putRenames } from './state.ts'

export interface MovedNote {
  readonly command: SetField | EditTags
  readonly note: Note
}

export type AppliedRename =
  /** `moved` is empty for a duplicate and for an invalid command. */
  | { readonly kind: 'rename'; readonly moved: readonly MovedNote[] }
  /** Nothing changed: load these texts and apply the entry again. */
  | { readonly kind: 'evicted'; readonly noteId: NoteId; readonly others?: readonly NoteId[] }

/** Moves every note that has the name. It consumes no seq and leaves the notes' edit times alone. */
export function applyRename(
  state: NotesState,
  command: RenameNames,
  seen: number,
  at: LogPosition,
): AppliedRename {
  const { id, client } = command
  const isDuplicate = state.renames.some((rename) => rename.id === id)
  if (isDuplicate || isTombstoned(state.members, client) || validateNameChange(command) !== null) {
    return { kind: 'rename', moved: [] }
  }
  const { what, from, to } = redirectRename(command, unseenRenames(state.renames, client, seen))
  const rename = { ...command, from, to }
  const moves = [...state.notes.values()].flatMap((note) => {
    const move = moveOf(note, rename)
    return move === null ? [] : [{ move, note }]
  })
  const [noteId, ...others] = moves.flatMap(({ note }) => (isLoaded(note) ? [] : [note.id]))
  if (noteId !== undefined) return { kind: 'evicted', noteId, others }
  const moved = moves.map(({ move, note }) => ({
    command: move,
    note: afterMove(asLoaded(note), move, at),
  }))
  for (const { note } of moved) putNote(state, note)
  const renames = [...state.renames, { id, client, index: at.index, what, from, to }]
  putRenames(state, renames.slice(-renamesMax))
  return { kind: 'rename', moved }
}

function afterMove(note: Note, move: SetField | EditTags, at: LogPosition): Note {
  const patch =
    move.kind === 'note.set'
      ? { fields: withField(note.fields, move) }
      : { tags: editedTags(note.tags, move) }
  return { ...note, ...patch, index: at.index, chain: chainAfter(note.chain, move, at) }
}
