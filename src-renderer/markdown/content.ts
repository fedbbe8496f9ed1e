/** Walks the children of a node, and hands each to its construct. */
import type { SyntaxNode } from '@lezer/common'
import { linkAt } from '../../src-shared/markdown/links.ts'
import { element } from './element.ts'
import { inlineTag } from './html.ts'
import { childrenOf, type Rendering, sourceOf } from './rendering.ts'

/** A block that no construct takes shows its source, so that no words are lost. */
export function renderBlocks(rendering: Rendering, parent: SyntaxNode): readonly (Node | string)[] {
  return childrenOf(parent).flatMap((node) => {
    const made = rendering.html(node)
    if (made !== undefined) return made ?? []
    return node.type.is('Block') ? element('p', '', sourceOf(rendering, node)) : []
  })
}

/** The inline content of a node, or of its part between two positions. A note's line breaks are kept, as in the editor. */
export function renderInlines(
  rendering: Rendering,
  parent: SyntaxNode,
  from = parent.from,
  to = parent.to,
): DocumentFragment {
  const fragment = document.createDocumentFragment()
  /** The HTML tags that are open, innermost last. */
  const open: { name: string; node: HTMLElement }[] = []
  const append = (part: Node | string): void => (open.at(-1)?.node ?? fragment).append(part)
  let at = from
  const appendText = (end: number): void => {
    const lines = rendering.read(at, end).split('\n')
    for (const [index, line] of lines.entries()) {
      if (index > 0) append(rendering.ports.isWrapped === true ? ' ' : element('br'))
      if (line !== '') append(index > 0 ? line.replace(/^[ \t]+/, '') : line)
    }
  }
  for (const node of childrenOf(parent)) {
    if (node.from < at || node.to > to) continue
    appendText(node.from)
    const loose = node.name === 'Image' ? linkAt(node, rendering.read, rendering.definitions) : null
    at = loose?.to ?? node.to
    const tag = node.name === 'HTMLTag' ? inlineTag(rendering, sourceOf(rendering, node)) : null
    if (tag === null) append(renderInline(rendering, node))
    else if (tag.kind !== 'close') append(tag.node)
    if (tag?.kind === 'open') open.push(tag)
    const closed = tag?.kind === 'close' ? open.findLastIndex(({ name }) => name === tag.name) : -1
    if (closed >= 0) open.length = closed
  }
  appendText(to)
  return fragment
}

function renderInline(rendering: Rendering, node: SyntaxNode): Node | string {
  const made = rendering.html(node)
  if (made !== undefined) return made ?? ''
  return /Mark(?:er)?$/.test(node.name) ? '' : sourceOf(rendering, node)
}
