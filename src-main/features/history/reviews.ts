/**
 * Lists and resolves a note's reviews. A review presents one conflict record to the user: two competing titles, or a merge with its
 * conflicts, which the API calls `places`. For each conflict the user keeps one side or both, or types a new text.
 *
 * "Theirs" is the edit that was committed first, and "mine" is the one that was merged into it, whichever device is looking.
 */

import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import { parseDrawing } from '../../../src-shared/drawings/stored.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type {
  ConflictChoice,
  ConflictExcerpt,
  Review,
  ReviewConflict,
} from '../../../src-shared/ipc/history.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import type { ReviewChoice } from '../../../src-shared/notes/replicated/command.ts'
import type {
  ConflictRecord,
  TextConflictRecord,
} from '../../../src-shared/notes/replicated/note.ts'
import { type Changes, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { unreadableData } from '../../core/notes/writes/data-checks.ts'
import { reviewedElsewhere, type Written } from '../../core/notes/writes/write-requests.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import type { Wait } from '../../core/requests/wait.ts'
import type { Document } from '../../logic/edits/document.ts'
import { isAltered, mapRange } from '../../logic/edits/map-range.ts'
import { boundedDiff } from '../../logic/edits/queue.ts'
import { isRemoval } from '../../logic/edits/removal.ts'
import { resolve, unreviewedOf } from '../../logic/edits/resolving.ts'
import type { NoteHistory } from '../../storage/history-files/note-history.ts'
import { applySwaps } from './choices/chosen-text.ts'
import { changesSince } from './current-text.ts'
import { cardPlaces, withCardChoices } from './data-notes/card-review.ts'
import type { DataConflicts } from './data-notes/remerge-data.ts'
import { viewSpecPlaces, withViewSpecChoices } from './data-notes/view-spec-review.ts'
import { type CountedList, firstNumberAt, renumberLists } from './list-numbers.ts'
import type { ReviewedHistory } from './recorded-merges.ts'
import type { Conflict } from './remerge.ts'
import { changesOf, composeChanges, type Replacement } from './replacements.ts'

export interface ResolveReview {
  /** `Review.id`. */
  readonly review: string
  readonly as: ReviewChoice
  /** A choice for each conflict, in order. If it is absent, `as` applies to all. */
  readonly places?: readonly ConflictChoice[] | undefined
}

/** Context shown on each side of a conflict, within its line, in UTF-16 units. */
const contextLengthMax = 60

/** The revision that the merge made, or 'title': a note has at most one title conflict. */
function reviewId(record: ConflictRecord): string {
  return record.kind === 'title' ? 'title' : String(record.rev)
}

/** Unresolved reviews, oldest first. `document` is the note as this device shows it. */
export function reviewsOf(history: ReviewedHistory, document: Document): readonly Review[] {
  const { note } = history
  return unreviewedOf(note, document).map((record) => {
    const { rev, at } = record
    const deviceId = history.authorOf?.(record) ?? record.client
    const common = { id: reviewId(record), rev, deviceId, at }
    if (record.kind === 'title') {
      const lostRename = [...(history.renames?.values() ?? [])]
        .flat()
        .findLast(({ index, title }) => index < record.index && title === record.lost)
      const author = lostRename && { lostDeviceId: lostRename.deviceId }
      return { kind: 'title', ...common, lost: record.lost, ...author, title: note.title }
    }
    const { base, over } = record
    const others = authorsOf(history, { ...record, client: deviceId })
    const reviewConflicts = placesOf(history, document, record)
    const removal =
      isRemoval(record) && (base === 0 ? { isRemoval: true as const } : { isReturn: true as const })
    const othersAt = history.known.get(over[1])?.version.at
    const merged = { base, over, others, ...(othersAt !== undefined && { othersAt }) }
    return { kind: 'text', ...common, ...merged, places: reviewConflicts, ...removal }
  })
}

function placesOf(
  history: ReviewedHistory,
  document: Document,
  record: TextConflictRecord,
): readonly ReviewConflict[] | null {
  const { text } = document
  const merged = history.merges.get(record.index)
  const places =
    merged !== undefined && 'kind' in merged
      ? dataPlaces(merged, text)
      : currentConflicts(history, document, record)?.map((each) => toReviewConflict(each, text))
  return places?.map(withoutRepeatedSides) ?? null
}

/** Locates the conflicts of a canvas or a view spec in its current text. */
export function dataPlaces(merged: DataConflicts, text: string): readonly ReviewConflict[] {
  return merged.kind === 'canvas'
    ? cardPlaces(merged.conflicts, text)
    : viewSpecPlaces(merged, text)
}

/** The other devices that wrote the revisions with which the record's edit was merged. */
function authorsOf(
  { known }: NoteHistory,
  { over, client }: TextConflictRecord,
): readonly DeviceId[] {
  const authors = new Set<DeviceId>()
  for (let rev = over[0]; rev <= over[1]; rev++) {
    const author = known.get(rev)?.version.deviceId
    if (author !== undefined && author !== client) authors.add(author)
  }
  return [...authors].sort()
}

interface CurrentConflict extends Omit<Conflict, 'swaps'> {
  /** What replaces the range if that side is chosen. */
  readonly textIfChosen: (side: 'mine' | 'theirs') => string
}

function toReviewConflict(
  { textIfChosen, keepsNumbers: _, ...conflict }: CurrentConflict,
  text: string,
): ReviewConflict {
  return {
    ...conflict,
    ...excerptOf(conflict, text),
    keepingMine: textIfChosen('mine'),
    keepingTheirs: textIfChosen('theirs'),
  }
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

export function excerptOf({ from, to }: Span, text: string): ConflictExcerpt {
  const start = Math.max(text.lastIndexOf('\n', from - 1) + 1, from - contextLengthMax, 0)
  const newline = text.indexOf('\n', to)
  const end = Math.min(newline < 0 ? text.length : newline, to + contextLengthMax)
  return {
    from,
    to,
    now: text.slice(from, to),
    before: text.slice(from === 0 ? 0 : start, from),
    after: text.slice(to, end),
  }
}

/** The conflicts with their ranges in the current text, or null if this device lacks the versions to locate them. */
function currentConflicts(
  history: ReviewedHistory,
  document: Document,
  { index, rev }: TextConflictRecord,
): readonly CurrentConflict[] | null {
  const merged = history.merges.get(index)
  if (merged === undefined || 'kind' in merged) return null
  const steps = changesSince(history, document, rev)
  if (steps === null) return null
  let netChanges: Changes | undefined
  /** Edits that were taken back, as by an undo or a restore, would leave the ranges around the wrong words. */
  const changesFor = (conflict: Span): readonly Changes[] => {
    const passage = merged.result.slice(conflict.from, conflict.to)
    const { from, to } = steps.reduce(mapRange, conflict)
    const isUntouched = to - from === passage.length && !isAltered(conflict, steps)
    if (isUntouched || !document.text.includes(passage)) return steps
    netChanges ??= boundedDiff(merged.result, document.text)
    return isAltered(conflict, [netChanges]) ? steps : [netChanges]
  }
  const found: CurrentConflict[] = []
  for (const { swaps, ...conflict } of merged.conflicts) {
    const since = changesFor(conflict)
    const now = since.reduce<Span>(mapRange, conflict)
    if (now.from < (found.at(-1)?.to ?? 0)) continue // later edits have joined two conflicts
    const textIfChosen = (side: 'mine' | 'theirs') =>
      applySwaps(document.text, now, swaps[side], since, conflict.keepsNumbers)
    found.push({ ...conflict, ...now, textIfChosen })
  }
  return found
}

/** Writes the user's choice to the note, and marks the conflict record as resolved. */
export function resolveReview(
  writes: Pick<Writes, 'changeAmended'>,
  history: ReviewedHistory,
  request: ResolveReview,
  wait: Wait,
): Promise<Outcome<Written, ApiError>> {
  const choose = (document: Document, at: string) => withChoice(history, document, request, at)
  return writes.changeAmended(history.note.id, choose, wait)
}

/** The document with the review resolved. A chosen text replaces only the range of its conflict, and renumbers its list. */
export function withChoice(
  history: ReviewedHistory,
  document: Document,
  { review: id, as, places }: ResolveReview,
  at: string,
): Outcome<Document, ApiError> {
  const record = document.note?.conflicts.find((each) => reviewId(each) === id)
  if (record === undefined) return fail(reviewedElsewhere)
  const isChosen = places !== undefined || as === 'mine' || as === 'theirs'
  const isText = record.kind === 'text' && isChosen
  const changes = isText ? changesOfChoice(history, document, record, places ?? as) : ok(null)
  if (!changes.ok) return changes
  const resolved = resolve(document, { receipt: record.index, as, changes: changes.value }, at)
  return resolved.ok ? ok(resolved.value) : fail(reviewedElsewhere)
}

function changesOfChoice(
  history: ReviewedHistory,
  document: Document,
  record: TextConflictRecord,
  as: ReviewChoice | readonly ConflictChoice[],
): Outcome<Changes, ApiError> {
  const { text } = document
  const merged = history.merges.get(record.index)
  if (merged === undefined || !('kind' in merged)) {
    const changes = changesOfTextChoice(history, document, record, as)
    return changes === null || breaksScene(text, changes) ? fail(notComparable) : ok(changes)
  }
  const choices =
    typeof as === 'string' ? merged.conflicts.map(() => (as === 'done' ? 'both' : as)) : as
  if (choices.length !== merged.conflicts.length) return fail(notComparable)
  const after =
    merged.kind === 'canvas'
      ? withCardChoices(merged.conflicts, text, choices)
      : withViewSpecChoices(merged, text, choices)
  return after === null ? fail(unreadableData) : ok(boundedDiff(text, after))
}

/** Whether the changes would make a drawing unreadable. The conflict may lie in a damaged scene that has been replaced since. */
function breaksScene(text: string, changes: Changes): boolean {
  return isDrawing(text) && !parseDrawing(splice(text, changes)).ok && parseDrawing(text).ok
}

/** Returns null if the conflicts cannot be located, or if their number differs from the number of choices. */
function changesOfTextChoice(
  history: ReviewedHistory,
  document: Document,
  record: TextConflictRecord,
  as: ReviewChoice | readonly ConflictChoice[],
): Changes | null {
  const conflicts = currentConflicts(history, document, record)
  if (conflicts === null || (typeof as !== 'string' && as.length !== conflicts.length)) return null
  const { text } = document
  const edits: Replacement[] = []
  const lists: CountedList[] = []
  let shift = 0
  for (const [at, conflict] of conflicts.entries()) {
    const { from, to } = conflict
    const now = text.slice(from, to)
    const choice = typeof as === 'string' ? as : as[at]
    const isSide = choice === 'mine' || choice === 'theirs'
    const insert = isSide
      ? conflict.textIfChosen(choice)
      : typeof choice === 'object'
        ? choice.text
        : now
    if (now === insert) continue
    edits.push({ from, to, insert })
    const first = conflict.keepsNumbers ? null : firstNumberAt(text, from)
    if (first !== null) lists.push({ at: from + shift, first })
    shift += insert.length - now.length
  }
  const changes = changesOf(edits, text.length)
  return composeChanges(text, [changes, renumberLists(splice(text, changes), lists)])
}

const notComparable: ApiError = userError(
  'not-now',
  message(
    'conflict.not-comparable',
    'The two edits can’t be shown side by side. Both are in the note: edit it, then mark the conflict as resolved.',
  ),
)
