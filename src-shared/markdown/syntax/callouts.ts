import { tags } from '@lezer/highlight'
import type { BlockContext, Line, MarkdownConfig } from '@lezer/markdown'

const header = /^\[!([^[\]|]{1,80})((?:\|[^[\]]{0,200})?\])(?!\()([+-]?)[ \t]*/

/** The parser lists only the marks of quotes that an earlier line opened. */
function opensQuote(context: BlockContext, line: Line): boolean {
  if (context.parentType().name !== 'Blockquote') return false
  return line.text.slice(0, line.pos).split('>').length - 1 > line.markers.length
}

function parseHeader(context: BlockContext, line: Line): boolean {
  if (line.next !== 91) return false
  const text = line.text.slice(line.pos)
  const [whole, type = '', close = '', fold = ''] = header.exec(text) ?? []
  if (whole === undefined || !opensQuote(context, line)) return false
  const from = context.lineStart + line.pos
  const typeEnd = from + 2 + type.length
  const markEnd = typeEnd + close.length
  const titleStart = from + whole.length
  const title = text.slice(whole.length).trimEnd()
  const words = context.parser.parseInline(title, titleStart)
  const parts = [
    context.elt('CalloutMark', from, from + 2),
    context.elt('CalloutType', from + 2, typeEnd),
    context.elt('CalloutMark', typeEnd, markEnd),
    context.elt('CalloutFold', markEnd, markEnd + fold.length),
    context.elt('CalloutTitle', titleStart, titleStart + title.length, words),
  ].filter((part) => part.from < part.to)
  context.nextLine()
  context.addElement(context.elt('CalloutHeader', from, from + text.length, parts))
  return true
}

/** `> [!tip]- Title`. A callout stays a `Blockquote`, so that whatever handles quotes handles it too. */
export const callouts: MarkdownConfig = {
  defineNodes: [
    { name: 'CalloutHeader', block: true },
    { name: 'CalloutMark', style: tags.processingInstruction },
    { name: 'CalloutType', style: tags.labelName },
    { name: 'CalloutFold', style: tags.processingInstruction },
    'CalloutTitle',
  ],
  parseBlock: [{ name: 'CalloutHeader', after: 'FencedCode', parse: parseHeader }],
}
