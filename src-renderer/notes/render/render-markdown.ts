/** Markdown as DOM, for embeds, previews, the clipboard, paper and files. A note's text only ever becomes text nodes. */
import type { SyntaxNode } from '@lezer/common'
import { lazyDefinitions } from '../../../src-shared/markdown/link-nodes.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import { element } from '../editor/preview/widgets.ts'
import { renderBlocks } from './blocks.ts'
import { renderInlines } from './inlines.ts'
import type { Rendering, RenderPorts } from './rendering.ts'
import './rendered.css'

export interface Rendered {
  /** A `div` of the class `rendered`. */
  readonly element: HTMLElement
  /** Resolves when formulas, diagrams, HTML and embeds have filled in. It never rejects. */
  readonly ready: Promise<void>
}

/** Front matter and comments are left out. */
export function renderMarkdown(text: string, ports: RenderPorts = {}): Rendered {
  const tree = parseMarkdown(text)
  const read = (from: number, to: number): string => text.slice(from, to)
  const footnoteDefinitions = new Map<string, SyntaxNode>()
  for (const node of tree.topNode.getChildren('FootnoteDefinition').toReversed()) {
    const label = node.getChild('FootnoteLabel')
    if (label !== null) footnoteDefinitions.set(read(label.from, label.to).toLowerCase(), node)
  }
  const definitions = lazyDefinitions(tree, read)
  const rendering: Rendering = {
    ports,
    read,
    definitions,
    footnoteDefinitions,
    pending: [],
    footnotes: [],
  }
  const root = element('div', 'rendered', renderBlocks(rendering, tree.topNode))
  if (rendering.footnotes.length + footnoteDefinitions.size > 0)
    root.append(renderFootnotes(rendering))
  return { element: root, ready: settled(rendering.pending) }
}

/** In the order of their first use, then those that nothing refers to. */
function renderFootnotes(rendering: Rendering): HTMLElement {
  const { footnotes, footnoteDefinitions, ports } = rendering
  const used = new Set(footnotes)
  for (const node of [...footnoteDefinitions.values()].toReversed()) {
    if (!used.has(node)) footnotes.push(node)
  }
  const list = element('ol', 'rendered-footnotes')
  // A footnote's text may add further footnotes to the list.
  for (const [index, node] of footnotes.entries()) {
    const isInline = node.name === 'InlineFootnote'
    const content = isInline ? [renderInlines(rendering, node)] : renderBlocks(rendering, node)
    const item = list.appendChild(element('li', '', content))
    if (ports.isDocument === true) item.id = `footnote-${index + 1}`
  }
  return list
}

/** A part may add further parts while it fills in. */
async function settled(pending: Promise<unknown>[]): Promise<void> {
  while (pending.length > 0) await Promise.allSettled(pending.splice(0))
}
