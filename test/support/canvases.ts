import { type Item, readCanvas, writeCanvas } from '../../src-shared/canvas/canvas.ts'

export function card(id: string, more: object = {}): Item {
  return { id, type: 'text', text: id, x: 0, y: 0, width: 250, height: 60, ...more }
}

export function fileCard(id: string, file: string, more: object = {}): Item {
  return { id, type: 'file', file, x: 0, y: 0, width: 300, height: 200, ...more }
}

export function edge(fromNode: string, toNode: string, more: object = {}): Item {
  return { id: `${fromNode}-${toNode}`, fromNode, toNode, ...more }
}

export function canvasText(nodes: readonly Item[], edges: readonly Item[] = []): string {
  return writeCanvas({ nodes, edges, rest: {} })
}

/** One key of each node. */
export function nodeValues(text: string, key = 'id'): readonly unknown[] | undefined {
  return readCanvas(text)?.nodes.map((node) => node[key])
}
