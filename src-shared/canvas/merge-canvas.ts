/** Three-way merge of a canvas, by item and then by key. The rules are in README.md. */
import { isSameValue } from '../base/json.ts'
import { merge } from '../merging/merge.ts'
import {
  type Canvas,
  canvasLengthMax,
  endsOf,
  type Fields,
  type Item,
  readCanvas,
  writeCanvas,
} from './canvas.ts'

type ById = ReadonlyMap<string, Item>

interface Versions {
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

/** Null: one of the texts is no canvas, or the result would be too long. */
export function mergeCanvas(base: string, theirs: string, ours: string): string | null {
  const before = readCanvas(base)
  const other = readCanvas(theirs)
  const own = readCanvas(ours)
  if (!before || !other || !own) return null
  if (isSameValue(other, before) || isSameValue(other, own)) return ours
  if (isSameValue(own, before)) return theirs
  const text = writeCanvas(merged(before, other, own))
  return text.length > canvasLengthMax ? null : text
}

function merged(base: Canvas, theirs: Canvas, ours: Canvas): Canvas {
  const versionsOf = (kind: 'nodes' | 'edges'): Versions => ({
    base: byId(base[kind]),
    theirs: byId(theirs[kind]),
    ours: byId(ours[kind]),
  })
  const nodes = versionsOf('nodes')
  const edges = versionsOf('edges')
  const editedEdges = [...theirs.edges, ...ours.edges].filter((edge) => isEdited(edges, edge))
  const connected = new Set(editedEdges.flatMap(endsOf))
  const keptNodes = mergedItems(nodes, ({ id }) => connected.has(id))
  const kept = byId(keptNodes)
  // An edge that went with its node comes back with it.
  const isBack = (edge: Item): boolean => {
    const deleter = edges.ours.has(edge.id) ? nodes.theirs : nodes.ours
    const ends = endsOf(edge)
    return ends.every((id) => kept.has(id)) && ends.some((id) => !deleter.has(id))
  }
  return {
    nodes: keptNodes,
    edges: mergedItems(edges, isBack),
    rest: mergedFields(base.rest, theirs.rest, ours.rest),
  }
}

/** `isRestored` is asked about an item that one side has deleted, and the other has left alone. */
function mergedItems(versions: Versions, isRestored: (item: Item) => boolean): readonly Item[] {
  const { base, theirs, ours } = versions
  const order = isReordered(base, ours) ? [ours, theirs] : [theirs, ours]
  const ids = new Set(order.flatMap((side) => [...side.keys()]))
  return [...ids].flatMap((id) => {
    const other = theirs.get(id)
    const own = ours.get(id)
    if (other && own) return { ...mergedFields(base.get(id) ?? {}, other, own), id }
    const only = (other ?? own) as Item
    return isEdited(versions, only) || isRestored(only) ? only : []
  })
}

function mergedFields(base: Fields, theirs: Fields, ours: Fields): Fields {
  const entries = [...new Set([...Object.keys(theirs), ...Object.keys(ours)])].flatMap((key) => {
    const keys = compounds.find((each) => each.includes(key)) ?? [key]
    const isChanged = (side: Fields): boolean =>
      keys.some((each) => !isSameValue(valueAt(side, each), valueAt(base, each)))
    const other = valueAt(theirs, key)
    const own = valueAt(ours, key)
    const isProse = key === 'text' || key === 'label'
    let value = isChanged(ours) ? own : other
    if (isProse && isChanged(ours) && isChanged(theirs))
      value = mergedText(valueAt(base, key), other, own)
    return value === undefined ? [] : [[key, value] as const]
  })
  return Object.fromEntries(entries)
}

/** A canvas has no review of conflicts. So if the merge drops a word that one side has typed, both versions stay. */
function mergedText(base: unknown, theirs: unknown, ours: unknown): unknown {
  if (typeof theirs !== 'string' || typeof ours !== 'string') return ours ?? theirs
  const before = typeof base === 'string' ? base : ''
  const { text } = merge(before, theirs, ours)
  const known = new Set([...wordsIn(before), ...wordsIn(text)])
  const isWhole = [...wordsIn(theirs), ...wordsIn(ours)].every((word) => known.has(word))
  return isWhole ? text : `${theirs}\n\n${ours}`
}

function wordsIn(text: string): readonly string[] {
  return text.match(/[\p{L}\p{N}]+/gu) ?? []
}

/** Also true for a new item. */
function isEdited({ base }: Versions, item: Item): boolean {
  return !isSameValue(base.get(item.id), item)
}

function isReordered(base: ById, side: ById): boolean {
  const before = [...base.keys()].filter((id) => side.has(id))
  const after = [...side.keys()].filter((id) => base.has(id))
  return before.some((id, at) => id !== after[at])
}

function byId(items: readonly Item[]): ById {
  return new Map(items.map((item) => [item.id, item]))
}

function valueAt(fields: Fields, key: string): unknown {
  return Object.hasOwn(fields, key) ? fields[key] : undefined
}
