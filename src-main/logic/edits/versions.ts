/**
 * Decides where one pending version of a note ends and the next begins. Each text command becomes a version in the history, and
 * unsent edits are composed into one command. So without these boundaries, days of writing on a device that is alone would be one version.
 *
 * [D9] Composing never removes a text that stood through a pause or a restart, or just before a deletion of more than a few words.
 * [D15] Composing never removes a typed word. Only the last few letters of what was typed can be taken back without a version.
 */
import { fitsInBytes } from '../../../src-shared/basics/utf8.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import type { MergedFrom, NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import {
  type Changes,
  insertedLength,
  lengthAfter,
  lengthBefore,
  removedTextOf,
} from '../../../src-shared/notes/replicated/splice.ts'
import { editsOf } from '../../../src-shared/rebasing/edit-pairs.ts'
import type { PendingNote } from './pending.ts'
import { addChanges, appendChanges, type Header, isAfterPause } from './queue.ts'
import { compose } from './text.ts'

/** A deletion within both limits is a correction, and needs no version. The bytes are for scripts that have no spaces. */
export const correctedWordsMax = 3
export const correctedBytesMax = 24

/** Taking back this many of the last typed letters corrects a typo, unless they are a whole word. */
export const correctedLettersMax = 3

const letter = /[\p{L}\p{N}\p{Extended_Pictographic}]/gu
/** The start of a word that is longer than one mistyped key. Chinese has no spaces, and most of its words have two characters. */
const wordStart = /(?<![\p{L}\p{N}\p{M}])[\p{L}\p{N}][\p{L}\p{N}\p{M}]|\p{sc=Han}{2}/gu

/** The version that the next edit may join. */
export interface OpenVersion {
  /** The time of its command. */
  readonly at: string
  /** The deletions that it ends with. Null: it ends with another edit, or there is nothing before them that they could remove. */
  readonly deletions: Deletions | null
}

/** Consecutive deletions, as from a held Backspace key. Only their sum shows that they are more than a correction. */
interface Deletions {
  /** The last command, before the first of them and after the last. */
  readonly before: NoteCommand
  readonly after: NoteCommand
  /** The text before the first of them, and what they have changed in it. */
  readonly text: string
  readonly changes: Changes
}

interface Queued {
  readonly pending: PendingNote
  readonly openVersion: OpenVersion | null
}

/** Queues an edit of a document's text, as part of the open version or as a new one. */
export function queueEdit(
  { pending, openVersion, text }: Queued & { readonly text: string },
  header: Header,
  changes: Changes,
  conflict?: MergedFrom,
): Queued {
  const last = pending.commands.at(-1)
  const removed = removedTextOf(text, changes)
  const isOpen = last !== undefined && last.at === openVersion?.at && !isAfterPause(last, header.at)
  if (!isOpen || !isCorrection(removed)) {
    return withLastOpen(appendChanges(pending, header, changes, conflict), null)
  }
  const added = addChanges(pending, header, changes, conflict)
  const isJoined = added.commands.length <= pending.commands.length
  if (!isJoined || removed === '') return withLastOpen(added, null)
  // A remote change may have rebased the command since the earlier deletions.
  const earlier = openVersion.deletions?.after === last ? openVersion.deletions : null
  const deletions: Deletions = {
    before: earlier?.before ?? last,
    after: added.commands.at(-1) as NoteCommand,
    text: earlier?.text ?? text,
    changes: earlier === null ? changes : compose(earlier.changes, changes),
  }
  if (!isCorrection(removedTextOf(deletions.text, deletions.changes)) || losesWord(deletions)) {
    const undeleted = { ...pending, commands: pending.commands.with(-1, deletions.before) }
    return withLastOpen(appendChanges(undeleted, header, deletions.changes), null)
  }
  // The edit has taken back all of the open version, and the one before it is closed.
  if (added.commands.length < pending.commands.length) return { pending: added, openVersion: null }
  return withLastOpen(added, lengthAfter(changes) < lengthBefore(changes) ? deletions : null)
}

/** Makes the queue's last command the open version. */
export function withLastOpen(pending: PendingNote, deletions: Deletions | null): Queued {
  const last = pending.commands.at(-1)
  return { pending, openVersion: last === undefined ? null : { at: last.at, deletions } }
}

function isCorrection(removed: string): boolean {
  if (!fitsInBytes(removed, correctedBytesMax)) return false
  return (removed.match(/\S+/g) ?? []).length <= correctedWordsMax
}

/** Whether the deletions take more than a typo from what the open version has inserted, which no other version has. */
function losesWord({ before, text, changes }: Deletions): boolean {
  const typed = insertionsOf(before)
  return editsOf(changes).some(({ from, to, insert }) => {
    // A completion replaces the beginning of a word by the whole word.
    if (insert.includes(text.slice(from, to))) return false
    return typed.some((span) => {
      const lost = text.slice(Math.max(from, span.from), Math.min(to, span.to)).match(letter)
      if (lost === null) return false
      return to < span.to || lost.length > correctedLettersMax || beginsWord(text, { from, to })
    })
  })
}

function beginsWord(text: string, { from, to }: Span): boolean {
  wordStart.lastIndex = from
  return wordStart.test(text.slice(0, to))
}

/** Where the command's insertions stand in its result. */
function insertionsOf(command: NoteCommand): readonly Span[] {
  if (command.kind === 'note.create') return [{ from: 0, to: command.body.length }]
  if (command.kind !== 'note.change') return []
  let to = 0
  return command.changes.flatMap((section) => {
    const from = to
    to += typeof section === 'number' ? section : insertedLength(section)
    return typeof section === 'number' ? [] : { from, to }
  })
}
