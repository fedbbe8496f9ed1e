/**
 * Lists a note's reviews. A review presents conflict records to the user: two competing titles, or merges with their conflicts, which the
 * API calls `places`. Merges that conflict in one passage make one review [H32].
 *
 * "Theirs" is the edit that was committed first, and "mine" is the one that was merged into it, whichever device is looking.
 */

import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { Review, ReviewConflict } from '../../../src-shared/ipc/history.ts'
import type {
  ConflictRecord,
  TextConflictRecord,
} from '../../../src-shared/notes/replicated/note.ts'
import type { Changes } from '../../../src-shared/notes/replicated/splice.ts'
import { type Displaced, unseenDisplaced } from '../../logic/edits/displaced-conflicts.ts'
import type { Document } from '../../logic/edits/document.ts'
import { isRemoval } from '../../logic/edits/removal.ts'
import { unreviewedOf } from '../../logic/edits/resolving.ts'
import { authorOf, authorsOf } from './choices/authors.ts'
import { type Place, placesIn } from './choices/places.ts'
import { deviceOfMine, devicesOfTheirs, shownPlaces } from './choices/shown-places.ts'
import { changesSince } from './current-text.ts'
import { cardPlaces } from './data-notes/card-review.ts'
import type { DataConflicts } from './data-notes/remerge-data.ts'
import { viewSpecPlaces } from './data-notes/view-spec-review.ts'
import type { ReviewedHistory } from './recorded-merges.ts'

/** The records that are reviewed as one. */
export interface OpenReview {
  /** Oldest first. */
  readonly records: readonly ConflictRecord[]
  /** It gives the review its id, so that a choice which was made before another merge joined does not apply to that. */
  readonly newest: ConflictRecord
  readonly deviceId: DeviceId
  /** In a Markdown text. */
  readonly places: readonly Place[]
}

/** The revision that the merge made, or 'title': a note has at most one title conflict. */
export function reviewId(record: ConflictRecord): string {
  return record.kind === 'title' ? 'title' : String(record.rev)
}

/** Unresolved reviews, oldest first. `document` is the note as this device shows it. */
export function reviewsOf(history: ReviewedHistory, document: Document): readonly Review[] {
  const displaced = unseenDisplaced(history.note, document)
  const reviews = openReviewsOf(history, document).map((open) => {
    const { newest } = open
    return newest.kind === 'title'
      ? titleReview(history, newest)
      : textReview(history, document.text, open, newest)
  })
  return displaced === null ? reviews : [displacedReview(history, displaced), ...reviews]
}

export function openReviewsOf(history: ReviewedHistory, document: Document): readonly OpenReview[] {
  const records = unreviewedOf(history.note, document)
  const byRev = new Map(records.flatMap((each) => (each.kind === 'text' ? [[each.rev, each]] : [])))
  const current = {
    text: document.text,
    stepsSince: (rev: number): readonly Changes[] | null => changesSince(history, document, rev),
    isOpen: (rev: number): boolean => byRev.has(rev),
  }
  const places = history.grouped.flatMap((grouped) => placesIn(grouped, current))
  const isOf = ({ revs }: Place, set: readonly ConflictRecord[]): boolean =>
    set.some(({ kind, rev }) => kind === 'text' && revs.includes(rev))
  let sets: readonly (readonly ConflictRecord[])[] = records.map((record) => [record])
  for (const place of places) {
    const joined = sets.filter((set) => isOf(place, set)).flat()
    sets = [...sets.filter((set) => !isOf(place, set)), joined.sort((a, b) => a.index - b.index)]
  }
  return sets
    .toSorted(([a], [b]) => (a?.index ?? 0) - (b?.index ?? 0))
    .map((set) => {
      const newest = set.at(-1) as ConflictRecord
      const own = places.filter((place) => isOf(place, set))
      const deviceId = deviceOfMine(own, authorOf(history, newest))
      return { records: set, newest, deviceId, places: own }
    })
}

function titleReview(
  history: ReviewedHistory,
  record: Extract<ConflictRecord, { kind: 'title' }>,
): Review {
  const { rev, at, lost } = record
  const lostRename = [...(history.renames?.values() ?? [])]
    .flat()
    .findLast(({ index, title }) => index < record.index && title === lost)
  const author = lostRename && { lostDeviceId: lostRename.deviceId }
  const common = { id: reviewId(record), rev, deviceId: authorOf(history, record), at }
  return { kind: 'title', ...common, lost, ...author, title: history.note.title }
}

function textReview(
  history: ReviewedHistory,
  text: string,
  { deviceId, places }: OpenReview,
  record: TextConflictRecord,
): Review {
  const { rev, at, base, over } = record
  const merged = history.merges.get(record.index)
  const shown =
    merged && ('kind' in merged ? dataPlaces(merged, text) : shownPlaces(text, places, deviceId))
  const others =
    places.length > 0 && !isRemoval(record)
      ? devicesOfTheirs(places, deviceId)
      : authorsOf(history, over).filter((each) => each !== deviceId)
  const othersAt = history.known.get(over[1])?.version.at
  const removal =
    isRemoval(record) && (base === 0 ? { isRemoval: true as const } : { isReturn: true as const })
  const common = { id: reviewId(record), rev, deviceId, at, base, over, others }
  return {
    kind: 'text',
    ...common,
    ...(othersAt !== undefined && { othersAt }),
    places: shown?.map(withoutRepeatedSides) ?? null,
    ...removal,
  }
}

/** It is named after the last displaced merge, and dated by the first. */
function displacedReview({ known, note }: ReviewedHistory, { first, last }: Displaced): Review {
  const { deviceId = '', at = note.createdAt } = known.get(first)?.version ?? {}
  const common = { id: String(last), rev: first, deviceId, at, others: [], places: null }
  return { kind: 'text', ...common, base: first - 1, over: [first, last], isDisplaced: true }
}

/** Locates the conflicts of a canvas or a view spec in its current text. */
export function dataPlaces(merged: DataConflicts, text: string): readonly ReviewConflict[] {
  return merged.kind === 'canvas'
    ? cardPlaces(merged.conflicts, text)
    : viewSpecPlaces(merged, text)
}

/** Leaves out the result of choosing a side where it equals that side's text, which the response has anyway. */
function withoutRepeatedSides({
  keepingMine,
  keepingTheirs,
  ...conflict
}: ReviewConflict): ReviewConflict {
  return {
    ...conflict,
    ...(keepingMine !== conflict.mine && { keepingMine }),
    ...(keepingTheirs !== conflict.theirs && { keepingTheirs }),
  }
}
