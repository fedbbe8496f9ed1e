/** Prepares the merge that undoes a change [H15]. */
import type { DataKind } from '../basics/data-kind.ts'
import { isDrawing } from '../drawings/layout.ts'
import { applyEdits } from '../markdown/edits.ts'
import { merge } from './merge.ts'
import { type Counterparts, sharedPlaces } from './returning.ts'
import { segmentsOf } from './segments.ts'
import { areAllDifferent, mapThree, type Three } from './three.ts'

export interface TextChange {
  readonly before: string
  readonly after: string
}

/**
 * An edit wins over a deletion. So a sentence that the change removed is in the text again if another device edited it meanwhile,
 * and undoing the change would add its old wording. This returns the change as if those edits had come first; the same object if
 * `now` shows none.
 */
export function withConcurrentEdits(
  change: TextChange,
  now: string,
  kind: DataKind | null,
): TextChange {
  const { before, after } = change
  const texts: Three<string> = [after, before, now]
  if (kind || !areAllDifferent(texts) || texts.some(isDrawing)) return change
  const edits = sharedPlaces(mapThree(texts, segmentsOf))
    .filter(({ pairs }) => !isOtherEntry(pairs))
    .flatMap(({ pairs }) => pairs.filter(isReworded))
    .map(({ returning: { from, to }, present }) => ({ from, to, insert: present.text }))
  if (edits.length === 0) return change
  const edited = applyEdits(before, edits)
  return { before: edited, after: merge(before, after, edited, null).text }
}

function isReworded({ returning, present }: Counterparts): boolean {
  return returning.text !== present.text
}

/** An edit of a heading brings back no unchanged lines under it. So this is a new entry from the same template. */
function isOtherEntry([first, ...rest]: readonly Counterparts[]): boolean {
  const isNewHeading = first !== undefined && /^#+ /.test(first.present.text) && isReworded(first)
  return isNewHeading && !rest.every(isReworded)
}
