/** Markdown as DOM, for embeds, previews, the clipboard, paper and files. A note's text only ever becomes text nodes. */
import { lazyDefinitions } from '../../../src-shared/markdown/link-nodes.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import { renderBlocks } from '../../markdown/content.ts'
import { element } from '../../markdown/element.ts'
import { linkWithinPage } from '../../markdown/page-links.ts'
import type { Rendering, RenderPorts } from '../../markdown/rendering.ts'
import { byNodeName } from './construct.ts'
import { constructs } from './constructs.ts'
import { footnoteList } from './footnotes.ts'

export interface Rendered {
  /** A `div` of the class `rendered`. */
  readonly element: HTMLElement
  /** The links to notes and files, unless the `link` port takes them. */
  readonly links: ReadonlyMap<HTMLElement, MarkdownLink>
  /** Resolves when formulas, diagrams, HTML and embeds have filled in. It never rejects. */
  readonly ready: Promise<void>
}

const byName = byNodeName(constructs)

/** Front matter and comments are left out. */
export function renderMarkdown(source: string, ports: RenderPorts = {}): Rendered {
  const text = source.replace(/\r\n?/g, '\n')
  const tree = parseMarkdown(text)
  const read = (from: number, to: number): string => text.slice(from, to)
  const links = new Map<HTMLElement, MarkdownLink>()
  const rendering: Rendering = {
    ports: { link: (anchor, link) => links.set(anchor, link), ...ports },
    read,
    tree,
    definitions: lazyDefinitions(tree, read),
    pending: [],
    html: (node) => {
      for (const construct of byName.get(node.name) ?? []) {
        const made = construct.html?.(rendering, node)
        if (made !== undefined) return made
      }
      return undefined
    },
  }
  const blocks = renderBlocks(rendering, tree.topNode)
  const root = element('div', 'rendered', blocks, footnoteList(rendering))
  if (ports.isDocument === true && links.size > 0) linkWithinPage(root, links)
  return { element: root, links, ready: waitForParts(rendering.pending) }
}

/** A part may add further parts while it fills in. */
async function waitForParts(pending: Promise<unknown>[]): Promise<void> {
  while (pending.length > 0) await Promise.allSettled(pending.splice(0))
}
