import { type Parse, parseMarkdown } from './parse.ts'
import { nameKey } from './paths.ts'
import type { Span } from './span.ts'

/** The span includes the `#`, the name does not. */
export interface InlineTag extends Span {
  readonly name: string
}

/** Headings and the fragments of links have no `#` that fits, so most texts need no parse. */
const tagSign = /(?:^|[\s>|[\]:+-]|%%)#[^\s#]/

/** Every inline tag, in the order of the text. */
export function tagsOf(text: string, parse: Parse = parseMarkdown): InlineTag[] {
  const tags: InlineTag[] = []
  if (!text.includes('#') || !tagSign.test(text)) return tags
  parse(text).iterate({
    enter: ({ name, from, to, node }) => {
      if (name === 'Hashtag') tags.push({ name: text.slice(from + 1, to), from, to })
      // The label of a link is clicked as a link.
      return (name !== 'Link' && name !== 'Image') || node.getChildren('LinkMark').length < 3
    },
  })
  return tags
}

/** The names without repetitions. Case is ignored, and the first spelling is kept. */
export function distinctTags(tags: readonly Pick<InlineTag, 'name'>[]): string[] {
  const names = new Map<string, string>()
  for (const { name } of tags) if (!names.has(nameKey(name))) names.set(nameKey(name), name)
  return [...names.values()]
}
