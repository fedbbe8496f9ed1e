/**
 * Keeps the tree of a long text small. Lezer's Markdown parser makes objects of some hundred bytes for every block and every mark of a
 * list or quote. This moves finished nodes into Lezer's buffers, where each takes eight. A reader of the tree sees the same nodes.
 */
import { type NodeSet, NodeType, Tree, TreeBuffer } from '@lezer/common'
import type { BlockContext, Element, InlineContext } from '@lezer/markdown'
import { assert } from '../basics/assert.ts'
import { afterEachLine, type Children, openBlocksOf, treeOf } from './syntax/internals.ts'

/** The text that one buffer covers, in UTF-16 units. A buffer holds 16,383 nodes, and no unit makes more than two. */
export const bufferLengthMax = 4_096
const indexMax = 0xffff

/** Makes the parse pack its finished blocks as it reads on. */
export function packBlocks(context: BlockContext): void {
  const { nodeSet } = context.parser
  /** How many children of an open block are packed. */
  const counts = new WeakMap<Children, number>()
  let packedTo = 0
  afterEachLine(context, () => {
    if (context.lineStart - packedTo < 2 * bufferLengthMax) return
    packedTo = context.lineStart
    for (const block of openBlocksOf(context)) {
      // The parser tells an empty item by its one child.
      const start = counts.get(block) ?? 1
      const children = block.children.splice(start)
      addPacked(block, { children, positions: block.positions.splice(start) }, nodeSet)
      counts.set(block, Math.max(1, block.children.length))
    }
  })
}

/** One element in place of many that follow each other. Its node is anonymous, so a cursor steps through it. */
export function packElements(context: InlineContext, elements: readonly Element[]): Element {
  const from = elements[0]?.from ?? context.offset
  const parent = context.elt('Paragraph', from, elements.at(-1)?.to ?? from, elements)
  const { children, positions, length } = treeOf(parent, context.parser.nodeSet)
  const packed = context.elt(new Tree(NodeType.none, children, positions, length), from)
  // The inline parser drops an element that is a tree, unless another one holds it.
  return Object.assign(context.elt('Paragraph', from, packed.to, [packed]), {
    type: NodeType.none.id,
  })
}

function packInside(tree: Tree, nodeSet: NodeSet): Tree {
  const packed: Children = { children: [], positions: [] }
  addPacked(packed, tree, nodeSet)
  return new Tree(tree.type, packed.children, packed.positions, tree.length)
}

function addPacked(to: Children, from: Pick<Tree, keyof Children>, nodeSet: NodeSet): void {
  let data: number[] = []
  let start = 0
  let end = 0
  const add = (child: Tree | TreeBuffer, position: number): void => {
    to.children.push(child)
    to.positions.push(position)
  }
  const finishBuffer = (): void => {
    assert(data.length <= indexMax, 'a buffer has too many nodes')
    if (data.length > 0) add(new TreeBuffer(new Uint16Array(data), end - start, nodeSet), start)
    data = []
  }
  for (const [at, child] of from.children.entries()) {
    const position = from.positions[at] ?? 0
    if (position < start || position + child.length - start > bufferLengthMax) finishBuffer()
    if (child instanceof TreeBuffer || child.length > bufferLengthMax) {
      finishBuffer()
      add(child instanceof Tree ? packInside(child, nodeSet) : child, position)
      continue
    }
    if (data.length === 0) start = position
    end = position + child.length
    write(data, child, position - start)
  }
  finishBuffer()
}

/** A node is four numbers: its type, its start, its end, and the index behind its last descendant. */
function write(data: number[], node: Tree | TreeBuffer, position: number): void {
  const index = data.length
  if (node instanceof TreeBuffer) {
    const shifts = [0, position, position, index]
    for (const value of node.buffer) data.push(value + (shifts[data.length % 4] ?? 0))
    return
  }
  const { type, children, positions, length } = node
  if (!type.isAnonymous) data.push(type.id, position, position + length, 0)
  for (const [at, child] of children.entries()) write(data, child, position + (positions[at] ?? 0))
  if (!type.isAnonymous) data[index + 3] = data.length
}
