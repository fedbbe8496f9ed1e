/** Computes the text that results from a choice in a review. */
import type { Text } from '@codemirror/state'
import type { ConflictChoice, ReviewConflict } from '../../../src-shared/ipc/history.ts'
import { textOf } from '../../session/difference.ts'

/** What replaces the conflict's current text. */
export function chosenText(conflict: ReviewConflict, choice: ConflictChoice): string {
  if (choice === 'mine') return conflict.keepingMine ?? conflict.mine
  if (choice === 'theirs') return conflict.keepingTheirs ?? conflict.theirs
  return choice === 'both' ? conflict.now : choice.text
}

/** Lists are not renumbered. Null if nothing changes, or if the conflicts are those of another text. */
export function resolvedText(
  text: Text,
  conflicts: readonly ReviewConflict[],
  choiceAt: (at: number) => ConflictChoice,
): Text | null {
  if (conflicts.some(({ from, to, now }) => text.sliceString(from, to) !== now)) return null
  const resolved = conflicts.reduceRight(
    (rest, each, at) => rest.replace(each.from, each.to, textOf(chosenText(each, choiceAt(at)))),
    text,
  )
  return resolved.eq(text) ? null : resolved
}
