/** A text's headings, block ids and tasks. */

import type { SyntaxNode, SyntaxNodeRef } from '@lezer/common'
import { noteTasksMax } from './limits.ts'
import { lazyDefinitions } from './link-nodes.ts'
import { type Parse, parseMarkdown } from './parse.ts'
import { plainTextOfNode } from './plain-text.ts'
import type { Read, Span } from './span.ts'
import { eachNode } from './syntax-nodes.ts'

export interface Heading extends Span {
  readonly level: number
  /** Without marks. */
  readonly text: string
}

/** The span is that of `^id`. */
export interface BlockId extends Span {
  readonly id: string
  /** The paragraph, heading, list item, list, quote or table that the id names. */
  readonly block: Span
}

/** The span reaches from the box to the end of its line. */
export interface Task extends Span {
  /** The character in the box. */
  readonly state: string
  readonly stateSpan: Span
  /** The source of the line after the box. */
  readonly text: string
}

function holdsBlocks(node: SyntaxNodeRef): boolean {
  return node.type.is('BlockContext')
}

export function headingsOf(text: string, parse: Parse = parseMarkdown): Heading[] {
  const headings: Heading[] = []
  if (!/#(?:\s|$)|[\r\n][ \t>]{0,200}(?:=+|-+)[ \t]*(?:[\r\n]|$)/.test(text)) return headings
  const tree = parse(text)
  const read: Read = (from, to) => text.slice(from, to)
  const definitions = lazyDefinitions(tree, read)
  tree.iterate({
    enter: (node) => {
      if (!/^(?:ATX|Setext)Heading/.test(node.name)) return holdsBlocks(node)
      const words = plainTextOfNode(node.node, read, definitions).replace(/\s+/g, ' ').trim()
      const to = withoutReturn(text, node.to)
      headings.push({ level: Number(node.name.at(-1)), text: words, from: node.from, to })
      return false
    },
  })
  return headings
}

export function blockIdsOf(text: string, parse: Parse = parseMarkdown): BlockId[] {
  const ids: BlockId[] = []
  if (!/\^[A-Za-z0-9-]+[ \t]*(?:[\r\n|#]|$)/.test(text)) return ids
  parse(text).iterate({
    enter: (node) => {
      const block = node.name === 'BlockId' ? blockNamedBy(node.node, text) : null
      if (block === null) return
      const { from, to } = node
      const span = { from: block.from, to: withoutReturn(text, block.to) }
      ids.push({ id: text.slice(from + 1, to), from, to, block: span })
    },
  })
  return ids
}

/** Null if the id does not end a block, as in the middle of a table. */
function blockNamedBy(id: SyntaxNode, text: string): SyntaxNode | null {
  const leaf = id.parent
  if (leaf === null) return null
  if (leaf.name === 'TableCell') {
    const row = leaf.parent
    return row?.from === id.from && row.nextSibling === null ? row.parent : null
  }
  if (!leaf.type.is('Block')) return null
  if (leaf.from === id.from) return previousBlock(leaf) ?? leaf
  // Unindented on the line after a list or a quote, the id still belongs to its last paragraph.
  if (/[\r\n]/.test(text.charAt(id.from - 1))) {
    let top = leaf
    while (top.parent?.parent) top = top.parent
    return top
  }
  return leaf.parent?.name === 'ListItem' ? leaf.parent : leaf
}

function previousBlock(node: SyntaxNode): SyntaxNode | null {
  let previous = node.prevSibling
  while (previous !== null && !previous.type.is('Block')) previous = previous.prevSibling
  return previous
}

const lineEnd = /[\r\n]|$/g

/** The first `noteTasksMax`. */
export function tasksOf(text: string, parse: Parse = parseMarkdown): Task[] {
  return eachTask(text, parse).take(noteTasksMax).toArray()
}

/** All of them, one at a time. */
export function* eachTask(text: string, parse: Parse = parseMarkdown): Generator<Task> {
  if (!/\s\[[^[\]\r\n]{1,2}\](?:\s|$)/.test(text)) return
  for (const { node } of eachNode(parse(text), ({ name }) => name === 'Task', holdsBlocks)) {
    const box = node.firstChild
    if (box === null) continue
    lineEnd.lastIndex = box.to
    const to = lineEnd.exec(text)?.index ?? text.length
    const stateSpan = { from: box.from + 1, to: box.to - 1 }
    const state = text.slice(stateSpan.from, stateSpan.to)
    const words = text.slice(box.to, to).trim()
    yield { state, stateSpan, text: words, from: box.from, to }
  }
}

function withoutReturn(text: string, to: number): number {
  return text[to - 1] === '\r' ? to - 1 : to
}
