/** Places the nodes of a graph with d3-force. */
import {
  forceCollide,
  forceLink,
  forceManyBody,
  forceSimulation,
  forceX,
  forceY,
  type SimulationNodeDatum,
} from 'd3-force'

export interface LayoutRequest {
  /** x and y of each node; NaN for a node that has no place yet. */
  readonly positions: Float32Array
  /** Two node indexes for each edge. */
  readonly edges: readonly number[]
}

export interface Layout {
  /** Returns whether the nodes have settled. */
  step(): boolean
  positions(): Float32Array
}

/** From this many nodes on, accuracy is traded for speed. */
const largeFrom = 1_000

export function startLayout({ positions, edges }: LayoutRequest): Layout {
  const nodes: SimulationNodeDatum[] = Array.from({ length: positions.length / 2 }, (_, at) => {
    return { x: positions[2 * at] ?? Number.NaN, y: positions[2 * at + 1] ?? Number.NaN }
  })
  const links = Array.from({ length: edges.length / 2 }, (_, at) => {
    return { source: edges[2 * at] ?? 0, target: edges[2 * at + 1] ?? 0 }
  })
  const isLarge = nodes.length >= largeFrom
  const placed = nodes.filter(({ x }) => !Number.isNaN(x)).length
  const simulation = forceSimulation(nodes)
    .stop()
    // A graph that has changed a little should move a little.
    .alpha(placed > nodes.length / 2 ? 0.15 : 1)
    .alphaDecay(isLarge ? 0.06 : 0.025)
    .force('links', forceLink(links).distance(70))
    .force(
      'repel',
      forceManyBody()
        .strength(-220)
        .theta(isLarge ? 1.5 : 0.9),
    )
    .force('x', forceX().strength(0.08))
    .force('y', forceY().strength(0.08))
    .force('collide', isLarge ? null : forceCollide(20))
  return {
    step: () => simulation.tick().alpha() < 0.005,
    positions: () => {
      const result = new Float32Array(positions.length)
      for (const [at, { x = 0, y = 0 }] of nodes.entries()) result.set([x, y], 2 * at)
      return result
    },
  }
}
