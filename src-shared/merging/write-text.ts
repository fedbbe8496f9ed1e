import type { Stretch } from './block-result.ts'
import {
  type Fragment,
  isBreakBefore,
  type Range,
  sharesLineWith,
  spaceAt,
  spaceBetween,
  type TextVersion,
  type TextVersions,
} from './fragments.ts'
import type { MergeConflict, MergedText } from './merged-text.ts'
import { numbering } from './numbering.ts'
import type { Segment } from './segments.ts'

export function writeText(versions: TextVersions, stretches: readonly Stretch[]): MergedText {
  const before: Fragment[] = []
  const conflicts: MergeConflict[] = []
  const numbered = numbering()
  let text = spaceAt('start', versions)
  for (const { fragments, conflict } of stretches) {
    let from = text.length
    fragments.forEach((fragment, at) => {
      const last = before.at(-1)
      if (
        last !== undefined &&
        isSameLine(versions, last, fragment, at === 0 || conflict !== null)
      ) {
        const { committed, ours } = fragment
        before.splice(-1, 1, { ...last, ...(ours === null ? { committed } : { ours }) })
        return
      }
      const space = before.length > 0 ? spaceBetween(versions, before, fragment) : '\n'
      if (before.length > 0) text += space
      if (at === 0) from = text.length
      text += numbered(fragment.text, space.includes('\n'))
      before.push(fragment)
    })
    if (conflict !== null && text.length > from)
      conflicts.push({ ...conflict, merged: { from, to: text.length } })
  }
  return { text: before.length === 0 ? '' : text + spaceAt('end', versions), conflicts }
}

/** Whether both sides inserted the same line, and the two end up adjacent. The first line of a new entry counts only if `mayBegin`. */
function isSameLine(
  versions: TextVersions,
  last: Fragment,
  next: Fragment,
  mayBegin: boolean,
): boolean {
  const [ours, committed] = last.ours === null ? [next, last] : [last, next]
  if (last.text !== next.text || ours.committed !== null || committed.ours !== null) return false
  const side = next === ours ? 'ours' : 'committed'
  if (!mayBegin && isBreakBefore(versions[side], next[side]?.from ?? 0)) return false
  const line = lineAt(versions.ours, ours.ours)
  const other = lineAt(versions.committed, committed.committed)
  return line !== null && line.indent === other?.indent
}

/** The segment, if it fills its line. Null in a code block, where equal lines are not duplicates. */
function lineAt(version: TextVersion, range: Range | null): Segment | null {
  const segment = version.segments[range?.from ?? -1]
  if (range === null || segment === undefined || segment.form === 'code') return null
  const isAlone = [range.from - 1, range.from + 1].every(
    (at) => !sharesLineWith(version, range.from, at),
  )
  return isAlone ? segment : null
}
