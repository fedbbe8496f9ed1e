/** Queues the result of a conflict's review: the user's choice and the matching text change. */

import { type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type {
  ChangeNote,
  NoteCommand,
  Resolution,
} from '../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import {
  type Changes,
  invert,
  isIdle,
  misfit,
  removedTextOf,
  splice,
} from '../../../src-shared/notes/replicated/splice.ts'
import { reviewedAlready } from '../replicated/apply.ts'
import {
  type Document,
  dataKindOfDocument,
  type EditError,
  isPurged,
  nextHeader,
  reject,
  withSteps,
} from './document.ts'
import { addCommand, emptyCommand, mapOver, withCommands } from './queue.ts'

export interface ReviewResult extends Resolution {
  /** Relative to the text on screen; null: the text is unchanged. */
  readonly changes: Changes | null
}

export function resolve(
  document: Document,
  { receipt: conflictIndex, as, changes }: ReviewResult,
  at: string,
): Outcome<Document, EditError> {
  if (isPurged(document)) return reject('the note was deleted')
  const { note, pending, text } = document
  const isOpen = note?.conflicts.some(({ index }) => index === conflictIndex) === true
  if (
    !isOpen ||
    pending.commands.some((command) => resolvedConflictOf(command) === conflictIndex)
  ) {
    return reject(reviewedAlready)
  }
  const header = { ...nextHeader(document), at }
  if (changes === null || isIdle(changes)) {
    const after = addCommand(pending, {
      kind: 'note.resolve',
      ...header,
      receipt: conflictIndex,
      as,
    })
    return ok({ ...document, pending: after })
  }
  const error = misfit(changes, text)
  if (error !== null) return reject(error)
  // A separate command: it is undone if another device resolves the conflict record first, and typed text must survive that.
  const resolves = { receipt: conflictIndex, as }
  const command: ChangeNote = { kind: 'note.change', ...header, base: 0, changes, resolves }
  return ok({
    ...withSteps(document, [{ author: document.client, changes }]),
    pending: withCommands(pending, [...pending.commands, command]),
    text: splice(text, changes),
  })
}

/** Log index of the conflict record whose review the command ends; null: it ends none. */
export function resolvedConflictOf(command: NoteCommand): number | null {
  if (command.kind === 'note.resolve') return command.receipt
  return command.kind === 'note.change' ? (command.resolves?.receipt ?? null) : null
}

/** The note's conflict records without those whose review is pending. */
export function unreviewedOf(
  note: Pick<Note, 'conflicts'>,
  document: Pick<Document, 'pending'> | null,
): Note['conflicts'] {
  if (document === null || note.conflicts.length === 0) return note.conflicts
  const reviewed = new Set(document.pending.commands.map(resolvedConflictOf))
  return note.conflicts.filter(({ index }) => !reviewed.has(index))
}

/**
 * Another device resolved the conflict record first. Undoes the choice at the head of the queue and keeps later edits. The records that
 * were reviewed together with it stay open, because that device may not have known them.
 */
export function undoChoice(document: Document, first: ChangeNote): Document {
  const { pending, client } = document
  const isPartOfChoice = (command: NoteCommand): boolean =>
    command.kind === 'note.resolve' && command.as === 'done' && command.at === first.at
  const back = invert(first.changes, removedTextOf(pending.baseText, first.changes))
  const { commands, foreign } = mapOver(
    pending.commands.slice(1).filter((each) => !isPartOfChoice(each)),
    back,
    splice(pending.baseText, first.changes),
    dataKindOfDocument(document),
  )
  const isSent = pending.sentCount > 0
  const remaining = isSent ? [emptyCommand(first), ...commands] : commands
  return {
    ...withSteps(document, [{ author: client, changes: foreign }]),
    pending: withCommands(pending, remaining, first.seq),
    text: splice(document.text, foreign),
    proposedSeq: 0,
  }
}
