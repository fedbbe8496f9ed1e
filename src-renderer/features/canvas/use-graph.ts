/** The board as React Flow's nodes and edges, and their changes back. */

import {
  type OnConnectEnd,
  type OnEdgesChange,
  type OnNodesChange,
  type SelectionChange,
  useReactFlow,
} from '@xyflow/react'
import { useMemo } from 'react'
import type { Canvas } from '../../../src-shared/canvas/canvas.ts'
import { kindOf } from '../../../src-shared/canvas/cards.ts'
import { type Selection, shiftNodes } from '../../../src-shared/canvas/edits.ts'
import { boxOf, contains, sides } from '../../../src-shared/canvas/geometry.ts'
import { type Readable, useStore } from '../../ui/store.ts'
import type { Board, BoardState } from './board.ts'
import type { CardNode } from './card.tsx'
import type { ConnectionEdge } from './connection.tsx'
import { type Graph, graphOf } from './graph.ts'

export function useGraph(board: Board) {
  const flow = useReactFlow()
  const graph = useStore(useMemo(() => followGraph(board), [board]))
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
      board.drag(shiftNodes(board.canvas(), new Set(moves.map(({ id }) => id)), by))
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

function followGraph(board: Board): Readable<Graph> {
  let graph: Graph = { nodes: [], edges: [] }
  let drawn: { readonly canvas: Canvas; readonly state: BoardState } | undefined
  return {
    get: () => {
      const canvas = board.canvas()
      const state = board.state.get()
      if (drawn?.canvas !== canvas || drawn.state !== state) graph = graphOf(canvas, state, graph)
      drawn = { canvas, state }
      return graph
    },
    subscribe: (listener) => {
      const stops = [board.dataText.subscribe(listener), board.state.subscribe(listener)]
      return () => {
        for (const stop of stops) stop()
      }
    },
  }
}
