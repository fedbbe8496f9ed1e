/**
 * A `base` fence is a code block that defines a view in YAML. Concurrent typing is normally mapped by characters, which can break that
 * YAML. This file detects those cases, so that the edits are merged by key instead, like offline edits.
 */

import { fenceLengthMax } from '../../../src-shared/merging/bases/merge-base.ts'
import { parseYaml } from '../../../src-shared/merging/bases/yaml-parts.ts'
import { outlineOf, type Structure } from '../../../src-shared/merging/outline.ts'
import { type Changes, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { changedRanges, mapBoth } from './mapping.ts'

const opening = /(?:```|~~~)[ \t]*base\s/gi

/** Whether both changes may touch the same fence. This cheap test avoids parsing for nearly all concurrent typing. */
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

/** Whether a `base` fence is short enough, and valid enough, to merge by key. */
export function mergesByKey({ from, to, lines }: Structure): boolean {
  return to - from <= fenceLengthMax && parseYaml(lines.slice(1, -1)) !== null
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
