import type { SyntaxNodeRef } from '@lezer/common'
import { noteTagsMax } from './limits.ts'
import { type Parse, parseMarkdown } from './parse.ts'
import { nameKey } from './paths.ts'
import type { Span } from './span.ts'
import { eachNode } from './syntax-nodes.ts'

/** The span includes the `#`, the name does not. */
export interface InlineTag extends Span {
  readonly name: string
}

/** Headings and the fragments of links have no `#` that fits, so most texts need no parse. */
const tagSign = /(?:^|[\s>|[\]:+-]|%%)#[^\s#]/

/** Every inline tag, in the order of the text. */
export function tagsOf(text: string, parse: Parse = parseMarkdown): InlineTag[] {
  return [...eachTag(text, parse)]
}

/** The same, one at a time. */
export function* eachTag(text: string, parse: Parse = parseMarkdown): Generator<InlineTag> {
  if (!text.includes('#') || !tagSign.test(text)) return
  for (const { from, to } of eachNode(parse(text), ({ name }) => name === 'Hashtag', mayHoldTags))
    yield { name: text.slice(from + 1, to), from, to }
}

/** The label of a link is clicked as a link. */
function mayHoldTags(node: SyntaxNodeRef): boolean {
  return (
    (node.name !== 'Link' && node.name !== 'Image') || node.node.getChildren('LinkMark').length < 3
  )
}

/** The first `count` names without repetitions. Case is ignored, and the first spelling is kept. */
export function distinctTags(
  tags: Iterable<Pick<InlineTag, 'name'>>,
  count = noteTagsMax,
): string[] {
  const names = new Map<string, string>()
  for (const { name } of tags) {
    if (!names.has(nameKey(name))) names.set(nameKey(name), name)
    if (names.size === count) break
  }
  return [...names.values()]
}
