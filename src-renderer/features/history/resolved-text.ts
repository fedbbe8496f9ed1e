/** Predicts the text that a choice in a review results in, for the dialog and for Undo. The device makes the real edit. */

import { ChangeSet, type Text } from '@codemirror/state'
import type { ConflictChoice, ReviewConflict } from '../../../src-shared/ipc/history.ts'
import { disjointEdits } from '../../../src-shared/markdown/edits.ts'
import {
  countsUp,
  type NumberedList,
  numberedListsIn,
  renumbering,
} from '../../../src-shared/markdown/list-numbers.ts'
import { textOf } from '../../session/difference.ts'

/** What replaces the conflict's current text. */
export function textOfChoice(conflict: ReviewConflict, choice: ConflictChoice): string {
  if (choice === 'mine') return conflict.keepingMine ?? conflict.mine
  if (choice === 'theirs') return conflict.keepingTheirs ?? conflict.theirs
  return choice === 'both' ? conflict.now : choice.text
}

/** Returns null if nothing changes, or if the conflicts' ranges do not fit `text`. */
export function applyChoices(
  text: Text,
  conflicts: readonly ReviewConflict[],
  choiceAt: (at: number) => ConflictChoice,
): Text | null {
  if (conflicts.some(({ from, to, now }) => text.sliceString(from, to) !== now)) return null
  const edits = conflicts
    .map((each, at) => ({ ...each, insert: textOfChoice(each, choiceAt(at)) }))
    .filter(({ now, insert }) => now !== insert)
  const replacements = edits.map(({ from, to, insert }) => ({ from, to, insert: textOf(insert) }))
  const changes = ChangeSet.of(replacements, text.length)
  const chosen = changes.apply(text)
  if (chosen.eq(text)) return null
  // A list with a gap would keep its numbers when Undo is merged into it [W4].
  const before = listsByLine(text)
  const after = listsByLine(chosen)
  const numbers = edits.flatMap(({ from }) => {
    const was = before.get(text.lineAt(from).from)
    const list = after.get(chosen.lineAt(changes.mapPos(from, -1)).from)
    return was && list && countsUp(was) ? renumbering(list, Number(was[0].digits)) : []
  })
  return ChangeSet.of(disjointEdits(numbers), chosen.length).apply(chosen)
}

function listsByLine(text: Text): ReadonlyMap<number, NumberedList> {
  const lists = numberedListsIn(text.toString())
  return new Map(lists.flatMap((list) => list.map(({ lineFrom }) => [lineFrom, list] as const)))
}
