/** The changes that a user makes to a canvas. Each leaves all other items and keys as they are. */
import { type Canvas, endsOf, type Fields, type Item } from './canvas.ts'
import { kindOf } from './cards.ts'
import { type Box, boxOf, contains, type Point } from './geometry.ts'

export type Change = (canvas: Canvas) => Canvas

/** A node and an edge may have the same id. */
export interface Selection {
  readonly nodes: ReadonlySet<string>
  readonly edges: ReadonlySet<string>
}

export function selectionOf(nodes: Iterable<string>, edges: Iterable<string> = []): Selection {
  return { nodes: new Set(nodes), edges: new Set(edges) }
}

/** A new group goes to the back, other nodes to the front. */
export function adding(nodes: readonly Item[], edges: readonly Item[] = []): Change {
  const groups = nodes.filter((node) => kindOf(node) === 'group')
  const cards = nodes.filter((node) => kindOf(node) !== 'group')
  return (canvas) => ({
    ...canvas,
    nodes: [...groups, ...canvas.nodes, ...cards],
    edges: [...canvas.edges, ...edges],
  })
}

/** A key whose value is undefined is not written. */
export function setting({ nodes, edges }: Selection, fields: Fields): Change {
  return (canvas) => ({
    ...canvas,
    nodes: canvas.nodes.map((node) => (nodes.has(node.id) ? { ...node, ...fields } : node)),
    edges: canvas.edges.map((edge) => (edges.has(edge.id) ? { ...edge, ...fields } : edge)),
  })
}

export function placing(boxes: ReadonlyMap<string, Partial<Box>>): Change {
  return (canvas) => ({
    ...canvas,
    nodes: canvas.nodes.map((node) => {
      const box = boxes.get(node.id)
      return box === undefined ? node : { ...node, ...roundBox(box) }
    }),
  })
}

/** The edges of a node go with it. What lies in a group stays. */
export function removing({ nodes, edges }: Selection): Change {
  return (canvas) => ({
    ...canvas,
    nodes: canvas.nodes.filter(({ id }) => !nodes.has(id)),
    edges: canvas.edges.filter(
      (edge) => !edges.has(edge.id) && !endsOf(edge).some((id) => nodes.has(id)),
    ),
  })
}

/** The new places of these nodes, and of all that lie in a group among them. */
export function shiftNodes(
  { nodes }: Canvas,
  ids: ReadonlySet<string>,
  by: Point,
): ReadonlyMap<string, Point> {
  const groups = nodes.filter((node) => ids.has(node.id) && kindOf(node) === 'group').map(boxOf)
  const places = new Map<string, Point>()
  for (const node of nodes) {
    const box = boxOf(node)
    if (ids.has(node.id) || groups.some((group) => contains(group, box)))
      places.set(node.id, { x: box.x + by.x, y: box.y + by.y })
  }
  return places
}

/** These nodes, all that lie in a group among them, and the edges between those. */
export function excerptOf(canvas: Canvas, ids: ReadonlySet<string>): Canvas {
  const taken = shiftNodes(canvas, ids, { x: 0, y: 0 })
  return {
    nodes: canvas.nodes.filter(({ id }) => taken.has(id)),
    edges: canvas.edges.filter((edge) => endsOf(edge).every((id) => taken.has(id))),
    rest: {},
  }
}

/** The same items in another place, with new ids. */
export function copyOf({ nodes, edges }: Canvas, by: Point, newId: () => string): Canvas {
  const ids = new Map(nodes.map(({ id }) => [id, newId()]))
  return {
    nodes: nodes.map((node) => {
      const { x, y } = boxOf(node)
      return { ...node, id: ids.get(node.id) ?? node.id, ...roundBox({ x: x + by.x, y: y + by.y }) }
    }),
    edges: edges.map((edge) => {
      const [fromNode, toNode] = endsOf(edge).map((id) => ids.get(id))
      return { ...edge, id: newId(), fromNode, toNode }
    }),
    rest: {},
  }
}

/** The format has only integers. */
export function roundBox(box: Partial<Box>): Fields {
  return Object.fromEntries(Object.entries(box).map(([key, value]) => [key, Math.round(value)]))
}
