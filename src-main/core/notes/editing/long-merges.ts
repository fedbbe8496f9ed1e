import type { Offload } from '../../../../src-shared/base/offload.ts'
import { advance } from '../../../../src-shared/notes/editing/advance.ts'
import type { Document } from '../../../../src-shared/notes/editing/document.ts'
import type { Stamp } from '../../../../src-shared/notes/editing/parcels/parcel.ts'
import type { AppliedChange, Note } from '../../../../src-shared/notes/replicated/note.ts'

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
    // Share the state's string instead of keeping the thread's copy.
    const pending = { ...merged.pending, baseText: note.body }
    return { ...merged, note, pending, text: merged.text === note.body ? note.body : merged.text }
  }
}
