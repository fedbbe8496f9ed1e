/** Three-way merge of a canvas, by item and then by key. The rules are in README.md. */

import { byId } from '../../basics/collections.ts'
import { isSameValue } from '../../basics/json.ts'
import {
  type Canvas,
  emptyCanvas,
  endsOf,
  type Fields,
  type Item,
  readCanvas,
  writeCanvas,
} from '../../canvas/canvas.ts'
import { kindOf } from '../../canvas/cards.ts'
import { freePlace, overlaps } from '../../canvas/free-place.ts'
import { boxOf } from '../../canvas/geometry.ts'
import type { Span } from '../../markdown/span.ts'
import { losesWords } from '../check/losses.ts'
import type { MergeConflict, MergedText } from '../merged-text.ts'
import { areAllDifferent, mapThree, pickChanged, type Three } from '../three.ts'
import {
  type ItemList,
  isProse,
  itemKeyOf,
  locateItems,
  withinBraces,
  wordKeys,
} from './located-items.ts'

export type MergeProse = (texts: Three<string>) => MergedText

/** Between a card that a merge places and its neighbor. */
export const cardGap = 40
/** In one merge. Each search for a free place looks at all cards. */
export const movedCardsMax = 100

interface Merging {
  readonly mergeProse: MergeProse
  /** Collects the `itemKeyOf` of each item with a conflict. */
  readonly disputed: string[]
}

type ById = ReadonlyMap<string, Item>

interface Versions {
  readonly list: ItemList
  readonly base: ById
  readonly theirs: ById
  readonly ours: ById
}

/** Keys that make sense only together. */
const compounds: readonly (readonly string[])[] = [
  ['x', 'y'],
  ['width', 'height'],
  ['file', 'subpath'],
  ['fromNode', 'fromSide'],
  ['toNode', 'toSide'],
]

/** Both sides must be readable. A conflict spans a whole node or edge. */
export function mergeCanvasFile(texts: Three<string>, mergeProse: MergeProse): MergedText {
  const canvases = mapThree(texts, (text) => readCanvas(text) ?? emptyCanvas)
  const [base, theirs, ours] = canvases
  if (isSameValue(theirs, base) || isSameValue(theirs, ours))
    return { text: texts[2], conflicts: [] }
  const disputed: string[] = []
  const canvas = mergeParsed(canvases, { mergeProse, disputed })
  const mark = pickChanged(mapThree(texts, (text) => text.startsWith('\ufeff'))) ? '\ufeff' : ''
  const text = isSameValue(canvas, theirs) ? texts[1] : mark + writeCanvas(canvas)
  return { text, conflicts: disputed.length === 0 ? [] : locateConflicts(disputed, texts, text) }
}

function locateConflicts(
  keys: readonly string[],
  texts: Three<string>,
  result: string,
): readonly MergeConflict[] {
  const located = [...texts, result].map(locateItems)
  return keys.map((key) => {
    const spanIn = (version: number): Span => {
      return withinBraces(located[version]?.get(key))
    }
    return { base: spanIn(0), committed: spanIn(1), ours: spanIn(2), merged: spanIn(3) }
  })
}

function mergeParsed([base, theirs, ours]: Three<Canvas>, merging: Merging): Canvas {
  const versionsOf = (list: ItemList): Versions => ({
    list,
    base: byId(base[list]),
    theirs: byId(theirs[list]),
    ours: byId(ours[list]),
  })
  const nodes = versionsOf('nodes')
  const edges = versionsOf('edges')
  const editedEdges = [...theirs.edges, ...ours.edges].filter((edge) => isEdited(edges, edge))
  const connected = new Set(editedEdges.flatMap(endsOf))
  const keptNodes = mergeItems(nodes, merging, ({ id }) => connected.has(id))
  const kept = byId(keptNodes)
  // An edge that went with its node comes back with it.
  const isBack = (edge: Item): boolean => {
    const deleter = edges.ours.has(edge.id) ? nodes.theirs : nodes.ours
    const ends = endsOf(edge)
    return ends.every((id) => kept.has(id)) && ends.some((id) => !deleter.has(id))
  }
  return {
    nodes: withNewCardsApart(keptNodes, nodes),
    edges: mergeItems(edges, merging, isBack),
    rest: mergeFields([base.rest, theirs.rest, ours.rest], merging.mergeProse).fields,
  }
}

