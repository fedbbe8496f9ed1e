/** The board as React Flow's nodes and edges, and their changes back. */
import type { OnConnectEnd, OnEdgesChange, OnNodesChange, SelectionChange } from '@xyflow/react'
import { useReactFlow } from '@xyflow/react'
import { useMemo } from 'react'
import { type Canvas, endsOf } from '../../../src-shared/canvas/canvas.ts'
import { kindOf } from '../../../src-shared/canvas/cards.ts'
import { type Selection, shifted } from '../../../src-shared/canvas/edits.ts'
import { boxOf, contains, routeOf, sides } from '../../../src-shared/canvas/geometry.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useSelected, useStore } from '../../ui/store.ts'
import type { Board } from './board.ts'
import type { CardNode } from './card.tsx'
import type { ConnectionEdge } from './connection.tsx'
import { cardName } from './parts.ts'

export function useGraph(board: Board) {
  const flow = useReactFlow()
  const canvas = useSelected(board.draft, board.canvas)
  const state = useStore(board.state)
  const graph = useMemo(() => graphOf(canvas, state), [canvas, state])
  const handlers = useMemo(() => {
    const select = (of: keyof Selection, changes: readonly SelectionChange[]): void => {
      if (changes.length === 0) return
      const { selection } = board.state.get()
      const ids = new Set(selection[of])
      for (const { id, selected } of changes) ids[selected ? 'add' : 'delete'](id)
      board.select({ ...selection, [of]: ids })
    }
    const onEdgesChange: OnEdgesChange<ConnectionEdge> = (changes) =>
      select('edges', changes.getByType('select'))
    const onNodesChange: OnNodesChange<CardNode> = (changes) => {
      select('nodes', changes.getByType('select'))
      // The other changes of position come from resizing, which the card reports itself.
      const moves = changes.getByType('position').filter(({ dragging }) => dragging !== undefined)
      const [move] = moves
      if (move?.dragging === false) return board.endDrag()
      const node = move && board.canvas().nodes.find(({ id }) => id === move.id)
      if (node === undefined || move?.position === undefined) return
      const start = boxOf(node)
      const by = { x: move.position.x - start.x, y: move.position.y - start.y }
      board.drag(shifted(board.canvas(), new Set(moves.map(({ id }) => id)), by))
    }
    // A connection ends anywhere on a card. On free ground it gets a new one.
    const onConnectEnd: OnConnectEnd = (event, { fromHandle, toHandle }) => {
      const { nodes } = board.canvas()
      const node = nodes.find(({ id }) => id === fromHandle?.nodeId)
      const pointer = 'changedTouches' in event ? event.changedTouches[0] : event
      if (node === undefined || pointer === undefined) return
      const from = { node, side: sides.find((side) => side === fromHandle?.id) }
      const at = flow.screenToFlowPosition({ x: pointer.clientX, y: pointer.clientY })
      const spot = { ...at, width: 0, height: 0 }
      const target =
        nodes.find(({ id }) => id === toHandle?.nodeId) ??
        nodes.findLast((each) => kindOf(each) !== 'group' && contains(boxOf(each), spot))
      if (target === undefined) board.addText(at, '', from)
      else if (target !== node)
        board.connect(from, { node: target, side: sides.find((side) => side === toHandle?.id) })
    }
    return { onNodesChange, onEdgesChange, onConnectEnd }
  }, [board, flow])
  return { ...graph, ...handlers }
}

/** Only its label takes the pointer, so that the canvas can be moved and clicked inside it. */
const unselectedGroup = { pointerEvents: 'none' } as const

function graphOf(canvas: Canvas, { selection, dragged }: ReturnType<Board['state']['get']>) {
  const nodes = canvas.nodes.map((node): CardNode => {
    const { x, y, width, height } = { ...boxOf(node), ...dragged.get(node.id) }
    const selected = selection.nodes.has(node.id)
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
  })
  const byId = new Map(nodes.map((node) => [node.id, node]))
  const placeOf = ({ data, id }: CardNode) => ({ ...boxOf(data), ...dragged.get(id) })
  const edges = canvas.edges.flatMap((edge): ConnectionEdge[] => {
    const [from, to] = endsOf(edge).map((id) => byId.get(id))
    if (from === undefined || to === undefined) return []
    const names = { from: cardName(from.data), to: cardName(to.data) }
    return [
      {
        id: edge.id,
        type: 'connection',
        source: from.id,
        target: to.id,
        data: { edge, route: routeOf(edge, placeOf(from), placeOf(to)) },
        selected: selection.edges.has(edge.id),
        ariaLabel: t('Connection from “{from}” to “{to}”', names),
      },
    ]
  })
  return { nodes, edges }
}
