/**
 * The precondition of a purge (a permanent deletion), and the tombstone that takes the note's place in the state.
 *
 * [A7] A purge is applied only if no other device has changed the note since its author saw it.
 */
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { Note, Purged } from '../../../src-shared/notes/replicated/note.ts'

export const changedSinceSeen = 'the note was changed on another device meanwhile'

/** Whether another device has changed the note after log index `seen`. Once true, it stays true. */
export function isChangedByOthers(note: Note, client: DeviceId, seen: number): boolean {
  if (note.index <= seen) return false
  return Object.entries(note.seqs).some(([other, last]) => other !== client && last.index > seen)
}

/** Index of the note's last command. A command that changed nothing shows only in `seqs`. */
export function touchedAt(note: Pick<Note, 'index' | 'seqs'>): number {
  let index = note.index
  for (const last of Object.values(note.seqs)) index = Math.max(index, last.index)
  return index
}

/** What a tombstone of format 4 keeps of its note, so that a device can tell whether its edits arrived before the purge. */
export function remainsOf({ seqs, fields }: Note): Pick<Purged, 'seqs' | 'rescued'> {
  const { rescued } = fields
  return typeof rescued === 'string' ? { seqs, rescued } : { seqs }
}

/** A tombstone as snapshots and the digest hold it. The seqs are sorted, because an object keeps such long ids in insertion order. */
export function purgedToTuple({ id, index, client, seq, seqs, rescued }: Purged): unknown[] {
  if (seqs === undefined) return [id, index, client, seq]
  const lasts = Object.entries(seqs)
    .sort(([a], [b]) => Number(a) - Number(b))
    .map(([author, last]) => [author, last.seq, last.at, last.rev, last.index])
  return [id, index, client, seq, lasts, rescued ?? null]
}
