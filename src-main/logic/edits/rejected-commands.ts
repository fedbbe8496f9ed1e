/** Handles pending edits that can no longer be applied. Their text is never dropped: it becomes a new note. */
import { dataKindIn } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import type {
  CreateNote,
  NoteCommand,
  Result,
} from '../../../src-shared/notes/replicated/command.ts'
import type { FieldMap } from '../../../src-shared/notes/replicated/field-map.ts'
import { tagsMax } from '../../../src-shared/notes/replicated/limits.ts'
import type { Note, Purged } from '../../../src-shared/notes/replicated/note.ts'
import { sha256Hex } from '../../../src-shared/notes/replicated/sha256.ts'
import {
  areEqual,
  type Changes,
  invert,
  removedTextOf,
} from '../../../src-shared/notes/replicated/splice.ts'
import { reviewedAlready } from '../replicated/apply.ts'
import { pendingCreation } from './creation.ts'
import { type Document, isPurging, shownNoteOf, withSteps } from './document.ts'
import { repeatsRescue } from './parcels/rescue-marks.ts'
import type { PendingNote } from './pending.ts'
import { usesNames } from './preconditions.ts'
import { emptyCommand, withCommands, writesText } from './queue.ts'
import { undoChoice } from './resolving.ts'
import { withoutRewrites } from './rewrites/records.ts'
import { resend } from './sending.ts'
import { composeAll } from './text.ts'

export interface CommandOutcome {
  readonly document: Document
  /**
   * A new note for the text that could not be applied. Write it to the outbox before `document`. Its id is deterministic: if a
   * note or pending note has that id already, the rescue happened before a crash.
   */
  readonly rescued: PendingNote | null
  /** Why a command was abandoned; null if none was. */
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
    return withoutRejection(resend(document))
  }
  if (result.kind !== 'invalid' || first === undefined || !isSameForm(first, command)) {
    return withoutRejection(document)
  }
  return abandonFirst(document, first, result.reason)
}

function withoutRejection(document: Document): CommandOutcome {
  return { document, rescued: null, rejection: null }
}

/** Whether both are the same command, and a text change was not rebased in between. */
export function isSameForm(local: NoteCommand, other: NoteCommand): boolean {
  if (local.kind !== other.kind || local.seq !== other.seq || local.at !== other.at) return false
  if (local.kind !== 'note.change' || other.kind !== 'note.change') return true
  return local.base === other.base && areEqual(local.changes, other.changes)
}

/**
 * The first command can never be applied. The group may have seen its seq, so a no-op replaces it. If it changes the text, all
 * later text changes depend on it, so the text on screen is rescued into a new note.
 */
function abandonFirst(document: Document, first: NoteCommand, reason: string): CommandOutcome {
  const { pending } = document
  if (first.kind === 'note.create') return { document, rescued: null, rejection: reason }
  if (first.kind !== 'note.change') {
    const commands = pending.commands.with(0, emptyCommand(first))
    const next = { ...document, pending: withCommands(pending, commands), proposedSeq: 0 }
    return { document: next, rescued: null, rejection: reason }
  }
  if (first.resolves !== undefined && reason === reviewedAlready) {
    return { document: undoChoice(document, first), rescued: null, rejection: reason }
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
  return { document: cleared, rescued: rescueText(document), rejection: reason }
}

/** The change from the displayed text back to the committed one. The queue must hold at least one text change. */
function reverseChanges(pending: PendingNote): Changes {
  const changes = pending.commands.flatMap((c) => (c.kind === 'note.change' ? [c.changes] : []))
  const all = composeAll(changes as [Changes, ...Changes[]])
  return invert(all, removedTextOf(pending.baseText, all))
}

/**
 * The note was purged; `document.note` is its newest known state. If a text change may not have reached it, returns a new note with
 * this device's text, unless this device is purging the note too. The caller then drops the document and its pending note.
 */
export function rescuePurged(document: Document, purged?: Purged): PendingNote | null {
  if (isPurging(document) || !hasUnappliedText(document.pending, document.note, purged)) return null
  return rescueText(document)
}

/**
 * Whether a queue without parcels holds text that may not have been applied before the purge. The note and its tombstone decide,
 * because a command may have been applied without its device learning the result.
 */
export function hasUnappliedText(
  { commands }: PendingNote,
  note: Note | null,
  purged?: Purged,
): boolean {
  const seqs = purged?.seqs ?? note?.seqs
  const isApplied = ({ client, seq, at }: NoteCommand) =>
    [
      seqs?.[client],
      note?.recent.findLast((each) => each.client === client && each.at === at),
    ].some((applied) => applied?.seq === seq && applied.at === at)
  const isRepeat = repeatsRescue(commands, purged?.rescued)
  const unapplied = withoutRewrites(
    commands.slice(commands.findLastIndex(isApplied) + 1),
    note?.fields,
  )
  return unapplied.some((each) => writesText(each) && !(isRepeat && each.kind === 'note.create'))
}

/** Creates a pending note with the document's text, title, tags and notebook. By default its id is derived from the first pending edit. */
export function rescueText(document: Document, id?: NoteId): PendingNote {
  const { client, noteId: from, pending, text } = document
  const edit = pending.commands.find((c) => c.kind === 'note.change' || c.kind === 'note.create')
  const { seq, at } = edit ?? { seq: 0, at: '' }
  const noteId = id ?? sha256Hex(toUtf8(`rescued ${from} ${client} ${seq} ${at}`)).slice(0, 32)
  const shown = shownNoteOf(document)
  const isFromFile = edit?.kind === 'note.create' && shown !== null && shown.origin !== null
  const notebook = shown?.fields.notebook
  const keptFields: FieldMap = {
    ...dataKindIn(shown?.fields ?? {}),
    ...(notebook !== undefined && { notebook }),
  }
  const create: CreateNote = {
    kind: 'note.create',
    noteId,
    client,
    seq: 1,
    at,
    title: shown?.title ?? null,
    body: text,
    tags: (shown?.tags ?? []).slice(0, tagsMax),
    // An import may have chosen an id that another device has purged. The new note keeps the origin, so that the file still matches it.
    fields: isFromFile ? shown.fields : keptFields,
    origin: isFromFile ? shown.origin : null,
  }
  const seen = usesNames(create) ? namesSeenBy(document) : 0
  return pendingCreation(seen === 0 ? create : { ...create, seen })
}

/** The log index at which the note had its notebook and tags, so that the new note follows later renames. 0: unknown. */
function namesSeenBy({ note, pending }: Document): number {
  const naming = pending.commands.filter(usesNames)
  return naming.reduce((max, { seen = 0 }) => Math.max(max, seen), note?.index ?? 0)
}
