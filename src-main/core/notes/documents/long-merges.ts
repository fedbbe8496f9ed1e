/** Merges the pending edits of a long note with committed changes in a worker thread. */
import type { AppliedChange, Note } from '../../../../src-shared/notes/replicated/note.ts'
import { areEqual } from '../../../../src-shared/notes/replicated/splice.ts'
import { advance } from '../../../logic/edits/advance.ts'
import type { Document } from '../../../logic/edits/document.ts'
import { keyOf, type Parcel, type Stamp } from '../../../logic/edits/parcels/parcel.ts'
import type { Offload } from '../../../logic/scheduling/offload.ts'

/** The arguments of `advance`. */
export interface Merging {
  readonly document: Document
  readonly note: Note
  readonly received: readonly AppliedChange[]
  readonly offlineUpTo: number
  readonly stamps?: readonly Stamp[]
}

/** `advance`, without blocking the main thread. */
export type LongMerges = (merging: Merging) => Promise<Document>

/** A megabyte in which both sides changed every line takes seconds to merge. */
export function longMerges(offload: Offload): LongMerges {
  return async ({ document, note, received, offlineUpTo, stamps }) => {
    const merged = await offload.run(advance, document, note, received, offlineUpTo, stamps)
    return restoreIdentities(merged, document, note)
  }
}

/**
 * A document that comes back from a thread is a deep copy. This puts the original text and parcel objects back into it, because the
 * outbox compares parcels by identity and would write every copy again.
 */
export function restoreIdentities(copy: Document, before: Document, note: Note | null): Document {
  const baseText = note?.body ?? ''
  const text = copy.text === baseText ? baseText : copy.text
  const { carried } = copy.pending
  const document = { ...copy, note, text, pending: { ...copy.pending, baseText } }
  if (carried === undefined || copy.replay === undefined) return document
  const held = new Map(before.pending.carried?.parcels.map((each) => [keyOf(each.command), each]))
  const originalOf = (parcel: Parcel): Parcel => {
    const known = held.get(keyOf(parcel.command))
    if (known === undefined || known.isDisplaced !== parcel.isDisplaced) return parcel
    const from = parcel.from
    const knownFrom = known.from
    return (from && knownFrom ? areEqual(from, knownFrom) : from === knownFrom) ? known : parcel
  }
  const { next, checkpoints } = copy.replay
  const withOriginal = <T extends { parcel: Parcel }>(each: T) => ({
    ...each,
    parcel: originalOf(each.parcel),
  })
  return {
    ...document,
    pending: {
      ...document.pending,
      carried: { ...carried, parcels: carried.parcels.map(originalOf) },
    },
    replay: {
      ...copy.replay,
      next: next && withOriginal(next),
      checkpoints: checkpoints.map(withOriginal),
    },
  }
}
