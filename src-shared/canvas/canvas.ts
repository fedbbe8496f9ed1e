/** Reads and writes JSON Canvas 1.0. Items stay as they were stored, so that unknown keys survive an edit. */
import { memoizeWeakly } from '../basics/collections.ts'
import { isFields, isWithinDepth, jsonIn } from '../basics/json.ts'

/** In UTF-16 units. */
export const canvasLengthMax = 1_000_000
/** Deeper JSON is no canvas. Whether it would overflow the stack depends on the JavaScript engine, and all devices must agree. */
export const canvasDepthMax = 500

/** A node or an edge. Its id is unique among its kind. */
export interface Item {
  readonly id: string
  readonly [key: string]: unknown
}

export interface Canvas {
  /** From the back to the front. */
  readonly nodes: readonly Item[]
  readonly edges: readonly Item[]
  /** The other keys of the file. */
  readonly rest: Fields
}

export type Fields = Readonly<Record<string, unknown>>

export const emptyCanvas: Canvas = { nodes: [], edges: [], rest: {} }

/** Null: the text is no canvas. A file without content is an empty one. */
export function readCanvas(text: string): Canvas | null {
  const data = jsonIn(text.trim() || '{}')
  if (!isFields(data) || !isWithinDepth(data, canvasDepthMax)) return null
  const { nodes: storedNodes, edges: storedEdges, ...rest } = data
  const nodes = itemsOf(storedNodes ?? [])
  const edges = itemsOf(storedEdges ?? [])
  return nodes === null || edges === null ? null : { nodes, edges: edges.map(withTextEnds), rest }
}

/** Each key in a card writes the whole canvas, of which one item is new. */
const lineOf = memoizeWeakly((item: Item) => `\t\t${JSON.stringify(item)}`)

/** In the layout that Obsidian writes: one item on each line. */
export function writeCanvas({ nodes, edges, rest }: Canvas): string {
  const list = (items: readonly Item[]): string =>
    items.length === 0 ? '[]' : `[\n${items.map(lineOf).join(',\n')}\n\t]`
  const members = [
    `"nodes":${list(nodes)}`,
    `"edges":${list(edges)}`,
    ...Object.entries(rest).map(
      ([key, value]) => `${JSON.stringify(key)}:${JSON.stringify(value)}`,
    ),
  ]
  return `{\n\t${members.join(',\n\t')}\n}`
}

/** "" for a value that is missing or no text. */
export function textOf(item: Fields, key: string): string {
  const value = item[key]
  return typeof value === 'string' || typeof value === 'number' ? String(value) : ''
}

/** The ids of the two nodes that an edge connects. */
export function endsOf(edge: Item): readonly [from: string, to: string] {
  return [textOf(edge, 'fromNode'), textOf(edge, 'toNode')]
}

/** Scripts write ids that are missing, numbers or repeated. Each such item gets one that every device derives alike. */
function itemsOf(list: unknown): readonly Item[] | null {
  if (!Array.isArray(list) || !list.every(isFields)) return null
  const stored = new Set(list.map((item) => textOf(item, 'id')))
  const counts = new Map<string, number>()
  return list.map((item) => {
    const id = textOf(item, 'id')
    let count = (counts.get(id) ?? 0) + 1
    const isOwn = count === 1 && id !== ''
    while (!isOwn && stored.has(`${id}-${count}`)) count += 1
    counts.set(id, count)
    return { ...item, id: isOwn ? id : `${id}-${count}` }
  })
}

function withTextEnds(edge: Item): Item {
  const numbers = ['fromNode', 'toNode'].filter((key) => typeof edge[key] === 'number')
  return { ...edge, ...Object.fromEntries(numbers.map((key) => [key, textOf(edge, key)])) }
}
