/**
 * Live edits of a scene, a data note or a repeating task are merged like offline ones: mapping by characters would mix two numbers or
 * two compressed scenes, or add the next occurrence twice.
 */

import type { DataKind } from '../base/data-kind.ts'
import { isDrawing, layoutOf, type Part } from '../drawings/layout.ts'
import { applyEdits, type Edit } from '../markdown/edits.ts'
import { type Changes, insertedTextOf, splice } from '../notes/replicated/splice.ts'
import { mayRepeat } from '../tasks/fields.ts'
import { diff } from './diff.ts'
import { merge } from './merge.ts'
import type { MergedText } from './merged-text.ts'
import { lineStart } from './outline.ts'
import { stateOf } from './repeating/line-state.ts'
import { occurrencesIn } from './repeating/occurrences.ts'
import type { Three } from './three.ts'

/** Whether one change of a drawing reaches into its scene, and the other into the scene or the sections. */
export function sharesScene(text: string, one: Changes, other: Changes): boolean {
  if (!isDrawing(text)) return false
  const { sections, scene } = layoutOf(text)
  const data = { from: sections.from, to: scene.to }
  return (
    (touches(one, scene) && touches(other, data)) || (touches(one, data) && touches(other, scene))
  )
}

/** Whether both changes reach a repeating task's line, and one does more than reword it. */
export function sharesRepeatingTask(text: string, one: Changes, other: Changes): boolean {
  const reachesRule = ({ from, to }: Edit) =>
    mayRepeat(text.slice(lineStart(text, from), text.indexOf('\n', to) + 1 || text.length))
  const sides = [one, other]
  if (!mayRepeat(text) || !sides.every((side) => editsOf(side).some(reachesRule))) return false
  const statesIn = (whole: string) =>
    JSON.stringify(occurrencesIn(whole).map((line) => stateOf(line.text)))
  const before = statesIn(text)
  return sides.some((side) => statesIn(splice(text, side)) !== before)
}

function touches(changes: Changes, { from, to }: Part): boolean {
  return editsOf(changes).some((edit) => edit.from <= to && edit.to >= from)
}

/** Like `merge`, for people who see each other type: edits of different words in one sentence need no review. */
export function mergeLive(texts: Three<string>, kind: DataKind | null): MergedText {
  const [base, ...sides] = texts
  const merged = merge(...texts, kind)
  if (merged.conflicts.length === 0) return merged
  const edits = sides.flatMap((side) => editsOf(diff(base, side))).sort((a, b) => a.from - b.from)
  const areApart = edits.every(({ from }, at) => from > (edits[at - 1]?.to ?? -1))
  return areApart && applyEdits(base, edits) === merged.text ? { ...merged, conflicts: [] } : merged
}

export function editsOf(changes: Changes): readonly Edit[] {
  let to = 0
  return changes.flatMap((section) => {
    const from = to
    to += typeof section === 'number' ? section : section[0]
    return typeof section === 'number' ? [] : { from, to, insert: insertedTextOf(section) }
  })
}

/** Each change as it applies after the other; null if they may be mapped by characters. */
export function mergeLiveData(
  text: string,
  local: Changes,
  foreign: Changes,
  kind: DataKind | null,
): { readonly local: Changes; readonly foreign: Changes; readonly hasConflict: boolean } | null {
  if (!kind && !sharesScene(text, local, foreign) && !sharesRepeatingTask(text, local, foreign))
    return null
  const ours = splice(text, local)
  const theirs = splice(text, foreign)
  const { text: merged, conflicts } = mergeLive([text, theirs, ours], kind)
  return {
    local: diff(theirs, merged),
    foreign: diff(ours, merged),
    hasConflict: conflicts.length > 0,
  }
}
