import { frontMatterOf } from './front-matter.ts'
import { frontMatterLinksOf } from './front-matter-links.ts'
import { htmlLinksIn } from './html.ts'
import type { MarkdownLink } from './link.ts'
import { definitionAt, lazyDefinitions, linkAt } from './link-nodes.ts'
import { type Parse, parseMarkdown } from './parse.ts'
import type { Read } from './span.ts'

export type { MarkdownLink } from './link.ts'
export { type Definitions, linkAt } from './link-nodes.ts'

const linkSign = /\[\[|\][(:]|(?:src|href|poster|data)\s{0,80}=/gi
const linkNodes = new Set(['WikiLink', 'WikiEmbed', 'Link', 'Image', 'LinkReference'])

/** Every link in the order of the text, external ones and file values too. Bare addresses are not listed. */
export function linksOf(text: string, parse: Parse = parseMarkdown): MarkdownLink[] {
  const links = frontMatterLinksOf(text)
  linkSign.lastIndex = frontMatterOf(text)?.end ?? 0
  if (!linkSign.test(text)) return links
  const tree = parse(text)
  const read: Read = (from, to) => text.slice(from, to)
  const definitions = lazyDefinitions(tree, read)
  tree.iterate({
    enter: (node) => {
      if (linkNodes.has(node.name)) {
        const link = linkAt(node.node, read, definitions) ?? definitionAt(node.node, read)
        if (link !== null) links.push(link)
      } else if (node.name === 'HTMLTag' || node.name === 'HTMLBlock') {
        for (const link of htmlLinksIn(read(node.from, node.to), node.from)) links.push(link)
      }
    },
  })
  const used = new Set(links.flatMap((link) => (link.isLoose ? [] : link.destinationSpan.from)))
  return links.filter((link) => !link.isLoose || !used.has(link.destinationSpan.from))
}
