/** Where a new node goes, so that it hides no other. */
import type { Item } from './canvas.ts'
import { kindOf } from './cards.ts'
import { type Box, boxOf } from './geometry.ts'

/** `wanted` if that is free, else the nearest free place in its row or column, `gap` from a neighbor. A group that has room for it is no obstacle. */
export function freePlace(nodes: readonly Item[], wanted: Box, gap: number): Box {
  const hasRoom = ({ width, height }: Box): boolean =>
    width > wanted.width && height > wanted.height
  const taken = nodes.filter((node) => kindOf(node) !== 'group' || !hasRoom(boxOf(node))).map(boxOf)
  const row = taken.filter((box) => sharesRow(box, wanted))
  const column = taken.filter((box) => sharesColumn(box, wanted))
  const obstacles = [...row, ...column]
  const distance = ({ x, y }: Box): number => Math.hypot(x - wanted.x, y - wanted.y)
  const isFree = (place: Box): boolean => !obstacles.some((box) => overlaps(box, place))
  const places = [
    wanted,
    ...row.map((box) => ({ ...wanted, x: box.x + box.width + gap })),
    ...column.map((box) => ({ ...wanted, y: box.y + box.height + gap })),
    ...row.map((box) => ({ ...wanted, x: box.x - wanted.width - gap })),
    ...column.map((box) => ({ ...wanted, y: box.y - wanted.height - gap })),
  ]
  return places.sort((a, b) => distance(a) - distance(b)).find(isFree) ?? wanted
}

export function overlaps(a: Box, b: Box): boolean {
  return sharesRow(a, b) && sharesColumn(a, b)
}

function sharesRow(a: Box, b: Box): boolean {
  return a.y < b.y + b.height && b.y < a.y + a.height
}

function sharesColumn(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width
}
