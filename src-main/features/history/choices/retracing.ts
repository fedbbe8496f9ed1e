/**
 * After an earlier conflict, a note has lines that are nearly equal, and a merge can take the wrong one for the rival of "mine". This
 * file finds the right one, by following the original through the merges in between. It is pure, so that a worker thread can run it.
 */

import type { Span } from '../../../../src-shared/markdown/span.ts'
import { overlap } from '../../../../src-shared/merging/merged-text.ts'
import type { Conflict, Remerged } from '../remerge.ts'
import { isBlock } from './disputes.ts'
import { follow } from './following.ts'
import { hullOf, keyOf, pairByWords, splitText } from './passages.ts'

/** `between` are the merges that were committed since `base`, in order. */
export function retraceTheirs(
  merged: Remerged,
  base: string,
  between: readonly Remerged[],
): Remerged {
  const { theirs, result } = merged
  const sought = merged.conflicts.filter(
    ({ original, inBase, placements }) =>
      placements.mine.slot.from !== placements.theirs.slot.from &&
      base.slice(inBase.from, inBase.to) === original,
  )
  let spans: readonly Span[] = sought.map(({ inBase }) => inBase)
  let text = base
  for (const each of between) {
    const taken = each.conflicts
      .map(({ placements }) => placements.mine.slot)
      .filter((slot) => !isBlock(slot))
    spans = follow(each.theirs, follow(text, spans, each.theirs), each.result, { taken })
    text = each.result
  }
  spans = follow(text, spans, theirs)
  const inResult = follow(theirs, spans, result)
  const retraced = (conflict: Conflict): Conflict => {
    const inTheirs = spans[sought.indexOf(conflict)]
    const span = inResult[sought.indexOf(conflict)]
    if (inTheirs === undefined || span === undefined) return conflict
    const rival = theirs.slice(inTheirs.from, inTheirs.to)
    const slot = { ...span, text: result.slice(span.from, span.to) }
    const isRival = isAtLeastAsLike(conflict.original ?? '', rival, conflict.theirs)
    const isKnown = overlap(conflict.inTheirs, inTheirs)
    if (!isRival || isKnown || keyOf(slot.text) !== keyOf(rival)) return conflict
    const placements = { ...conflict.placements, theirs: { slot, result: slot.text } }
    const range = hullOf([slot, placements.mine.slot])
    return { ...conflict, ...range, theirs: rival, inTheirs, placements }
  }
  return { ...merged, conflicts: withFreeRivals(merged.conflicts, merged.conflicts.map(retraced)) }
}

/** Takes each of `retraced` unless another conflict keeps its rival. One line too many can shift the rivals of several conflicts. */
function withFreeRivals(
  found: readonly Conflict[],
  retraced: readonly Conflict[],
): readonly Conflict[] {
  const conflicts = [...retraced]
  const kept = found.filter((each, at) => each === retraced[at])
  // A conflict that falls back keeps its first rival too, so the list grows during the loop.
  for (const { inTheirs } of kept) {
    for (const [at, first] of found.entries()) {
      const conflict = conflicts[at] as Conflict
      if (conflict === first || !overlap(conflict.inTheirs, inTheirs)) continue
      conflicts[at] = first
      kept.push(first)
    }
  }
  return conflicts
}

/** Whether `one` is an edit of `original` that resembles it no less than `other` does. */
function isAtLeastAsLike(original: string, one: string, other: string): boolean {
  const candidates = [one, other].flatMap((text) => splitText(text).passages)
  const [best] = pairByWords(splitText(original).passages, candidates).values()
  return best?.text === one && keyOf(one) !== keyOf(original)
}
