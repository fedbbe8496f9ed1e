/** Live edits of a scene are merged like offline ones: mapping by characters would mix two numbers, or two compressed scenes. */
import { isDrawing, layoutOf, type Part } from '../../drawings/layout.ts'
import { type Changes, splice } from '../../notes/replicated/splice.ts'
import { diff } from '../diff.ts'
import { merge } from '../merge.ts'

/** Whether one change of a drawing reaches into its scene, and the other into the scene or the sections. */
export function sharesScene(text: string, one: Changes, other: Changes): boolean {
  if (!isDrawing(text)) return false
  const { sections, scene } = layoutOf(text)
  const data = { from: sections.from, to: scene.to }
  return (
    (touches(one, scene) && touches(other, data)) || (touches(one, data) && touches(other, scene))
  )
}

function touches(changes: Changes, { from, to }: Part): boolean {
  let end = 0
  return changes.some((section) => {
    const start = end
    end += typeof section === 'number' ? section : section[0]
    return typeof section !== 'number' && start <= to && end >= from
  })
}

/** Each change as it applies after the other; null unless they share a scene. */
export function mergeLiveScenes(
  text: string,
  local: Changes,
  foreign: Changes,
): { readonly local: Changes; readonly foreign: Changes } | null {
  if (!sharesScene(text, local, foreign)) return null
  const ours = splice(text, local)
  const theirs = splice(text, foreign)
  const merged = merge(text, theirs, ours).text
  return { local: diff(theirs, merged), foreign: diff(ours, merged) }
}
