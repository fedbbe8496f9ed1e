import { tags } from '@lezer/highlight'
import type { BlockContext, InlineContext, Line, MarkdownConfig } from '@lezer/markdown'
import { matchAt } from './matching.ts'

const reference = /\[\^[^\s[\]]{1,200}\](?!\()/y
const definition = /^\[\^[^\s[\]]{1,200}\]:/
/** In UTF-16 units. A longer aside is text. */
const inlineFootnoteLengthMax = 2_048
/** How far the further paragraphs of a definition are indented. */
const indent = 4

function parseReference(context: InlineContext, next: number, from: number): number {
  // In `It worked![^1]` the exclamation mark begins no picture.
  if (next === 33 && matchAt(context, reference, from + 1) !== null) return from + 1
  const source = next === 91 ? matchAt(context, reference, from)?.[0] : undefined
  if (source === undefined) return -1
  const to = from + source.length
  return context.addElement(
    context.elt('FootnoteReference', from, to, [
      context.elt('FootnoteMark', from, from + 2),
      context.elt('FootnoteLabel', from + 2, to - 1),
      context.elt('FootnoteMark', to - 1, to),
    ]),
  )
}

/** The position of the bracket that closes the inline footnote, or -1. Inline footnotes do not nest. */
function inlineFootnoteEnd(context: InlineContext, start: number): number {
  let depth = 0
  for (let at = start; at < Math.min(context.end, start + inlineFootnoteLengthMax); at++) {
    const code = context.char(at)
    if (code === 92) at++
    else if (code === 94 && context.char(at + 1) === 91) return -1
    else if (code === 91) depth++
    else if (code === 93 && --depth < 0) return at
  }
  return -1
}

function parseInlineFootnote(context: InlineContext, next: number, from: number): number {
  if (next !== 94 || context.char(from + 1) !== 91) return -1
  const end = inlineFootnoteEnd(context, from + 2)
  // `^[a](b)` and `^[[a]]` are links behind a caret.
  if (end <= from + 2 || context.char(end + 1) === 40) return -1
  const text = context.slice(from + 2, end)
  if (/^\[[^[\]]*\]$/.test(text)) return -1
  return context.addElement(
    context.elt('InlineFootnote', from, end + 1, [
      context.elt('FootnoteMark', from, from + 2),
      ...context.parser.parseInline(text, from + 2),
      context.elt('FootnoteMark', end, end + 1),
    ]),
  )
}

function definitionLength(line: Line): number {
  return line.next === 91 ? (definition.exec(line.text.slice(line.pos))?.[0].length ?? 0) : 0
}

function parseDefinition(context: BlockContext, line: Line): false | null {
  const length = definitionLength(line)
  if (length === 0) return false
  const from = context.lineStart + line.pos
  const to = from + length
  context.startComposite('FootnoteDefinition', line.pos)
  context.addElement(context.elt('FootnoteMark', from, from + 2))
  context.addElement(context.elt('FootnoteLabel', from + 2, to - 2))
  context.addElement(context.elt('FootnoteMark', to - 2, to))
  line.moveBase(line.skipSpace(line.pos + length))
  return null
}

function continuesDefinition(_context: BlockContext, line: Line): boolean {
  if (line.next >= 0 && line.indent < line.baseIndent + indent) return false
  line.moveBaseColumn(line.baseIndent + indent)
  return true
}

/** `[^1]`, `[^1]: words` and `^[words]` */
export const footnotes: MarkdownConfig = {
  defineNodes: [
    'FootnoteReference',
    'InlineFootnote',
    { name: 'FootnoteDefinition', block: true, composite: continuesDefinition },
    { name: 'FootnoteMark', style: tags.processingInstruction },
    { name: 'FootnoteLabel', style: tags.labelName },
  ],
  parseInline: [
    { name: 'FootnoteReference', before: 'Link', parse: parseReference },
    { name: 'InlineFootnote', parse: parseInlineFootnote },
  ],
  parseBlock: [
    {
      name: 'FootnoteDefinition',
      after: 'FencedCode',
      parse: parseDefinition,
      endLeaf: (_context, line) => definitionLength(line) > 0,
    },
  ],
}
