/**
 * Computes the edit that undoes an old change in the current text, and keeps what was written later [H6] [H7] [H15].
 *
 * If no later edit touches the change, its inverse is moved to the current positions, which is exact. Otherwise the texts are merged.
 * So they are where an edit by position would garble the kind of text [D11].
 */

import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { withConcurrentEdits } from '../../../src-shared/merging/undoing.ts'
import {
  type Changes,
  invert,
  normalize,
  removedTextOf,
  type Section,
  splice,
} from '../../../src-shared/notes/replicated/splice.ts'
import { needsMerge } from '../../../src-shared/rebasing/decision.ts'
import { mergeEdit } from '../../logic/edits/merge-edit.ts'
import type { Rewrite } from '../../logic/edits/rewrites/records.ts'
import { composeChanges, replacementsOf } from './replacements.ts'

export interface Reverted {
  /** Applies to the current text. */
  readonly changes: Changes
  /** Later edits changed the same passages, so the texts were merged by words, like offline edits. */
  readonly isOverlapping: boolean
}

/**
 * `change` applies to the text `before`, and `later` leads from that result to the current text. `isShared`: other devices made some
 * of the later edits, perhaps before they saw the change.
 */
export function revertChange(
  before: string,
  change: readonly Changes[],
  later: readonly Changes[],
  isShared: boolean,
  kind: DataKind | null,
  rewrites: readonly Rewrite[] = [],
): Reverted {
  const made = composeChanges(before, change)
  const after = splice(before, made)
  const since = composeChanges(after, later)
  const inverse = invert(made, removedTextOf(before, made))
  const undoing = replacementsOf(after, inverse)
  const laterEdits = replacementsOf(after, since)
  const now = splice(after, since)
  const texts = isShared ? withConcurrentEdits({ before, after }, now, kind) : { before, after }
  const isOverlapping = texts.before !== before || overlap(after, undoing, laterEdits)
  const sides = { ours: inverse, theirs: since, first: 'theirs', method: 'changes' } as const
  if (isOverlapping || needsMerge({ text: after, kind, ...sides })) {
    // The current text is passed as `ours`, so its value wins where both have changed a property.
    const { text } = mergeEdit([texts.after, texts.before, now], { kind, rewrites })
    return { changes: diff(now, text), isOverlapping }
  }
  return { changes: shiftPast(undoing, laterEdits, now.length), isOverlapping: false }
}

function overlap(text: string, undoing: readonly Edit[], later: readonly Edit[]): boolean {
  let next = 0
  return undoing.some((one) => {
    while ((later[next]?.to ?? Number.POSITIVE_INFINITY) <= one.from) next++
    return [later[next - 1], later[next]].some((other) => other && collide(text, one, other))
  })
}

function collide(text: string, undoing: Edit, later: Edit): boolean {
  if (undoing.from < later.to && later.from < undoing.to) return true
  if (undoing.from < undoing.to || later.insert === '') return false
  // The undo would reinsert deleted text. It collides with a later insertion that took its place or has restored it already.
  const [first, second] = undoing.to <= later.from ? [undoing, later] : [later, undoing]
  const between = text.slice(first.to, second.from)
  if (between === '' || first.insert + between === between + second.insert) return true
  const words = undoing.insert.trim()
  return between.trim() === '' && words !== '' && later.insert.includes(words)
}

/** Moves the replacements to their positions after the edits `later`, none of which overlaps them. */
function shiftPast(replacements: readonly Edit[], later: readonly Edit[], length: number): Changes {
  const sections: Section[] = []
  let next = 0
  let shift = 0
  let done = 0
  for (const { from, to, insert } of replacements) {
    for (let each = later[next]; each !== undefined && each.to <= from; each = later[++next]) {
      shift += each.insert.length - (each.to - each.from)
    }
    sections.push(from + shift - done, [to - from, insert])
    done = to + shift
  }
  return normalize([...sections, length - done])
}
