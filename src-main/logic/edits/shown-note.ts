/** A note as its device shows it: what the group has committed, with the commands that are still pending here on top. */

import { dataKindField } from '../../../src-shared/basics/data-kind.ts'
import { guessDataKind } from '../../../src-shared/merging/data-notes/readable.ts'
import type { NoteCommand, ResolveConflict } from '../../../src-shared/notes/replicated/command.ts'
import { withField } from '../../../src-shared/notes/replicated/field-map.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { splice } from '../../../src-shared/notes/replicated/splice.ts'
import { editedTags, sortedTags } from '../replicated/apply.ts'
import { outlineOfQueue } from './long-queues.ts'
import type { PendingNote } from './pending.ts'
import { isMove, usesNames } from './preconditions.ts'

export interface ShownNote
  extends Pick<
    Note,
    'title' | 'tags' | 'fields' | 'trashed' | 'origin' | 'createdAt' | 'updatedAt'
  > {
  readonly text: string
  /** A purge is pending, so this device treats the note as deleted. */
  readonly purged: boolean
}

/**
 * Null if there is neither a note nor a pending creation. Pass `displayText`, the text with all pending changes, if it is known:
 * computing it is slow for a long note.
 */
export function withPendingCommands(
  note: Note | null,
  pending: PendingNote | null,
  displayText: string | null = null,
): ShownNote | null {
  const text = pending?.baseText ?? note?.body ?? ''
  let shown: ShownNote | null = note === null ? null : fromCommitted(note, text)
  // The member lost its cache and has not replayed this note yet: show the text from the outbox.
  if (note === null && pending !== null && pending.base > 0) shown = fromOutbox(pending)
  const commands = pending?.commands ?? []
  for (const command of displayText === null ? commands : outlineOfQueue(commands)) {
    const before = shown?.updatedAt ?? ''
    shown = withCommand(shown, command, displayText)
    // Parcels may wait for long, and an older one must not set the date back meanwhile [D14].
    if (pending?.carried && shown && command.kind !== 'note.dates' && shown.updatedAt < before)
      shown = { ...shown, updatedAt: before }
    if (command.kind === 'note.resolve' && shown !== null)
      shown = withChosenTitle(shown, note, command)
  }
  return shown
}

/** The review of a title conflict may bring the overwritten title back. */
function withChosenTitle(shown: ShownNote, note: Note | null, choice: ResolveConflict): ShownNote {
  const conflict = note?.conflicts.find(({ index }) => index === choice.receipt)
  if (conflict?.kind !== 'title' || choice.as !== 'theirs') return shown
  return { ...shown, title: conflict.lost, updatedAt: choice.at }
}

/** Lists the properties instead of spreading `note`, which is slower: this runs several times for each edit. */
function fromCommitted(note: Note, text: string): ShownNote {
  const { title, tags, fields, trashed, origin, createdAt, updatedAt } = note
  return { title, text, tags, fields, trashed, origin, purged: false, createdAt, updatedAt }
}

function fromOutbox({ baseText: text, commands }: PendingNote): ShownNote {
  const at = commands[0]?.at ?? ''
  // The outbox holds no fields, and a canvas must not be edited or rescued as Markdown.
  const kind = guessDataKind(text)
  const times = { createdAt: at, updatedAt: at }
  return {
    title: null,
    text,
    tags: [],
    fields: kind === null ? {} : { [dataKindField]: kind },
    trashed: false,
    origin: null,
    purged: false,
    ...times,
  }
}

function withCommand(
  shown: ShownNote | null,
  command: NoteCommand,
  displayText: string | null,
): ShownNote | null {
  if (command.kind === 'note.create') {
    const { title, body: text, tags, fields, origin, at } = command
    const { createdAt = at, updatedAt = at } = command
    return {
      title,
      text,
      tags: sortedTags(tags),
      fields,
      trashed: false,
      origin,
      purged: false,
      createdAt,
      updatedAt,
    }
  }
  if (shown === null) return null
  const updatedAt = command.at
  switch (command.kind) {
    case 'note.change':
      return { ...shown, text: displayText ?? splice(shown.text, command.changes), updatedAt }
    case 'note.title':
      return { ...shown, title: command.title, updatedAt }
    case 'note.tags':
      // A rename is no edit of the note, and neither is the no-op that replaces a withdrawn command.
      if (isMove(command) || !usesNames(command))
        return { ...shown, tags: editedTags(shown.tags, command) }
      return { ...shown, tags: editedTags(shown.tags, command), updatedAt }
    case 'note.resolve':
    case 'note.forget':
      return shown
    case 'note.origin':
      return { ...shown, origin: command.origin }
    case 'note.dates': {
      const { createdAt = shown.createdAt, updatedAt: edited = shown.updatedAt } = command
      return { ...shown, createdAt, updatedAt: edited }
    }
    case 'note.set':
      return { ...shown, fields: withField(shown.fields, command) }
    case 'note.trash':
      return { ...shown, trashed: true }
    case 'note.restore':
      return { ...shown, trashed: false }
    case 'note.purge':
      return { ...shown, purged: true }
  }
}
