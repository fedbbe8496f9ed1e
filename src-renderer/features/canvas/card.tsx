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
import { createStore, useSelected, useStore } from '../../ui/store.ts'
import { cardSizeMin } from './board.ts'
import { useOpenCanvas } from './board-context.ts'
import { cardContent } from './card-content.ts'
import { CardEditor } from './card-editor.tsx'
import { LabelField } from './label-field.tsx'
import { useCardTasks } from './use-card-tasks.ts'

export type CardNode = Node<Item, 'card'>

/** A card that is farther outside the window is not painted, in CSS pixels. */
const paintedMargin = 400
/** Below this zoom a letter is about one pixel high, and a text card is only a box. */
const textZoomMin = 0.08

const windowSize = createStore({ width: innerWidth, height: innerHeight })
addEventListener('resize', () => windowSize.set({ width: innerWidth, height: innerHeight }))

export function colorStyle(item: Item): CSSProperties {
  return { '--card-color': colorOf(item) } as CSSProperties
}

/** A node of any kind. */
export const Card = memo(function Card(props: NodeProps<CardNode>) {
  const {
    id,
    data: node,
    selected,
    positionAbsoluteX: x,
    positionAbsoluteY: y,
    width = 0,
    height = 0,
  } = props
  const { board, canWrite } = useOpenCanvas()
  const isEdited = useSelected(
    board.state,
    ({ edited }) => edited?.of === 'nodes' && edited.id === id,
  )
  const kind = kindOf(node)
  const label = textOf(node, 'label')
  const isFar = useViewportStore(({ transform: [, , zoom] }) => zoom < readableZoomMin)
  const name = isFar ? noteNameOf(node) : null
  const room = useStore(windowSize)
  // Each painted card adds to the cost of every frame, and so of every key.
  const isNear = useViewportStore(
    ({ transform: [left, top, zoom] }) =>
      overlaps(left + x * zoom, width * zoom, room.width) &&
      overlaps(top + y * zoom, height * zoom, room.height),
  )
  const isTiny = useViewportStore(({ transform: [, , zoom] }) => zoom < textZoomMin)
  const isPainted = isNear || selected || isEdited
  return (
    <>
      <div className={`canvas-card is-${kind}`} style={colorStyle(node)} hidden={!isPainted}>
        {isEdited && kind === 'text' ? (
          <CardEditor id={id} />
        ) : name !== null ? (
          <div className="canvas-name">
            <span dir="auto">{name}</span>
          </div>
        ) : isTiny && kind === 'text' ? null : (
          <Content id={id} markdown={markdownOf(node)} isSelected={selected} isShown={isPainted} />
        )}
        {kind === 'group' && (canWrite || label !== '') ? (
          <div className="canvas-group-label" dir="auto">
            {isEdited ? <LabelField of="nodes" id={id} /> : label}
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

function overlaps(start: number, length: number, room: number): boolean {
  return start + length > -paintedMargin && start < room + paintedMargin
}

interface ContentProps {
  readonly id: string
  readonly isShown: boolean
  readonly markdown: string
  readonly isSelected: boolean
}

function Content({ id, markdown, isSelected, isShown }: ContentProps) {
  const { path, ports } = useOpenCanvas()
  const tasks = useCardTasks(id, markdown)
  const box = useRef<HTMLDivElement>(null)
  const [overflows, setOverflows] = useState(false)
  // A large canvas draws only the cards that have come into view.
  const [isSeen, setSeen] = useState(isShown)
  if (isShown && !isSeen) setSeen(true)
  useEffect(() => {
    if (!isSeen) return
    const content = cardContent(markdown, path, 'tab', ports, tasks)
    box.current?.replaceChildren(content.element)
    return content.destroy
  }, [isSeen, markdown, path, ports, tasks])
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
