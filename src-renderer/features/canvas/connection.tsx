import { type Edge, EdgeLabelRenderer, type EdgeProps } from '@xyflow/react'
import { memo } from 'react'
import { type Item, textOf } from '../../../src-shared/canvas/canvas.ts'
import type { Route } from '../../../src-shared/canvas/geometry.ts'
import { useSelected } from '../../ui/store.ts'
import { only } from './board.ts'
import { useOpenCanvas } from './board-context.ts'
import { colorStyle } from './card.tsx'
import { LabelField } from './label-field.tsx'

export type ConnectionEdge = Edge<{ readonly edge: Item; readonly route: Route }, 'connection'>

/** An edge with its arrows and its label. */
export const Connection = memo(function Connection({ id, data }: EdgeProps<ConnectionEdge>) {
  const { board } = useOpenCanvas()
  const isEdited = useSelected(
    board.state,
    ({ edited }) => edited?.of === 'edges' && edited.id === id,
  )
  if (data === undefined) return null
  const { edge, route } = data
  const label = textOf(edge, 'label')
  return (
    <g style={colorStyle(edge)}>
      <path className="canvas-line-target" d={route.line} />
      <path className="canvas-line" d={route.line} />
      <path className="canvas-heads" d={route.heads} />
      {label === '' && !isEdited ? null : (
        <EdgeLabelRenderer>
          <div
            className="canvas-edge-label nopan"
            data-id={id}
            dir="auto"
            style={{ left: route.middle.x, top: route.middle.y }}
            onPointerDown={() => board.select(only({ of: 'edges', id }))}
          >
            {isEdited ? <LabelField of="edges" id={id} /> : label}
          </div>
        </EdgeLabelRenderer>
      )}
    </g>
  )
})
