/** Handles pending edits that can no longer be applied. Their text is never dropped: it becomes a new note. */
import type { NoteId } from '../../base/ids.ts'
import { toUtf8 } from '../../base/utf8.ts'
import { reviewedAlready } from '../replicated/apply.ts'
import type { NoteCommand, Result } from '../replicated/command.ts'
import { tagsMax } from '../replicated/limits.ts'
import { sha256Hex } from '../replicated/sha256.ts'
import { areEqual, type Changes, invert, removedBy } from '../replicated/splice.ts'
import { pendingCreation } from './creation.ts'
import { type Document, draftOfDocument, isPurging, withSteps } from './document.ts'
import { emptyCommand } from './empty-command.ts'
import type { PendingNote } from './pending.ts'
import { hasText, withCommands } from './queue.ts'
import { withoutChoice } from './resolving.ts'
import { resend } from './sending.ts'
import { composeAll } from './text.ts'

export interface CommandOutcome {
  readonly document: Document
  /**
   * A new note for the text that could not be applied. Write it to the outbox before `document`. Its id is deterministic: if a
   * note or pending note has that id already, the rescue happened before a crash.
   */
  readonly rescued: PendingNote | null
  /** Why a command was given up; null if none was. */
  readonly rejection: string | null
}

/**
 * Handles the result of one of this device's commands. Only `gap` and `invalid` matter here: `advance` confirms applied commands
 * and maps stale ones.
 */
export function handleResult(
  document: Document,
  command: NoteCommand,
  result: Result,
): CommandOutcome {
  const [first, second] = document.pending.commands
  // Every command after a lost one gets `gap`. React to one of them only, so that the queue is resent once.
  const isNext = second !== undefined && isSameForm(second, command)
  if (result.kind === 'gap' && isNext && command.seq <= document.proposedSeq) {
    return same(resend(document))
  }
  if (result.kind !== 'invalid' || first === undefined || !isSameForm(first, command)) {
    return same(document)
  }
  return giveUp(document, first, result.reason)
}

function same(document: Document): CommandOutcome {
  return { document, rescued: null, rejection: null }
}

export function isSameForm(local: NoteCommand, other: NoteCommand): boolean {
  if (local.kind !== other.kind || local.seq !== other.seq || local.at !== other.at) return false
  if (local.kind !== 'note.change' || other.kind !== 'note.change') return true
  return local.base === other.base && areEqual(local.changes, other.changes)
}

/**
 * The first command can never be applied. The group may have seen its seq, so a no-op replaces it. If it changes the text, all
 * later text changes depend on it, so the text on screen is rescued into a new note.
 */
function giveUp(document: Document, first: NoteCommand, reason: string): CommandOutcome {
  const { pending } = document
  if (first.kind === 'note.create') return { document, rescued: null, rejection: reason }
  if (first.kind !== 'note.change') {
    const commands = pending.commands.with(0, emptyCommand(first))
    const next = { ...document, pending: withCommands(pending, commands), proposedSeq: 0 }
    return { document: next, rescued: null, rejection: reason }
  }
  if (first.resolves !== undefined && reason === reviewedAlready) {
    return { document: withoutChoice(document, first), rescued: null, rejection: reason }
  }
  const commands = pending.commands.flatMap((command, at): readonly NoteCommand[] => {
    if (command.kind !== 'note.change') return [command]
    return at < pending.sentCount ? [emptyCommand(command)] : []
  })
  const back = reverseChanges(pending)
  const cleared: Document = {
    ...withSteps(document, [{ author: document.client, changes: back }]),
    pending: withCommands(pending, commands),
    text: pending.baseText,
    proposedSeq: 0,
  }
  return { document: cleared, rescued: rescuedFrom(document), rejection: reason }
}

/** From the screen's text to the committed one. Only for a queue that has changes. */
function reverseChanges(pending: PendingNote): Changes {
  const changes = pending.commands.flatMap((c) => (c.kind === 'note.change' ? [c.changes] : []))
  const all = composeAll(changes as [Changes, ...Changes[]])
  return invert(all, removedBy(pending.baseText, all))
}

/**
 * The note was purged. If text changes are pending, returns a new note with this device's text, unless this device is purging the
 * note too. The caller then drops the document and its pending note.
 */
export function bury(document: Document): PendingNote | null {
  if (!hasText(document.pending) || isPurging(document)) return null
  return rescuedFrom(document)
}

/** `id`: of the new note; by default it follows from the first pending edit. */
export function rescuedFrom(document: Document, id?: NoteId): PendingNote {
  const { client, noteId: from, pending, text } = document
  const edit = pending.commands.find((c) => c.kind === 'note.change' || c.kind === 'note.create')
  const { seq, at } = edit ?? { seq: 0, at: '' }
  const noteId = id ?? sha256Hex(toUtf8(`rescued ${from} ${client} ${seq} ${at}`)).slice(0, 32)
  const draft = draftOfDocument(document)
  const isFromFile = edit?.kind === 'note.create' && draft !== null && draft.origin !== null
  return pendingCreation({
    kind: 'note.create',
    noteId,
    client,
    seq: 1,
    at,
    title: draft?.title ?? null,
    body: text,
    tags: (draft?.tags ?? []).slice(0, tagsMax),
    // The id of a file's note may be one that another device has purged. The file must still find its note.
    fields: isFromFile ? draft.fields : {},
    origin: isFromFile ? draft.origin : null,
  })
}
