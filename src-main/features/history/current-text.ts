/** Connects a note's committed versions with the text on the screen. */

import type { DeviceId } from '../../../src-shared/base/ids.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import type { Changes } from '../../../src-shared/notes/replicated/splice.ts'
import type { Document } from '../../logic/edits/document.ts'
import {
  changesBetween,
  historyWith,
  type NoteHistory,
} from '../../storage/history-files/note-history.ts'

/** The changes from the text of the document's note to the text on the screen. */
export function pendingChanges({ note, pending }: Document): readonly Changes[] {
  const edits = pending.commands.flatMap((each) =>
    each.kind === 'note.change' ? [each.changes] : [],
  )
  // After a restart, or during a long merge, the pending commands are based on another revision.
  const isElsewhere = note !== null && note.rev !== pending.base
  return isElsewhere ? [diff(note.body, pending.baseText), ...edits] : edits
}

/** The changes from `rev` to the text on the screen; null if one of them is not known here. */
export function changesSince(
  history: NoteHistory,
  document: Document,
  rev: number,
): readonly Changes[] | null {
  const { note } = document
  const committed = note === null ? null : changesBetween(historyWith(history, note), rev, note.rev)
  return committed && [...committed, ...pendingChanges(document)]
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