/** `isRestored` is asked about an item that one side has deleted, and the other has left alone. */
function mergeItems(
  versions: Versions,
  { mergeProse, disputed }: Merging,
  isRestored: (item: Item) => boolean,
): readonly Item[] {
  const { list, base, theirs, ours } = versions
  const order = isReordered(base, ours) ? [ours, theirs] : [theirs, ours]
  const ids = new Set(order.flatMap((side) => [...side.keys()]))
  return [...ids].flatMap((id) => {
    const other = theirs.get(id)
    const own = ours.get(id)
    if (other && own) {
      if (isSameValue(other, own)) return other
      const { fields, hasConflict } = mergeFields([base.get(id) ?? {}, other, own], mergeProse)
      if (hasConflict) disputed.push(itemKeyOf(list, own))
      return { ...fields, id }
    }
    const only = (other ?? own) as Item
    const isKept = isEdited(versions, only) && !isMovedAside(base, other ? theirs : ours, only)
    return isKept || isRestored(only) ? only : []
  })
}

function mergeFields(
  versions: Three<Fields>,
  mergeProse: MergeProse,
): { readonly fields: Fields; readonly hasConflict: boolean } {
  const [base, theirs, ours] = versions
  let hasConflict = false
  const entries = [...new Set([...Object.keys(theirs), ...Object.keys(ours)])].flatMap((key) => {
    const keys = compounds.find((each) => each.includes(key)) ?? [key]
    const isOursChanged = keys.some(
      (each) => !isSameValue(valueAt(ours, each), valueAt(base, each)),
    )
    const values = mapThree(versions, (side) => valueAt(side, key))
    const [before, other, own] = values
    let value = isOursChanged ? own : other
    if (isProse(key) && areAllDifferent(values)) {
      const prose = mergeCardText(values, mergeProse)
      value = prose.value
      hasConflict ||= prose.hasConflict
    } else if (typeof other === 'string' && other !== before && other !== value) {
      hasConflict ||= wordKeys.some((each) => each === key)
    }
    return value === undefined ? [] : [[key, value] as const]
  })
  return { fields: Object.fromEntries(entries), hasConflict }
}

/** If the merge drops a word that one side has typed, both versions stay: a canvas that is an attachment has no review. */
function mergeCardText(
  [base, theirs, ours]: Three<unknown>,
  mergeProse: MergeProse,
): { readonly value: unknown; readonly hasConflict: boolean } {
  if (typeof theirs !== 'string' || typeof ours !== 'string')
    return { value: isSameValue(ours, base) ? theirs : (ours ?? theirs), hasConflict: false }
  const before = typeof base === 'string' ? base : ''
  const { text, conflicts } = mergeProse([before, theirs, ours])
  if (conflicts.length > 0 && losesWords([before, theirs, ours], text))
    return { value: `${theirs}\n\n${ours}`, hasConflict: true }
  return { value: text, hasConflict: conflicts.length > 0 }
}

/** Two devices choose the same free place for a new card. Ours moves, because others may have seen theirs. */
function withNewCardsApart(
  nodes: readonly Item[],
  { base, theirs, ours }: Versions,
): readonly Item[] {
  const isUnknownTo = (side: ById, node: Item): boolean =>
    !base.has(node.id) && !side.has(node.id) && kindOf(node) !== 'group'
  const taken = nodes.filter((node) => isUnknownTo(ours, node)).map(boxOf)
  const hiding = nodes.filter(
    (node) => isUnknownTo(theirs, node) && taken.some((box) => overlaps(box, boxOf(node))),
  )
  const placed = [...nodes]
  for (const node of hiding.slice(0, movedCardsMax)) {
    const at = placed.indexOf(node)
    const { x, y } = freePlace(placed.toSpliced(at, 1), boxOf(node), cardGap)
    placed[at] = { ...node, x, y }
  }
  return placed
}

/** Also true for a new item. */
function isEdited({ base }: Versions, item: Item): boolean {
  return !isSameValue(base.get(item.id), item)
}

/** Whether the card has only made room for a new one. An earlier merge may have done that, so it does not beat a deletion. */
function isMovedAside(base: ById, side: ById, card: Item): boolean {
  const before = base.get(card.id)
  if (before === undefined || !isSameValue({ ...before, x: card.x, y: card.y }, card)) return false
  return [...side.values()].some(
    (node) => !base.has(node.id) && overlaps(boxOf(node), boxOf(before)),
  )
}

function isReordered(base: ById, side: ById): boolean {
  const before = [...base.keys()].filter((id) => side.has(id))
  const after = [...side.keys()].filter((id) => base.has(id))
  return before.some((id, at) => id !== after[at])
}

function valueAt(fields: Fields, key: string): unknown {
  return Object.hasOwn(fields, key) ? fields[key] : undefined
}
