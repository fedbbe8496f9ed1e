/** Resolves a review. For each conflict the user keeps one version or all, or types a new text. */

import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import { parseDrawing } from '../../../src-shared/drawings/stored.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { ChoiceEdit, ConflictChoice, SideChoice } from '../../../src-shared/ipc/history.ts'
import type { ReviewChoice } from '../../../src-shared/notes/replicated/command.ts'
import type { ConflictRecord } from '../../../src-shared/notes/replicated/note.ts'
import { type Changes, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { unreadableData } from '../../core/notes/writes/data-checks.ts'
import { settingEdit, withMetadataEdits } from '../../core/notes/writes/metadata-edit.ts'
import { reviewedElsewhere, type Written } from '../../core/notes/writes/write-requests.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'
import type { ApiError, Result } from '../../core/requests/errors.ts'
import type { Wait } from '../../core/requests/wait.ts'
import { displacedSetting, unseenDisplaced } from '../../logic/edits/displaced-conflicts.ts'
import type { Document } from '../../logic/edits/document.ts'
import { boundedDiff } from '../../logic/edits/queue.ts'
import { resolve } from '../../logic/edits/resolving.ts'
import { type Choice, type ChosenPlace, changesOfChoices } from './choices/chosen-text.ts'
import type { Place } from './choices/places.ts'
import { sidesOf } from './choices/shown-places.ts'
import { withCardChoices } from './data-notes/card-review.ts'
import type { DataConflicts } from './data-notes/remerge-data.ts'
import { withViewSpecChoices } from './data-notes/view-spec-review.ts'
import type { ReviewedHistory } from './recorded-merges.ts'
import { type OpenReview, openReviewsOf, reviewId } from './reviews.ts'

export interface ResolveReview {
  /** `Review.id`. */
  readonly review: string
  readonly as: ReviewChoice
  /** A choice for each conflict, in order. If it is absent, `as` applies to all. */
  readonly places?: readonly ConflictChoice[] | undefined
}

/** What a request does: its edit, and the records that it resolves. */
interface Resolution {
  readonly changes: Changes | null
  readonly records: readonly ConflictRecord[]
}

/** Writes the user's choice to the note, and marks the conflict records as resolved. `edit` is null if the text stays. */
export async function resolveReview(
  writes: Pick<Writes, 'changeAmended'>,
  history: ReviewedHistory,
  request: ResolveReview,
  wait: Wait,
): Result<Written & { readonly edit: ChoiceEdit | null }> {
  let edit: ChoiceEdit | null = null
  const choose = (document: Document, at: string) => {
    const chosen = withChoice(history, document, request, at)
    const after = chosen.ok ? chosen.value.text : document.text
    edit = after === document.text ? null : { before: document.text, after }
    return chosen
  }
  const written = await writes.changeAmended(history.note.id, choose, wait)
  return written.ok ? ok({ ...written.value, edit }) : written
}

/** The document with the review resolved. A choice changes only the passages of its conflict, and renumbers their list. */
export function withChoice(
  history: ReviewedHistory,
  document: Document,
  request: ResolveReview,
  at: string,
): Outcome<Document, ApiError> {
  const displaced = unseenDisplaced(history.note, document)
  if (request.review === String(displaced?.last) && displaced !== null) {
    if (changesText(request)) return fail(notComparable)
    const seen = displacedSetting({ ...displaced, first: 0 })
    return withMetadataEdits(document, [settingEdit(seen)], at)
  }
  const resolution = resolutionOf(history, document, request)
  if (!resolution.ok) return resolution
  // The oldest record carries the text. Every device that reviews this passage knows it, so the second choice is undone.
  let next = document
  for (const [position, { index }] of resolution.value.records.entries()) {
    const { changes, as } =
      position === 0 ? { ...request, ...resolution.value } : { changes: null, as: 'done' as const }
    const resolved = resolve(next, { receipt: index, as, changes }, at)
    if (!resolved.ok) return fail(reviewedElsewhere)
    next = resolved.value
  }
  return ok(next)
}

function changesText({ as, places }: ResolveReview): boolean {
  return places !== undefined || as === 'mine' || as === 'theirs'
}

function resolutionOf(
  history: ReviewedHistory,
  document: Document,
  request: ResolveReview,
): Outcome<Resolution, ApiError> {
  const isMeant = (record: ConflictRecord): boolean => reviewId(record) === request.review
  const review = openReviewsOf(history, document).find(({ records }) => records.some(isMeant))
  if (review === undefined) return fail(reviewedElsewhere)
  const { records, newest } = review
  if (newest.kind === 'title' || !changesText(request))
    return ok({ changes: null, records: records.slice(0, records.findIndex(isMeant) + 1) })
  if (!isMeant(newest)) return fail(conflictChanged)
  const merged = history.merges.get(newest.index)
  if (merged === undefined) return fail(notComparable)
  const { as, places } = request
  const count = 'kind' in merged ? merged.conflicts.length : review.places.length
  const choices = places ?? Array.from({ length: count }, () => (as === 'mine' ? as : 'theirs'))
  if (choices.length !== count) return fail(notComparable)
  if (!('kind' in merged)) return resolutionInText(review, document.text, choices)
  const changes = changesOfDataChoices(merged, document.text, choices)
  return changes.ok ? ok({ changes: changes.value, records }) : changes
}

function resolutionInText(
  { records, places, deviceId }: OpenReview,
  text: string,
  choices: readonly ConflictChoice[],
): Outcome<Resolution, ApiError> {
  const chosen: ChosenPlace[] = []
  const undecided = new Set<number>()
  for (const [at, place] of places.entries()) {
    const given = choices[at] as ConflictChoice
    const choice = choiceAt(place, given, deviceId)
    if (choice === undefined && given !== 'mine') return fail(conflictChanged)
    // The device had no part in this conflict, so it stays open.
    if (choice === undefined) for (const rev of place.revs) undecided.add(rev)
    chosen.push({ place, choice: choice ?? null })
  }
  const changes = changesOfChoices(text, chosen)
  if (breaksScene(text, changes)) return fail(notComparable)
  return ok({ changes, records: records.filter(({ rev }) => !undecided.has(rev)) })
}

function choiceAt(place: Place, choice: ConflictChoice, deviceId: string): Choice | undefined {
  if (choice === 'both') return null
  if (typeof choice === 'string') return sidesOf(place, deviceId)[choice]
  return 'text' in choice ? choice.text : place.versions.find(({ id }) => id === choice.version)
}

function changesOfDataChoices(
  merged: DataConflicts,
  text: string,
  choices: readonly ConflictChoice[],
): Outcome<Changes, ApiError> {
  if (!choices.every(isSideChoice)) return fail(conflictChanged)
  const after =
    merged.kind === 'canvas'
      ? withCardChoices(merged.conflicts, text, choices)
      : withViewSpecChoices(merged, text, choices)
  return after === null ? fail(unreadableData) : ok(boundedDiff(text, after))
}

function isSideChoice(choice: ConflictChoice): choice is SideChoice {
  return typeof choice === 'string' || 'text' in choice
}

/** Whether the changes would make a drawing unreadable. The conflict may lie in a damaged scene that has been replaced since. */
function breaksScene(text: string, changes: Changes): boolean {
  return isDrawing(text) && !parseDrawing(splice(text, changes)).ok && parseDrawing(text).ok
}

const notComparable: ApiError = userError(
  'not-now',
  message(
    'conflict.not-comparable',
    'The two edits can’t be shown side by side. Both are in the note: edit it, then mark the conflict as resolved.',
  ),
)

const conflictChanged: ApiError = userError(
  'not-now',
  message('conflict.changed', 'This conflict has other versions now. Review it again.'),
)
