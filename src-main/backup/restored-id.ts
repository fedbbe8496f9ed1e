import { createHash } from 'node:crypto'
import type { NoteId } from '../../src-shared/base/ids.ts'

/** A purged id is never used again. Its successor is derived from it, so that every restore, on any device, finds the same note. */
export function restoredId(from: NoteId, isPurged: (id: NoteId) => boolean): NoteId {
  let id = from
  while (isPurged(id)) id = createHash('sha256').update(`restored ${id}`).digest('hex').slice(0, 32)
  return id
}
