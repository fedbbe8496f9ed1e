/**
 * Deleted text in a canvas [H9]: extracts the words that the search looks at, and puts a match back into its card or edge. A card that
 * was deleted comes back whole, with those of its edges whose other end still exists.
 */

import type { DataKind } from '../../../../src-shared/basics/data-kind.ts'
import {
  type Canvas,
  emptyCanvas,
  endsOf,
  type Item,
  readCanvas,
  textOf,
  writeCanvas,
} from '../../../../src-shared/canvas/canvas.ts'
import { kindOf, wordsOf } from '../../../../src-shared/canvas/cards.ts'
import { freePlace } from '../../../../src-shared/canvas/free-place.ts'
import { boxOf } from '../../../../src-shared/canvas/geometry.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import {
  type LocatedItem,
  locateItems,
} from '../../../../src-shared/merging/data-notes/located-items.ts'
import { cardGap } from '../../../../src-shared/merging/data-notes/merge-canvas.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import { splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { type Reinsertion, reinsertPassage } from './reinsertion.ts'

const separator = '\n\n'

/** The texts, labels, paths and addresses of a canvas, as they were typed. A view spec has no words. */
export function wordsOfData(kind: DataKind, text: string): string {
  const { nodes, edges } = (kind === 'canvas' ? readCanvas(text) : null) ?? emptyCanvas
  return [...nodes, ...edges].map(wordsOf).join(separator)
}

/** `old` and `today` are JSON, and `match` is a range in `wordsOfData` of `old`. The result's range is the first restored item. */
export function reinsertInCanvas(old: string, match: Span, today: string): Reinsertion {
  const oldEdges = readCanvas(old)?.edges ?? []
  let canvas = readCanvas(today)
  const reinsertions: ItemReinsertion[] = []
  let start = 0
  for (const located of locateItems(old).values()) {
    const { length } = wordsOf(located.item)
    const part = { from: Math.max(0, match.from - start), to: Math.min(length, match.to - start) }
    start += length + separator.length
    const reinsertion: ItemReinsertion | null =
      canvas && part.from < part.to ? reinsertInItem(canvas, located, part, oldEdges) : null
    if (reinsertion === null) continue
    reinsertions.push(reinsertion)
    canvas = reinsertion.canvas
  }
  const text = canvas === null || reinsertions.length === 0 ? today : writeCanvas(canvas)
  const { from = 0, to = 0 } =
    [...locateItems(text).values()].find(({ item }) => item.id === reinsertions[0]?.id) ?? {}
  const insert = reinsertions.map((each) => each.insert).join(separator)
  return { insert, changes: diff(today, text), range: { from, to } }
}

interface ItemReinsertion {
  readonly canvas: Canvas
  readonly id: string
  readonly insert: string
}

/** Puts the range `part` of an old item's words back. Returns null if the item still has them. */
function reinsertInItem(
  canvas: Canvas,
  { list, item }: LocatedItem,
  part: Span,
  oldEdges: readonly Item[],
): ItemReinsertion | null {
  const words = wordsOf(item)
  const now = canvas[list].find(({ id }) => id === item.id)
  if (now !== undefined && wordsOf(now).includes(words.slice(part.from, part.to))) return null
  const field = ['text', 'label'].find((key) => textOf(item, key) === words)
  if (now !== undefined && field !== undefined) {
    const { insert, changes } = reinsertPassage(words, part, [diff(words, textOf(now, field))], [])
    const edited = { ...now, [field]: splice(textOf(now, field), changes) }
    const items = canvas[list].map((each) => (each === now ? edited : each))
    return { canvas: { ...canvas, [list]: items }, id: item.id, insert }
  }
  if (list === 'edges' && canAddEdge(canvas, item))
    return { canvas: { ...canvas, edges: [...canvas.edges, item] }, id: item.id, insert: words }
  // A label whose cards are gone, or a card that shows another file by now, comes back as a new card.
  const id =
    list === 'nodes' && now === undefined ? item.id : textHash(writeCanvas(canvas)).slice(0, 16)
  const node = list === 'nodes' ? { ...item, id } : { id, type: 'text', text: words }
  const place =
    kindOf(node) === 'group' ? boxOf(node) : freePlace(canvas.nodes, boxOf(node), cardGap)
  const placed = { ...canvas, nodes: [...canvas.nodes, { ...node, ...place }] }
  const edges = oldEdges.filter((edge) => endsOf(edge).includes(id) && canAddEdge(placed, edge))
  return { canvas: { ...placed, edges: [...canvas.edges, ...edges] }, id, insert: words }
}

function canAddEdge({ nodes, edges }: Canvas, edge: Item): boolean {
  return (
    edges.every(({ id }) => id !== edge.id) &&
    endsOf(edge).every((end) => nodes.some(({ id }) => id === end))
  )
}
