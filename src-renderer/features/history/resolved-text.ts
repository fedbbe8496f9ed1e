/** Predicts the text that a choice in a review results in, for the dialog and for Undo. The device makes the real edit. */

import type { Text } from '@codemirror/state'
import type { ConflictChoice, ReviewConflict } from '../../../src-shared/ipc/history.ts'
import { textOf } from '../../session/difference.ts'

/** What replaces the conflict's current text. */
export function textOfChoice(conflict: ReviewConflict, choice: ConflictChoice): string {
  if (choice === 'mine') return conflict.keepingMine ?? conflict.mine
  if (choice === 'theirs') return conflict.keepingTheirs ?? conflict.theirs
  return choice === 'both' ? conflict.now : choice.text
}

/** Returns null if nothing changes, or if the conflicts' ranges do not fit `text`. Unlike the device, it does not renumber lists. */
export function applyChoices(
  text: Text,
  conflicts: readonly ReviewConflict[],
  choiceAt: (at: number) => ConflictChoice,
): Text | null {
  if (conflicts.some(({ from, to, now }) => text.sliceString(from, to) !== now)) return null
  const resolved = conflicts.reduceRight(
    (rest, each, at) => rest.replace(each.from, each.to, textOf(textOfChoice(each, choiceAt(at)))),
    text,
  )
  return resolved.eq(text) ? null : resolved
}
