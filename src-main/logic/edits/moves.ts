/**
 * A rename as commands on single notes. They show the rename on this device at once, and carry it out in a group that still uses
 * format 1. Each holds only while the note has the old name (preconditions.ts).
 */
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { type NameChange, renamedName } from '../../../src-shared/notes/replicated/renaming.ts'
import { isSameName } from '../../../src-shared/notes/scope.ts'
import { type Document, draftOfDocument, isPurged, nextHeader } from './document.ts'
import type { NoteDraft } from './draft.ts'
import { usesNames } from './preconditions.ts'
import { withCommands } from './queue.ts'

type Named = Pick<NoteDraft, 'fields' | 'tags'>

/** The note's notebook, or its tags. */
export function namesOf({ fields, tags }: Named, what: NameChange['what']): readonly string[] {
  if (what === 'tag') return tags
  return typeof fields.notebook === 'string' ? [fields.notebook] : []
}

/** One change for each of the note's names that the rename covers, as the list compares names. */
export function changesIn(note: Named, rename: NameChange): readonly NameChange[] {
  const { what } = rename
  const changes = namesOf(note, what)
    .map((from) => ({ what, from, to: renamedName(from, rename, isSameName) }))
    .filter(({ from, to }) => from !== to)
  // When `a` becomes `a/b`, the tag `a/b` must make room first; the other way round, it must go first too.
  return rename.to.length > rename.from.length ? changes.reverse() : changes
}

/** Queues a move for each exact name that the note has. `rename`: the rename that the moves belong to, if it may yet reach the log. */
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
    changes.every(({ from, to }) => renamedName(from, rename) === to)
  const marks = isCovered ? { at, renameId: rename.id } : { at }
  return changes.reduce((before, change) => withMove(before, change, marks), document)
}

function withMove(
  document: Document,
  { what, from, to }: NameChange,
  marks: Pick<NoteCommand, 'at' | 'renameId'>,
): Document {
  const draft = isPurged(document) ? null : draftOfDocument(document)
  if (draft === null || !namesOf(draft, what).includes(from)) return document
  const header = { ...nextHeader(document), ...marks, replaces: from }
  const move: NoteCommand =
    what === 'tag'
      ? { kind: 'note.tags', ...header, add: [to], remove: [from] }
      : { kind: 'note.set', ...header, field: 'notebook', merge: 'last', value: to }
  const { pending } = document
  return { ...document, pending: withCommands(pending, [...pending.commands, move]) }
}
