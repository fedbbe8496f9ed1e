/**
 * A guest fetches a note's history only when it is asked for. Until then it has texts whose own edit it lacks: the one that came in a
 * snapshot, and the one before the oldest edit that it knows. They are what a slip without a network is taken back to [H20].
 */

import type { NoteVersion } from '../../../src-shared/ipc/history.ts'
import { hasTextAt, type NoteHistory } from '../../storage/history-files/note-history.ts'
import { oldestShownRev } from './forgotten-versions.ts'

export function undatedVersionsOf(history: NoteHistory): readonly NoteVersion[] {
  const { note, known, committedRev = note.rev } = history
  const oldest = oldestShownRev({ ...note, rev: committedRev })
  return [...[...known.keys()].map((rev) => rev - 1), note.rev]
    .filter((rev) => rev >= oldest && !known.has(rev) && hasTextAt(history, rev))
    .map((rev) => ({
      rev,
      index: 0,
      term: 0,
      deviceId: '',
      at: note.createdAt,
      shrank: 0,
      isUndated: true,
    }))
}
