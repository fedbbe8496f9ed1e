/**
 * Locates the conflicts among carried edits: pending edits that devices have exchanged directly while the group had no majority. Such
 * a conflict has no committed record yet, so the window can mark it in the text but cannot offer a review.
 */

import type { ConflictExcerpt, Review } from '../../../src-shared/ipc/history.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import type { MergedFrom } from '../../../src-shared/notes/replicated/command.ts'
import { misfit, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { replayConflicts, sealedConflictRecords } from '../../logic/edits/carried-conflicts.ts'
import { type Document, dataKindOfDocument, rewritesOf } from '../../logic/edits/document.ts'
import { type Offload, offloadFor } from '../../logic/scheduling/offload.ts'
import { type NoteHistory, textAt } from '../../storage/history-files/note-history.ts'
import { excerptOf } from './choices/shown-places.ts'
import { cardExcerpts } from './data-notes/card-review.ts'
import { remergeData } from './data-notes/remerge-data.ts'
import type { ReviewedHistory } from './recorded-merges.ts'
import { remerge } from './remerge.ts'
import { dataPlaces, reviewsOf } from './reviews.ts'

/**
 * Returns the conflicts in the order of the text, except those that overlap a committed conflict. `history` is null if the note's
 * creation is not committed yet.
 */
export async function carriedConflictsOf(
  history: ReviewedHistory | null,
  document: Document,
  offload: Offload,
): Promise<readonly ConflictExcerpt[]> {
  const spans = [...replayConflicts(document)]
  if (history === null) return excerptsOf(spans, document)
  for (const record of sealedConflictRecords(document)) {
    spans.push(...(await spansOf(record, history, document, offload)))
  }
  const committed = reviewsOf(history, document).flatMap(conflictSpansOf)
  return excerptsOf(spans, document).filter(
    (span) => !committed.some((place) => overlap(span, place)),
  )
}

function excerptsOf(spans: readonly Span[], document: Document): readonly ConflictExcerpt[] {
  if (dataKindOfDocument(document) === 'canvas') return cardExcerpts(spans, document.text)
  return joinOverlapping(spans).map((span) => excerptOf(span, document.text))
}

/** Repeats one merge to find its conflicts in the current text. Finds none if this device lacks the texts that were merged. */
async function spansOf(
  { base, changes, over }: MergedFrom,
  history: NoteHistory,
  document: Document,
  offload: Offload,
): Promise<readonly Span[]> {
  if (changes === null || over[1] > history.note.rev) return []
  const original = textAt(history, base)
  const theirs = textAt(history, over[1])
  if (original === null || theirs === null || misfit(changes, original) !== null) return []
  const { text } = document
  const thread = offloadFor(offload, Math.max(original.length, text.length))
  const kind = dataKindOfDocument(document)
  if (kind !== null) {
    const texts = [original, theirs, splice(original, changes)] as const
    return dataPlaces(
      await thread.run(remergeData, kind, 'merge', texts, text, rewritesOf(document)),
      text,
    )
  }
  const merged = await thread.run(remerge, original, theirs, changes, text, rewritesOf(document))
  return merged.conflicts
}

function conflictSpansOf(review: Review): readonly Span[] {
  const places = review.kind === 'text' ? (review.places ?? []) : []
  return places.flatMap((place) => [place, ...(place.elsewhere ?? [])])
}

/** Neighboring lines do not overlap. An empty span overlaps one that it touches. */
function overlap(one: Span, other: Span): boolean {
  const common = Math.min(one.to, other.to) - Math.max(one.from, other.from)
  return common > 0 || (common === 0 && (one.from === one.to || other.from === other.to))
}

/** Several merges may conflict in the same range, which should be marked only once. */
function joinOverlapping(spans: readonly Span[]): readonly Span[] {
  const all: Span[] = []
  for (const span of spans.toSorted((one, other) => one.from - other.from)) {
    const last = all.at(-1)
    if (last === undefined || !overlap(last, span)) all.push(span)
    else all[all.length - 1] = { from: last.from, to: Math.max(last.to, span.to) }
  }
  return all
}
