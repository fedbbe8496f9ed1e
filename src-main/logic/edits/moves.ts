/**
 * Turns the rename of a notebook or a tag into moves: commands that each replace the old name in one note. Moves show the rename on
 * this device at once. They also carry it out where its entry in the log does not reach. A move is withdrawn
 * if the note no longer has the old name (withdrawal.ts).
 */
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { type NameChange, nameAfterRename } from '../../../src-shared/notes/replicated/renaming.ts'
import { isSameName } from '../../../src-shared/notes/scope.ts'
import { type Document, isPurged, nextHeader, shownNoteOf } from './document.ts'
import { isMove, usesNames } from './preconditions.ts'
import { withCommands } from './queue.ts'
import type { ShownNote } from './shown-note.ts'

type Named = Pick<ShownNote, 'fields' | 'tags'>

/** The note's notebook, or its tags. */
function namesOf({ fields, tags }: Named, what: NameChange['what']): readonly string[] {
  if (what === 'tag') return tags
  return typeof fields.notebook === 'string' ? [fields.notebook] : []
}

/** One change for each of the note's names that the rename affects. Names are compared as in the note list (`isSameName`). */
export function changesIn(note: Named, rename: NameChange): readonly NameChange[] {
  const { what } = rename
  const changes = namesOf(note, what)
    .map((from) => ({ what, from, to: nameAfterRename(from, rename, isSameName) }))
    .filter(({ from, to }) => from !== to)
  // A name must be vacated before another takes it: when `a` becomes `a/b`, the tag `a/b` moves to `a/b/b` first.
  return rename.to.length > rename.from.length ? changes.reverse() : changes
}

/**
 * Queues a move for each of the `changes` whose old name the note has. Pass `rename` if it may yet be committed as a log entry of its
 * own: moves that this entry makes unnecessary get its id, so that they can be withdrawn then.
 */
export function withMoves(
  document: Document,
  changes: readonly NameChange[],
  at: string,
  rename?: NameChange & { readonly id: string },
): Document {
  // The rename's entry does not cover names that this device has yet to send, nor other Unicode forms of its name.
  const isCovered =
    rename !== undefined &&
    document.pending.commands.every((each) => !usesNames(each) || each.renameId !== undefined) &&
    changes.every(({ from, to }) => nameAfterRename(from, rename) === to)
  const marks = isCovered ? { at, renameId: rename.id } : { at }
  return changes.reduce((before, change) => withMove(before, change, marks), document)
}

function withMove(
  document: Document,
  { what, from, to }: NameChange,
  marks: Pick<NoteCommand, 'at' | 'renameId'>,
): Document {
  const shown = isPurged(document) ? null : shownNoteOf(document)
  if (shown === null || !namesOf(shown, what).includes(from)) return document
  const header = { ...nextHeader(document), ...marks, replaces: from }
  const move: NoteCommand =
    what === 'tag'
      ? { kind: 'note.tags', ...header, add: [to], remove: [from] }
      : { kind: 'note.set', ...header, field: 'notebook', merge: 'last', value: to }
  const { pending } = document
  // Applying dates the note by a change of its tags. A move that the rename's entry covers is withdrawn before that.
  const dates = { ...nextHeader(document), at: marks.at, updatedAt: shown.updatedAt }
  const isDating = what === 'tag' && marks.renameId === undefined
  const added: NoteCommand[] = isDating ? [move, { kind: 'note.dates', ...dates }] : [move]
  return { ...document, pending: withCommands(pending, [...pending.commands, ...added]) }
}

/** Whether the command takes back the date that applying the move `before` gives. */
export function keepsDateOf(before: NoteCommand | undefined, { kind, at }: NoteCommand): boolean {
  return kind === 'note.dates' && before?.kind === 'note.tags' && isMove(before) && before.at === at
}

/** For a command that stays behind with its move: it must give the date that the note has after `overtaking`. */
export function withDateAfter(command: NoteCommand, overtaking: NoteCommand): NoteCommand {
  if (command.kind !== 'note.dates') return command
  if (overtaking.kind === 'note.dates')
    return { ...command, updatedAt: overtaking.updatedAt ?? command.updatedAt }
  const isEdit = overtaking.kind === 'note.change' || overtaking.kind === 'note.title'
  return isEdit ? { ...command, updatedAt: overtaking.at } : command
}
