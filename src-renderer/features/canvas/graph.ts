/** A canvas as React Flow's nodes and edges. What has not changed stays the same object, so that it is not drawn again. */

import { byId, isSameList } from '../../../src-shared/basics/collections.ts'
import { isSameValue } from '../../../src-shared/basics/json.ts'
import { type Canvas, endsOf, type Item } from '../../../src-shared/canvas/canvas.ts'
import { kindOf } from '../../../src-shared/canvas/cards.ts'
import { type Box, boxOf, routeOf } from '../../../src-shared/canvas/geometry.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { BoardState } from './board.ts'
import type { CardNode } from './card.tsx'
import type { ConnectionEdge } from './connection.tsx'
import { cardName } from './parts.ts'

export interface Graph {
  readonly nodes: CardNode[]
  readonly edges: ConnectionEdge[]
}

/** Only its label takes the pointer, so that the canvas can be moved and clicked inside it. */
const unselectedGroup = { pointerEvents: 'none' } as const

export function graphOf(
  canvas: Canvas,
  { selection, dragged, edited }: BoardState,
  before: Graph,
): Graph {
  // A field shows what is typed by itself, so a key changes nothing here.
  const looksSame = (of: keyof Graph, old: Item, item: Item): boolean => {
    if (old === item) return true
    const isTyped = edited?.of === of && edited.id === item.id
    return isTyped ? isSameValue(withoutWords(old), withoutWords(item)) : isSameValue(old, item)
  }
  const oldNodes = byId(before.nodes)
  const nodes = canvas.nodes.map((node) => {
    const old = oldNodes.get(node.id)
    const box = { ...boxOf(node), ...dragged.get(node.id) }
    const selected = selection.nodes.has(node.id)
    const isSame =
      old?.selected === selected && hasBox(old, box) && looksSame('nodes', old.data, node)
    return isSame ? old : cardNode(node, box, selected)
  })
  const newNodes = byId(nodes)
  const oldEdges = byId(before.edges)
  const edges = canvas.edges.flatMap((edge) => {
    const [from, to] = endsOf(edge).map((id) => newNodes.get(id))
    if (from === undefined || to === undefined) return []
    const old = oldEdges.get(edge.id)
    const selected = selection.edges.has(edge.id)
    const hasSameEnds = oldNodes.get(from.id) === from && oldNodes.get(to.id) === to
    const isSame =
      hasSameEnds &&
      old?.data &&
      old.selected === selected &&
      looksSame('edges', old.data.edge, edge)
    return isSame ? old : connection(edge, from, to, selected)
  })
  return isSameList(nodes, before.nodes) && isSameList(edges, before.edges)
    ? before
    : { nodes, edges }
}

function cardNode(node: Item, { x, y, width, height }: Box, selected: boolean): CardNode {
  const isGroup = kindOf(node) === 'group'
  return {
    id: node.id,
    type: 'card',
    data: node,
    position: { x, y },
    width,
    height,
    measured: { width, height },
    selected,
    zIndex: isGroup ? -1 : Number(selected),
    ariaLabel: cardName(node),
    ...(isGroup && !selected && { style: unselectedGroup }),
  }
}

function connection(edge: Item, from: CardNode, to: CardNode, selected: boolean): ConnectionEdge {
  const placeOf = ({ position, width = 0, height = 0 }: CardNode): Box => ({
    ...position,
    width,
    height,
  })
  const names = { from: cardName(from.data), to: cardName(to.data) }
  return {
    id: edge.id,
    type: 'connection',
    source: from.id,
    target: to.id,
    data: { edge, route: routeOf(edge, placeOf(from), placeOf(to)) },
    selected,
    ariaLabel: t('Connection from “{from}” to “{to}”', names),
  }
}

function hasBox({ position, width, height }: CardNode, box: Box): boolean {
  return (
    position.x === box.x && position.y === box.y && width === box.width && height === box.height
  )
}

function withoutWords(item: Item): Item {
  return { ...item, text: '', label: '' }
}
