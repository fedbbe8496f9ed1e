/** Changes values of nodes within the file's JSON, so that all other bytes stay. The text must be a readable canvas. */
import type { Edit } from '../markdown/edits.ts'
import type { Span } from '../markdown/span.ts'

/** Where a node has its strings, numbers and literals, by key. A string's span includes its quotes. */
export type StoredNode = ReadonlyMap<string, Span>

const token = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{}:]|[^\s[\]{}:,"]+/g
/** Within the file's object, its list and the node. */
const nodeDepth = 3

/** In the order of `Canvas.nodes`. */
export function storedNodesOf(text: string): readonly StoredNode[] {
  return storedItemsOf(text, 'nodes').map(({ values }) => values)
}

/** Each span includes the item's braces. Of a repeated key the last counts, as in `JSON.parse`. */
export function storedItemsOf(
  text: string,
  list: 'nodes' | 'edges',
): readonly (Span & { readonly values: StoredNode })[] {
  let items: { from: number; to: number; values: Map<string, Span> }[] = []
  let depth = 0
  let isInList = false
  let key = ''
  let previous = ''
  for (const { 0: found, index } of text.matchAll(token)) {
    if (found === ':') {
      key = JSON.parse(previous) as string
      if (depth === 1) isInList = key === list
      if (depth === 1 && isInList) items = []
    } else if (found === '{' || found === '[') {
      depth++
      if (isInList && depth === nodeDepth) items.push({ from: index, to: index, values: new Map() })
    } else if (found === '}' || found === ']') {
      const item = items.at(-1)
      if (isInList && depth === nodeDepth && item !== undefined) item.to = index + 1
      depth--
    } else if (isInList && depth === nodeDepth && previous === ':') {
      items.at(-1)?.values.set(key, { from: index, to: index + found.length })
    }
    previous = found
  }
  return items
}

/** Replaces a value, or adds it behind the node's last one. */
export function valueEdit(node: StoredNode, key: string, value: string): Edit {
  const span = node.get(key)
  if (span !== undefined) return { ...span, insert: JSON.stringify(value) }
  const end = [...node.values()].reduce((last, { to }) => Math.max(last, to), 0)
  return { from: end, to: end, insert: `,${JSON.stringify(key)}:${JSON.stringify(value)}` }
}

/** Removes a key and its value, with the comma that sets them off. It takes back an addition by `valueEdit` exactly. */
export function removalEdit(text: string, value: Span): Edit {
  const keyEnd = text.lastIndexOf('"', text.lastIndexOf(':', value.from))
  const keyStart = text.lastIndexOf('"', keyEnd - 1)
  const lead = text.slice(0, keyStart).trimEnd()
  if (lead.endsWith(',')) return { from: lead.length - 1, to: value.to, insert: '' }
  return { from: keyStart, to: text.indexOf('"', value.to), insert: '' }
}

/** Turns ordered, disjoint edits of a string's value into edits of the file, which has that string at `stored`. */
export function stringEdits(text: string, stored: Span, edits: readonly Edit[]): readonly Edit[] {
  let position = stored.from + 1
  let units = 0
  const advanceTo = (offset: number): number => {
    for (; units < offset; units++) {
      if (text[position] !== '\\') position += 1
      else position += text[position + 1] === 'u' ? 6 : 2
    }
    return position
  }
  return edits.map(({ from, to, insert }) => ({
    from: advanceTo(from),
    to: advanceTo(to),
    insert: JSON.stringify(insert).slice(1, -1),
  }))
}
