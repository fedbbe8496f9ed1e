/**
 * Shows and resolves the conflicts of a note whose text is a view spec [H17]. The chosen side is put into the text that
 * the merge produced. That edit is then merged by key into the current text, which keeps later edits and valid YAML.
 */

import type { ReviewConflict, SideChoice } from '../../../../src-shared/ipc/history.ts'
import { applyEdits } from '../../../../src-shared/markdown/edits.ts'
import { isReadableViewSpec } from '../../../../src-shared/merging/data-notes/readable.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { merge } from '../../../../src-shared/merging/merge.ts'
import { mapRange } from '../../../logic/edits/map-range.ts'
import type { RemovedPassage } from '../../../logic/edits/removal.ts'

/** Its range covers whole lines of the merge's result. */
export interface ViewSpecConflict extends RemovedPassage {
  readonly original?: string
}

interface MergedViewSpec {
  readonly result: string
  readonly conflicts: readonly ViewSpecConflict[]
}

/** Locates the conflicts in the current `text`, with what each would become if either side were chosen. */
export function viewSpecPlaces(
  { result, conflicts }: MergedViewSpec,
  text: string,
): readonly ReviewConflict[] {
  const since = diff(result, text)
  return conflicts.map((conflict) => {
    const range = mapRange(conflict, since)
    const now = text.slice(range.from, range.to)
    const textIfChosen = (side: 'mine' | 'theirs'): string => {
      if (now === result.slice(conflict.from, conflict.to)) return conflict[side]
      const chosen = withViewSpecChoices({ result, conflicts: [conflict] }, text, [side]) ?? text
      const { from, to } = mapRange(range, diff(text, chosen))
      return chosen.slice(from, to)
    }
    return {
      ...conflict,
      ...range,
      now,
      before: '',
      after: '',
      keepingMine: textIfChosen('mine'),
      keepingTheirs: textIfChosen('theirs'),
    }
  })
}

/** Returns `text` with one choice applied for each conflict, or null if the view spec would be unreadable. */
export function withViewSpecChoices(
  { result, conflicts }: MergedViewSpec,
  text: string,
  choices: readonly SideChoice[],
): string | null {
  const since = diff(result, text)
  const typed = conflicts.flatMap((conflict, at) => {
    const choice = choices[at]
    return typeof choice === 'object' ? { ...mapRange(conflict, since), insert: choice.text } : []
  })
  const sides = conflicts.flatMap((conflict, at) => {
    const choice = choices[at]
    return choice === 'mine' || choice === 'theirs' ? { ...conflict, insert: conflict[choice] } : []
  })
  const edited = applyEdits(text, typed)
  const chosen = applyEdits(result, sides)
  if (!isReadableViewSpec(edited) || !isReadableViewSpec(chosen)) return null
  return merge(result, edited, chosen, 'base').text
}
