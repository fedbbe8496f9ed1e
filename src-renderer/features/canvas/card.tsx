import {
  Handle,
  type Node,
  type NodeProps,
  NodeResizer,
  Position,
  useViewportStore,
} from '@xyflow/react'
import { type CSSProperties, memo, useEffect, useRef, useState } from 'react'
import { type Item, textOf } from '../../../src-shared/canvas/canvas.ts'
import { colorOf, kindOf, markdownOf, noteNameOf } from '../../../src-shared/canvas/cards.ts'
import { readableZoomMin } from '../../../src-shared/canvas/geometry.ts'
import { classes } from '../../ui/button.tsx'
import { useSelected } from '../../ui/store.ts'
import { cardSizeMin } from './board.ts'
import { useOpenCanvas } from './board-context.ts'
import { cardContent } from './card-content.ts'
import { Field } from './field.tsx'

export type CardNode = Node<Item, 'card'>

export function colorStyle(item: Item): CSSProperties {
  return { '--card-color': colorOf(item) } as CSSProperties
}

/** A node of any kind. */
export const Card = memo(function Card({ id, data: node, selected }: NodeProps<CardNode>) {
  const { board, canWrite } = useOpenCanvas()
  const isEdited = useSelected(
    board.state,
    ({ edited }) => edited?.of === 'nodes' && edited.id === id,
  )
  const kind = kindOf(node)
  const label = textOf(node, 'label')
  const isFar = useViewportStore(({ transform: [, , zoom] }) => zoom < readableZoomMin)
  const name = isFar ? noteNameOf(node) : null
  return (
    <>
      <div className={`canvas-card is-${kind}`} style={colorStyle(node)}>
        {isEdited && kind === 'text' ? (
          <Field of="nodes" id={id} name="text" />
        ) : name !== null ? (
          <div className="canvas-name">
            <span dir="auto">{name}</span>
          </div>
        ) : (
          <Content markdown={markdownOf(node)} isSelected={selected} />
        )}
        {kind === 'group' && (canWrite || label !== '') ? (
          <div className="canvas-group-label" dir="auto">
            {isEdited ? <Field of="nodes" id={id} name="label" /> : label}
          </div>
        ) : null}
      </div>
      {canWrite && selected ? (
        <NodeResizer
          minWidth={cardSizeMin}
          minHeight={cardSizeMin}
          onResize={(_, { x, y, width, height }) =>
            board.drag(new Map([[id, { x, y, width, height }]]))
          }
          onResizeEnd={board.endDrag}
        />
      ) : null}
      {Object.values(Position).map((side) => (
        <Handle key={side} id={side} type="source" position={side} isConnectable={canWrite} />
      ))}
    </>
  )
})

interface ContentProps {
  readonly markdown: string
  readonly isSelected: boolean
}

function Content({ markdown, isSelected }: ContentProps) {
  const { path, ports } = useOpenCanvas()
  const box = useRef<HTMLDivElement>(null)
  const [overflows, setOverflows] = useState(false)
  // A large canvas draws only the cards that have come into view.
  const [isSeen, setSeen] = useState(isSelected)
  useEffect(() => {
    if (isSeen || box.current === null) return
    const observer = new IntersectionObserver((entries) =>
      setSeen(entries.some(({ isIntersecting }) => isIntersecting)),
    )
    observer.observe(box.current)
    return () => observer.disconnect()
  }, [isSeen])
  useEffect(() => {
    if (!isSeen) return
    const content = cardContent(markdown, path, 'tab', ports)
    box.current?.replaceChildren(content.element)
    return content.destroy
  }, [isSeen, markdown, path, ports])
  return (
    <div
      ref={box}
      // The wheel moves the canvas, except over a selected card that has more to show.
      className={classes('canvas-content', isSelected && overflows && 'nowheel')}
      onPointerEnter={({ currentTarget: { scrollHeight, clientHeight } }) =>
        setOverflows(scrollHeight > clientHeight)
      }
    />
  )
}
