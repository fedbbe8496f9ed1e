import type { Tree } from '@lezer/common'
import { frontMatterOf } from './front-matter.ts'
import { frontMatterLinksOf } from './front-matter-links.ts'
import { eachHtmlLink } from './html.ts'
import { noteLinksMax } from './limits.ts'
import type { MarkdownLink } from './link.ts'
import { type Definitions, definitionAt, lazyDefinitions, linkAt } from './link-nodes.ts'
import { type Parse, parseMarkdown, parseOnce } from './parse.ts'
import type { Read } from './span.ts'
import { eachNode } from './syntax-nodes.ts'

export type { MarkdownLink } from './link.ts'
export { type Definitions, linkAt } from './link-nodes.ts'

const linkSign = /\[\[|\][(:]|(?:src|href|poster|data)\s{0,80}=/gi
const linkNodes = new Set(['WikiLink', 'WikiEmbed', 'Link', 'Image', 'LinkReference'])
const htmlNodes = new Set(['HTMLTag', 'HTMLBlock'])

/**
 * Every link in the order of the text, external ones and file values too. Bare addresses are not listed. A note can have more than a
 * million, which do not fit into memory together: see `eachLink`.
 */
export function linksOf(text: string, parse: Parse = parseMarkdown): MarkdownLink[] {
  return [...eachLink(text, parse)]
}

/** The same, one at a time. */
export function* eachLink(text: string, parse: Parse = parseMarkdown): Generator<MarkdownLink> {
  yield* frontMatterLinksOf(text)
  linkSign.lastIndex = frontMatterOf(text)?.end ?? 0
  if (!linkSign.test(text)) return
  const tree = parse(text)
  const read: Read = (from, to) => text.slice(from, to)
  const definitions = lazyDefinitions(tree, read)
  let used: ReadonlySet<number> | undefined
  for (const node of eachNode(tree, ({ name }) => linkNodes.has(name) || htmlNodes.has(name))) {
    if (htmlNodes.has(node.name)) {
      yield* eachHtmlLink(read(node.from, node.to), node.from)
      continue
    }
    const link = linkAt(node.node, read, definitions) ?? definitionAt(node.node, read)
    if (link === null) continue
    if (link.isLoose && link.kind === 'reference') {
      used ??= usedDefinitionsIn(tree, read, definitions)
      if (used.has(link.destinationSpan.from)) continue
    }
    yield link
  }
}

/** Where their destinations begin. */
function usedDefinitionsIn(tree: Tree, read: Read, definitions: Definitions): ReadonlySet<number> {
  const used = new Set<number>()
  for (const { node } of eachNode(tree, ({ name }) => name === 'Link' || name === 'Image')) {
    const link = linkAt(node, read, definitions)
    if (link?.kind === 'reference') used.add(link.destinationSpan.from)
  }
  return used
}

/** One more than `noteLinksMax` at most, to tell whether there are more. */
export function firstLinksOf(text: string, parse: Parse = parseMarkdown): MarkdownLink[] {
  return eachLink(text, parse)
    .take(noteLinksMax + 1)
    .toArray()
}

/** Every link, for several passes. More than `noteLinksMax` are found anew in each. `first` may come from another thread. */
export function allLinksOf(
  text: string,
  parse: Parse = parseOnce(),
  first = firstLinksOf(text, parse),
): Iterable<MarkdownLink> {
  return first.length <= noteLinksMax ? first : linksAnew(text, parse)
}

/** Whether the result of `allLinksOf` is held in memory. */
export function areHeld(links: Iterable<MarkdownLink>): links is readonly MarkdownLink[] {
  return Array.isArray(links)
}

function linksAnew(text: string, parse: Parse): Iterable<MarkdownLink> {
  return { [Symbol.iterator]: () => eachLink(text, parse) }
}
