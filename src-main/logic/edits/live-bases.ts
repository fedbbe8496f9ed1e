/** Finds the live edits of a `base` fence that must be merged by key, like offline edits. */

import { outlineOf } from '../../../src-shared/merging/outline.ts'
import { type Changes, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { changedRanges, mapBoth } from './mapping.ts'
import { mergesByKey } from './valid-bases.ts'

const opening = /(?:```|~~~)[ \t]*base\s/gi

/** A quick test, which spares nearly all concurrent typing a parse. */
function mayShareFence(text: string, local: Changes, foreign: Changes): boolean {
  const sides = [changedRanges(local), changedRanges(foreign)]
  for (const { index, 0: mark } of text.matchAll(opening)) {
    const end = text.indexOf(mark.slice(0, 3), index + 3)
    if (end < 0) continue
    if (sides.every((ranges) => ranges.some(({ from, to }) => from <= end && to > index)))
      return true
  }
  return false
}

function isValid(text: string): boolean {
  return outlineOf(text).bases.every(mergesByKey)
}

/** Whether mapping by characters would mix two new values, or break YAML that is valid on both sides. */
export function garblesBase(text: string, local: Changes, foreign: Changes): boolean {
  if (!mayShareFence(text, local, foreign)) return false
  const ours = splice(text, local)
  const theirs = splice(text, foreign)
  if (!isValid(ours) || !isValid(theirs)) return false
  const others = changedRanges(foreign)
  const overlap = changedRanges(local).some(({ from, to }) =>
    others.some((other) => Math.max(from, other.from) < Math.min(to, other.to)),
  )
  return overlap || !isValid(splice(theirs, mapBoth(text, local, foreign, null).local))
}
