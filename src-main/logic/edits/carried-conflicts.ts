/**
 * Finds the conflicts among a note's parcels: the uncommitted edits that devices exchange without a majority. The note has no record of
 * these conflicts until the parcels are committed, so they can be shown but not reviewed.
 */
import type { Span } from '../../../src-shared/markdown/span.ts'
import type { MergedFrom } from '../../../src-shared/notes/replicated/command.ts'
import { changesOf } from './cursors.ts'
import type { Document } from './document.ts'
import { mapRange } from './map-range.ts'
import { unsealedOf } from './queue.ts'
import { isRemoval } from './removal.ts'

export function hasCarriedConflicts(document: Document): boolean {
  return (document.replay?.conflicts.length ?? 0) > 0 || sealedConflictRecords(document).length > 0
}

/** The conflicts that were found when the parcels were merged for display, as ranges of the displayed text. */
export function replayConflicts({ replay, pending }: Document): readonly Span[] {
  const typed = changesOf(unsealedOf(pending))
  return (replay?.conflicts ?? []).map((span) => typed.reduce(mapRange, span))
}

/** The conflict records that commands had before they became parcels. Merging the parcels does not find these conflicts again. */
export function sealedConflictRecords({ pending }: Document): readonly MergedFrom[] {
  return (pending.carried?.parcels ?? []).flatMap(({ command }) => {
    const record = command.kind === 'note.change' ? command.receipt : undefined
    return record === undefined || isRemoval(record) ? [] : [record]
  })
}
