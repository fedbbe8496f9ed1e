/** A purged id is never used again. Its successor is derived from it, so that every restore, on any device, finds the same note. */
import type { NoteId } from '../basics/ids.ts'
import { sha256Hex } from './replicated/sha256.ts'

/** A link by id follows its note through this many purges and restores. */
export const followedRestoresMax = 3

export function restoredId(from: NoteId, isPurged: (id: NoteId) => boolean): NoteId {
  let id = from
  while (isPurged(id)) id = successorOf(id)
  return id
}

/** The id that a linked note has now. It is the link's own unless the note was purged and restored. */
export function presentId(linked: NoteId, exists: (id: NoteId) => boolean): NoteId {
  for (const id of possibleIds(linked)) if (exists(id)) return id
  return linked
}

/** The link's own id, and those that its note gets by being restored. */
export function* possibleIds(linked: NoteId): Iterable<NoteId> {
  for (let id = linked, count = 0; count <= followedRestoresMax; id = successorOf(id), count++)
    yield id
}

function successorOf(id: NoteId): NoteId {
  return sha256Hex(`restored ${id}`).slice(0, 32)
}
