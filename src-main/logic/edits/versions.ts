/**
 * Decides where one pending version of a note ends and the next begins. Each text command becomes a version in the history, and
 * unsent edits are composed into one command. So without these boundaries, days of writing on a device that is alone would be one version.
 *
 * [D9] Composing never removes a text that stood through a pause or a restart, or just before a deletion of more than a few words.
 */
import { fitsInBytes } from '../../../src-shared/basics/utf8.ts'
import type { MergedFrom, NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import {
  type Changes,
  lengthAfter,
  lengthBefore,
  removedTextOf,
} from '../../../src-shared/notes/replicated/splice.ts'
import type { PendingNote } from './pending.ts'
import { addChanges, appendChanges, type Header, isAfterPause } from './queue.ts'
import { compose } from './text.ts'

/** A deletion within both limits is a correction, and needs no version. The bytes are for scripts that have no spaces. */
export const correctedWordsMax = 3
export const correctedBytesMax = 24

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
  readonly changes: Changes
  readonly removed: string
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
  // The edit has taken back all of the open version, and the one before it is closed.
  if (added.commands.length < pending.commands.length) return { pending: added, openVersion: null }
  const isJoined = added.commands.length === pending.commands.length
  if (!isJoined || lengthAfter(changes) >= lengthBefore(changes)) return withLastOpen(added, null)
  // A remote change may have rebased the command since the earlier deletions.
  const earlier = openVersion.deletions?.after === last ? openVersion.deletions : null
  const deletions: Deletions = {
    before: earlier?.before ?? last,
    after: added.commands.at(-1) as NoteCommand,
    changes: earlier === null ? changes : compose(earlier.changes, changes),
    removed: removed + (earlier?.removed ?? ''),
  }
  if (isCorrection(deletions.removed)) return withLastOpen(added, deletions)
  const undeleted = { ...pending, commands: pending.commands.with(-1, deletions.before) }
  return withLastOpen(appendChanges(undeleted, header, deletions.changes), null)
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
