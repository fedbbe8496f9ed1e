/** Conflicts among parcels. They have no conflict record until they are committed, so they can be shown but not reviewed. */
import type { Span } from '../../../src-shared/markdown/span.ts'
import type { MergedFrom } from '../../../src-shared/notes/replicated/command.ts'
import { changesOf } from './cursors.ts'
import type { Document } from './document.ts'
import { mapRange } from './map-range.ts'
import { unsealedOf } from './queue.ts'
import { isRemoval } from './removal.ts'

export function hasCarriedConflicts(document: Document): boolean {
  return (document.replay?.conflicts.length ?? 0) > 0 || sealedMerges(document).length > 0
}

/** The conflicts that the replay has found, as ranges of the displayed text. */
export function replayConflicts({ replay, pending }: Document): readonly Span[] {
  const typed = changesOf(unsealedOf(pending))
  return (replay?.conflicts ?? []).map((span) => typed.reduce(mapRange, span))
}

/** Merges with committed edits that had a conflict before they were sealed. The replay sees only their result. */
export function sealedMerges({ pending }: Document): readonly MergedFrom[] {
  return (pending.carried?.parcels ?? []).flatMap(({ command }) => {
    const record = command.kind === 'note.change' ? command.receipt : undefined
    return record === undefined || isRemoval(record) ? [] : [record]
  })
}
