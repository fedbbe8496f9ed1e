/** A graph prepared for drawing and listing. Nodes are named by their index. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { LinkGraph } from '../../../src-shared/ipc/links.ts'
import { searchForm } from '../../../src-shared/links/name-ranking.ts'

export interface GraphNode {
  readonly id: NoteId
  readonly title: string
  readonly outgoing: readonly number[]
  readonly incoming: readonly number[]
}

export interface GraphModel {
  readonly nodes: readonly GraphNode[]
  readonly edges: readonly number[]
  /** The best linked nodes first. */
  readonly byDegree: readonly number[]
  /** The node whose neighbors are shown; -1 in the graph of all notes. */
  readonly center: number
}

export function modelOf(graph: LinkGraph, around: NoteId | null): GraphModel {
  const nodes = graph.nodes.map(({ id, title }) => {
    return { id, title, outgoing: [] as number[], incoming: [] as number[] }
  })
  const { edges } = graph
  for (let at = 0; at < edges.length; at += 2) {
    const from = edges[at] ?? 0
    const to = edges[at + 1] ?? 0
    nodes[from]?.outgoing.push(to)
    nodes[to]?.incoming.push(from)
  }
  const byDegree = [...nodes.keys()].sort((a, b) => degreeOf(nodes[b]) - degreeOf(nodes[a]))
  return { nodes, edges, byDegree, center: nodes.findIndex(({ id }) => id === around) }
}

export function degreeOf(node: GraphNode | undefined): number {
  return node === undefined ? 0 : node.outgoing.length + node.incoming.length
}

/** Whether both have the same nodes and edges; titles may differ. */
export function hasSameShape(a: GraphModel, b: GraphModel): boolean {
  return (
    a.nodes.length === b.nodes.length &&
    a.edges.length === b.edges.length &&
    a.nodes.every(({ id }, at) => id === b.nodes[at]?.id) &&
    a.edges.every((end, at) => end === b.edges[at])
  )
}

/** The nodes whose title holds the typed words; null if nothing is typed. */
export function matchingNodes({ nodes }: GraphModel, typed: string): ReadonlySet<number> | null {
  const terms = searchForm(typed).split(/\s+/).filter(Boolean)
  if (terms.length === 0) return null
  const holdsWords = (title: string): boolean => terms.every((word) => title.includes(word))
  return new Set(nodes.flatMap(({ title }, at) => (holdsWords(searchForm(title)) ? at : [])))
}
