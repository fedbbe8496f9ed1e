/** Where nodes and edges lie. Coordinates are absolute, and y grows downwards. */
import { type Item, textOf } from './canvas.ts'

export interface Point {
  readonly x: number
  readonly y: number
}

export interface Box extends Point {
  readonly width: number
  readonly height: number
}

export const sides = ['top', 'right', 'bottom', 'left'] as const
export type Side = (typeof sides)[number]

/** Of a new text card, and of a node that does not say. */
export const cardSize = { width: 260, height: 80 } as const

/** Larger numbers are shown as this one, since a browser cannot lay them out. */
export const coordinateMax = 10_000_000

/** Below this scale no text can be read, and the cards of notes show only their names. */
export const readableZoomMin = 0.16

const arrowLength = 14

const outwards: Readonly<Record<Side, Point>> = {
  top: { x: 0, y: -1 },
  right: { x: 1, y: 0 },
  bottom: { x: 0, y: 1 },
  left: { x: -1, y: 0 },
}

export function boxOf(node: Item): Box {
  const numberAt = (key: string): number =>
    Math.max(-coordinateMax, Math.min(coordinateMax, Number(textOf(node, key)) || 0))
  return {
    x: numberAt('x'),
    y: numberAt('y'),
    width: Math.abs(numberAt('width')) || cardSize.width,
    height: Math.abs(numberAt('height')) || cardSize.height,
  }
}

export function contains(outer: Box, inner: Box): boolean {
  return (
    outer.x <= inner.x &&
    outer.y <= inner.y &&
    inner.x + inner.width <= outer.x + outer.width &&
    inner.y + inner.height <= outer.y + outer.height
  )
}

/** The smallest box around at least one box, with a margin. */
export function around(boxes: readonly Box[], margin: number): Box {
  const least = (of: (box: Box) => number): number =>
    boxes.reduce((min, box) => Math.min(min, of(box)), Number.POSITIVE_INFINITY)
  const x = least((box) => box.x) - margin
  const y = least((box) => box.y) - margin
  const right = -least((box) => -box.x - box.width) + margin
  const bottom = -least((box) => -box.y - box.height) + margin
  return { x, y, width: right - x, height: bottom - y }
}

export function centerOf({ x, y, width, height }: Box): Point {
  return { x: x + width / 2, y: y + height / 2 }
}

/** The side of the box that faces the point. */
export function sideTowards(box: Box, point: Point): Side {
  const center = centerOf(box)
  const across = (point.x - center.x) / box.width
  const down = (point.y - center.y) / box.height
  if (Math.abs(across) >= Math.abs(down)) return across < 0 ? 'left' : 'right'
  return down < 0 ? 'top' : 'bottom'
}

/** The middle of one side. */
function anchorOf(box: Box, side: Side): Point {
  const { x, y } = centerOf(box)
  const out = outwards[side]
  return { x: x + (out.x * box.width) / 2, y: y + (out.y * box.height) / 2 }
}

export interface Route {
  /** SVG paths: the curve, and the heads of its arrows. */
  readonly line: string
  readonly heads: string
  readonly middle: Point
  /** About as far as the curve swings out from its ends. */
  readonly reach: readonly Point[]
}

/** How an edge runs between the boxes of its nodes. */
export function routeOf(edge: Item, from: Box, to: Box): Route {
  const start = endOf(from, to, edge.fromSide, edge.fromEnd === 'arrow')
  const end = endOf(to, from, edge.toSide, edge.toEnd !== 'none')
  const distance = Math.hypot(end.point.x - start.point.x, end.point.y - start.point.y)
  const bend = from === to ? 80 : Math.min(150, distance / 2)
  const first = movePoint(start.point, start.out, bend)
  const second = movePoint(end.point, end.out, bend)
  const halfway = (axis: keyof Point): number =>
    (start.point[axis] + 3 * first[axis] + 3 * second[axis] + end.point[axis]) / 8
  return {
    line: `M${pairs(start.point)}C${pairs(first, second, end.point)}`,
    heads: start.head + end.head,
    middle: { x: halfway('x'), y: halfway('y') },
    reach: [start, end].map(({ point, out }) => movePoint(point, out, bend / 2)),
  }
}

function endOf(box: Box, other: Box, stored: unknown, hasArrow: boolean) {
  const side = sides.find((each) => each === stored) ?? sideTowards(box, centerOf(other))
  const out = outwards[side]
  const tip = anchorOf(box, side)
  if (!hasArrow) return { point: tip, out, head: '' }
  const point = movePoint(tip, out, arrowLength)
  const across = { x: out.y, y: out.x }
  const wings = [
    movePoint(point, across, arrowLength / 2),
    movePoint(point, across, -arrowLength / 2),
  ]
  return { point, out, head: `M${pairs(tip, ...wings)}Z` }
}

function movePoint({ x, y }: Point, direction: Point, length: number): Point {
  return { x: x + direction.x * length, y: y + direction.y * length }
}

function pairs(...points: readonly Point[]): string {
  return points.map(({ x, y }) => `${x},${y}`).join(' ')
}
