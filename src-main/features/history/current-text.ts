/** Relates a note's committed versions to its current text, which is the committed text with the pending edits on top. */

import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import type { Changes } from '../../../src-shared/notes/replicated/splice.ts'
import type { Document } from '../../logic/edits/document.ts'
import {
  changesBetween,
  historyWith,
  type NoteHistory,
} from '../../storage/history-files/note-history.ts'

/** The changes that lead from the history's newest version to the current text. */
export function changesAfter(history: NoteHistory, document: Document): readonly Changes[] {
  if (history.committedRev === undefined) return pendingChanges(document)
  // The user may have typed since the pending versions were read.
  return history.note.body === document.text ? [] : [diff(history.note.body, document.text)]
}

/** The changes that lead from the committed text to the current text. */
function pendingChanges({ note, pending }: Document): readonly Changes[] {
  const edits = pending.commands.flatMap((each) =>
    each.kind === 'note.change' ? [each.changes] : [],
  )
  // After a restart, or during a long merge, the pending commands are based on another revision.
  const hasOtherBase = note !== null && note.rev !== pending.base
  return hasOtherBase ? [diff(note.body, pending.baseText), ...edits] : edits
}

/** The changes that lead from the revision `rev` to the current text, or null if this device lacks one of them. */
export function changesSince(
  history: NoteHistory,
  document: Document,
  rev: number,
): readonly Changes[] | null {
  const note = history.committedRev === undefined ? document.note : history.note
  const known = note === null ? null : changesBetween(historyWith(history, note), rev, note.rev)
  return known && [...known, ...changesAfter(history, document)]
}

/** Whether a device other than `author` has written to the note since the revision `rev`. */
export function isEditedByOthers(
  { note, pending }: Document,
  author: DeviceId,
  rev: number,
): boolean {
  const applied = Object.entries(note?.seqs ?? {}).filter(([, last]) => last.rev > rev)
  const carried = pending.carried?.parcels.map(({ command }) => command) ?? []
  return (
    applied.some(([client]) => client !== author) ||
    [...carried, ...pending.commands].some(({ client }) => client !== author)
  )
}
