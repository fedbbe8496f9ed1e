/** The sentence around a link or a mention. */
import type { LinkContext } from '../../../src-shared/ipc/links.ts'
import { frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { isInsidePair } from '../../../src-shared/notes/replicated/splice.ts'
import { plainLine } from '../../../src-shared/notes/title.ts'

/** How much of a sentence is shown on each side, in UTF-16 units. */
const contextLengthMax = 200

/** Skips links, whose names may hold full stops. */
const sentenceEnd = /\[\[[^\]\n]*\]\]|\]\([^)\n]*\)|([.!?]["'”’)*_]*[ \t]+(?!\p{Ll})|[。！？])/gu
const placeholder = '\ufffc'

export function sentenceAround(text: string, { from, to }: Span): Span {
  const whole = (at: number) => (isInsidePair(text, at) ? at - 1 : at)
  const start = whole(Math.max(0, from - contextLengthMax))
  const before =
    text
      .slice(start, from)
      .split(/[\r\n]/)
      .at(-1) ?? ''
  const after = text.slice(to, whole(to + contextLengthMax)).split(/[\r\n]/)[0] ?? ''
  const ends = (part: string) =>
    [...part.matchAll(sentenceEnd)]
      .filter((match) => match[1] !== undefined)
      .map((match) => match.index + match[0].length)
  return {
    from: from - before.length + (ends(before).at(-1) ?? 0),
    to: to + (ends(after)[0] ?? after.length),
  }
}

/** The name of the property in which the span is a whole quoted value, as a link is. */
function propertyAround(text: string, { from, to }: Span): string | null {
  const isQuoted = /^(?:""|'')$/.test(text.charAt(from - 1) + text.charAt(to))
  const matter = isQuoted ? frontMatterOf(text) : null
  if (matter === null || to > matter.end) return null
  return matter.fields.findLast(({ nameSpan }) => nameSpan.from < from)?.key ?? null
}

export function contextOf(text: string, span: Span, match: string): LinkContext {
  const { from, to } = span
  const property = propertyAround(text, span)
  if (property !== null) return { from, to, before: `${property}: `, match, after: '' }
  const sentence = sentenceAround(text, span)
  const [head, tail] = [text.slice(sentence.from, from), text.slice(to, sentence.to)].map((part) =>
    part.replaceAll(placeholder, ''),
  )
  const [before = '', after = ''] = plainLine(head + placeholder + tail).split(placeholder)
  return { from, to, before, match, after }
}
