/** Merges the elements of a scene by id. */

import { isSameValue } from '../../basics/json.ts'
import {
  byPrecedence,
  changedKeys,
  copyBelow,
  type DrawingElement,
  isLive,
  stringIn,
  typedTextOf,
  withTypedText,
} from '../../drawings/element.ts'
import { orderOf } from '../structures/order.ts'
import { areAllDifferent, mapThree, pickChanged, type Three } from '../three.ts'

type Versions = Three<DrawingElement | undefined>

export function mergeElements(scenes: Three<readonly DrawingElement[]>): readonly DrawingElement[] {
  const sides = mapThree(scenes, (all) => new Map(all.map((element) => [element.id, element])))
  const versionsOf = (id: string): Versions => mapThree(sides, (side) => side.get(id))
  const order = orderOf(mapThree(sides, (side) => [...side.keys()]))
  const merged = new Map(order.map((id) => [id, mergeElement(versionsOf(id))]))
  // A shape and its label are deleted together, and come back together.
  const isBack = (id: string) => {
    const [base, ...others] = versionsOf(id)
    return isLive(base) && !others.every(isLive) && isLive(merged.get(id)?.[0])
  }
  for (const label of scenes[0]) {
    const pair = [label.id, stringIn(label, 'containerId')]
    if (pair[1] === '' || !pair.some(isBack)) continue
    for (const id of pair) {
      const kept = versionsOf(id).slice(1).find(isLive)
      if (kept !== undefined && !isLive(merged.get(id)?.[0])) merged.set(id, [kept])
    }
  }
  // An earlier merge may have made the same copy.
  const isMade = (copy: DrawingElement) => (merged.get(copy.id)?.length ?? 0) > 0
  return [...merged.values()].flatMap((each) => each.filter((one, at) => at === 0 || !isMade(one)))
}

/** None, the element, or the element and the copy of a text. */
function mergeElement([base, committed, ours]: Versions): readonly DrawingElement[] {
  const only = (element: DrawingElement | undefined) => (element === undefined ? [] : [element])
  if (isSameValue(committed, base) || isSameValue(committed, ours)) return only(ours)
  if (isSameValue(ours, base)) return only(committed)
  const edited = [committed, ours].filter(isLive).filter((side) => isEdited(base, side))
  const [winner, loser] = edited.sort(byPrecedence)
  if (winner !== undefined)
    return loser === undefined ? [winner] : combineVersions(base, winner, loser)
  if (!isLive(committed) || !isLive(ours)) return only(isLive(committed) ? ours : committed)
  return [committed, ours].sort(byPrecedence).slice(0, 1)
}

/** Loading a scene renumbers its elements and fills in empty values, which is no edit. */
function isEdited(base: DrawingElement | undefined, side: DrawingElement): boolean {
  if (!isLive(base)) return true
  const isEmpty = (value: unknown) =>
    value === undefined || value === null || isSameValue(value, [])
  return changedKeys(base, side).some(
    (key) => key !== 'index' && !(isEmpty(base[key]) && isEmpty(side[key])),
  )
}

/** The winner, with the text, link and attached elements that only the loser changed. */
function combineVersions(
  base: DrawingElement | undefined,
  winner: DrawingElement,
  loser: DrawingElement,
): readonly DrawingElement[] {
  const versions = [base ?? { id: winner.id, type: winner.type }, loser, winner] as const
  const texts = mapThree(versions, typedTextOf)
  let result = withTypedText(winner, pickChanged(texts))
  const link = pickChanged(mapThree(versions, (each) => stringIn(each, 'link')))
  if (link !== stringIn(winner, 'link')) result = { ...result, link: link || null }
  const [old, lost, kept] = mapThree(versions, boundElementsOf)
  const attached = lost.filter((one) => ![...old, ...kept].some((each) => isSameValue(each, one)))
  if (attached.length > 0) result = { ...result, boundElements: [...kept, ...attached] }
  return areAllDifferent(texts) && texts[1] !== '' ? [result, copyBelow(result, loser)] : [result]
}

function boundElementsOf({ boundElements }: DrawingElement): readonly unknown[] {
  return Array.isArray(boundElements) ? boundElements : []
}
