import { tags } from '@lezer/highlight'
import type { InlineContext, MarkdownConfig } from '@lezer/markdown'
import { matchAt } from './matching.ts'

/** In UTF-16 units. Anything longer between the brackets is text. */
export const wikiLinkLengthMax = 2_048

/** Single brackets may stand inside in pairs, as in `[[Minutes [draft]]]`. */
const wikiLink = new RegExp(
  String.raw`(!?\[\[)((?:[^[\]\n]|(?<!\[)\[[^[\]\n]{0,200}\]){1,${wikiLinkLengthMax}})\]\]`,
  'y',
)

function parseWikiLink(context: InlineContext, next: number, from: number): number {
  if ((next !== 91 && next !== 33) || context.char(from + 1) !== 91) return -1
  const [whole, opening = '', inner = ''] = matchAt(context, wikiLink, from) ?? []
  if (whole === undefined) return -1
  const bar = /\\?\|/.exec(inner)
  const destination = inner.slice(0, bar?.index)
  if (destination.trim() === '') return -1
  const hash = destination.indexOf('#')
  const start = from + opening.length
  const end = start + destination.length
  const targetEnd = hash < 0 ? end : start + hash
  const labelStart = end + (bar?.[0].length ?? 0)
  const to = from + whole.length
  const parts = [
    context.elt('WikiMark', from, start),
    context.elt('WikiTarget', start, targetEnd),
    context.elt('WikiSubpath', targetEnd, end),
    context.elt('WikiMark', end, labelStart),
    context.elt('WikiLabel', labelStart, to - 2),
    context.elt('WikiMark', to - 2, to),
  ].filter((part) => part.from < part.to)
  return context.addElement(context.elt(next === 33 ? 'WikiEmbed' : 'WikiLink', from, to, parts))
}

/** `[[Note#Part|words]]` and `![[Note]]`. Nothing inside is Markdown. */
export const wikiLinks: MarkdownConfig = {
  defineNodes: [
    { name: 'WikiLink', style: { 'WikiLink/...': tags.link } },
    { name: 'WikiEmbed', style: { 'WikiEmbed/...': tags.link } },
    { name: 'WikiMark', style: tags.processingInstruction },
    'WikiTarget',
    'WikiSubpath',
    'WikiLabel',
  ],
  parseInline: [{ name: 'WikiLink', before: 'Link', parse: parseWikiLink }],
}
