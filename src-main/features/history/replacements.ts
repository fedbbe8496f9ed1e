/** Converts between change sets, as the history records them, and lists of replaced ranges, which are easier to compare. */

import type { EditExtent } from '../../../src-shared/ipc/history.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import {
  type Changes,
  insertedTextOf,
  normalize,
} from '../../../src-shared/notes/replicated/splice.ts'
import { composeAll } from '../../logic/edits/text.ts'

export interface Replacement {
  readonly from: number
  readonly to: number
  readonly insert: string
}

/** Combines consecutive change sets of `text` into one. An empty list gives the change set that keeps everything. */
export function composeChanges(text: string, [first, ...rest]: readonly Changes[]): Changes {
  return first === undefined ? normalize([text.length]) : composeAll([first, ...rest])
}

/** The ranges that `changes` really alters, in order. Text that it replaces with the same text is left out. */
export function replacementsOf(text: string, changes: Changes): readonly Replacement[] {
  return toReplacements(changes, 0).flatMap(({ from, to, insert }) =>
    toReplacements(diff(text.slice(from, to), insert), from),
  )
}

/** Summarizes where an edit was made and how large it is. `gap` is the largest distance between two neighboring replacements. */
export function extentOf(changes: Changes): EditExtent {
  const all = toReplacements(changes, 0)
  // The editor renumbers lists and aligns tables during typing. Those edits do not show where the user was writing.
  const typed = all.filter(({ from, to, insert }) => !isAutomaticEdit(insert, to - from))
  const places = typed.length > 0 ? typed : all
  return {
    from: places[0]?.from ?? 0,
    to: places.at(-1)?.to ?? 0,
    gap: places.reduce(
      (most, { from }, at) => Math.max(most, from - (places[at - 1]?.to ?? from)),
      0,
    ),
    added: all.reduce((sum, { insert }) => sum + insert.length, 0),
    removed: all.reduce((sum, { from, to }) => sum + to - from, 0),
  }
}

function isAutomaticEdit(insert: string, removed: number): boolean {
  return removed <= 2 && /^(?:\d{0,2}|[ -]+)$/.test(insert)
}

/** Adjacent sections become one replacement. `start` is added to all positions. */
function toReplacements(changes: Changes, start: number): readonly Replacement[] {
  const found: Replacement[] = []
  let to = start
  for (const section of changes) {
    const from = to
    to += typeof section === 'number' ? section : section[0]
    if (typeof section === 'number') continue
    const last = found.at(-1)?.to === from ? found.pop() : undefined
    found.push({
      from: last?.from ?? from,
      to,
      insert: (last?.insert ?? '') + insertedTextOf(section),
    })
  }
  return found
}
