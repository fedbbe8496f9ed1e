/** Converts between change sets, as the history records them, and lists of replaced ranges, which are easier to compare. */

import type { EditExtent } from '../../../src-shared/ipc/history.ts'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import {
  type Changes,
  lengthBefore,
  normalize,
} from '../../../src-shared/notes/replicated/splice.ts'
import { editsOf } from '../../../src-shared/rebasing/edit-pairs.ts'
import { composeAll } from '../../logic/edits/text.ts'

/** Combines consecutive change sets of `text` into one. An empty list gives the change set that keeps everything. */
export function composeChanges(text: string, [first, ...rest]: readonly Changes[]): Changes {
  return first === undefined ? normalize([text.length]) : composeAll([first, ...rest])
}

/** The ranges that `changes` really alters, in order. Text that it replaces with the same text is left out. */
export function replacementsOf(text: string, changes: Changes): readonly Edit[] {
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
    length: lengthBefore(changes),
  }
}

function isAutomaticEdit(insert: string, removed: number): boolean {
  return removed <= 2 && /^(?:\d{0,2}|[ -]+)$/.test(insert)
}

/** Adjacent sections become one replacement. `start` is added to all positions. */
function toReplacements(changes: Changes, start: number): readonly Edit[] {
  const found: Edit[] = []
  for (const { from, to, insert } of editsOf(changes)) {
    const last = found.at(-1)?.to === start + from ? found.pop() : undefined
    found.push({
      from: last?.from ?? start + from,
      to: start + to,
      insert: (last?.insert ?? '') + insert,
    })
  }
  return found
}
