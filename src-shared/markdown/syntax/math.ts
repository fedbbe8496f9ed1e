import { tags } from '@lezer/highlight'
import type { BlockContext, InlineContext, Line, MarkdownConfig } from '@lezer/markdown'
import { matchAt } from './matching.ts'
import { consumePairedBlock, hasOpenMark, pairedText } from './paired-blocks.ts'

const mark = '$$'
/** A non-space just inside each dollar sign and no digit after the second, so that prices are not math. */
const inline = /\$(?!\s)(?:[^$\\`]|\\[\s\S]){1,2048}(?<!\s)\$(?!\d)/y
const display = /\$\$(?:[^$\\`]|\\[\s\S]|\$(?!\$)){1,4096}\$\$/y
const wholeLine = /^\$\$(?:[^$]|\$(?!\$)){1,4096}\$\$\s*$/

function parseInlineMath(context: InlineContext, next: number, from: number): number {
  if (next !== 36) return -1
  const size = context.char(from + 1) === 36 ? 2 : 1
  const source = matchAt(context, size === 2 ? display : inline, from)?.[0]
  if (source === undefined) return size === 2 ? from + 2 : -1
  // In `$5 for [[A$]]` or `$5 [a](b$.md)` the second sign belongs to a link.
  if (size === 1 && /\[\[[^\]]*$|\]\([^)]*$/.test(source)) return -1
  const to = from + source.length
  return context.addElement(
    context.elt(size === 2 ? 'DisplayMath' : 'InlineMath', from, to, [
      context.elt('MathMark', from, from + size),
      context.elt('MathText', from + size, to - size),
      context.elt('MathMark', to - size, to),
    ]),
  )
}

function opensBlock(context: BlockContext, line: Line): boolean {
  const text = pairedText(context, line, mark)
  // Only a mark on a line of its own reaches over empty lines: "$$ for lunch" is a sentence.
  return text !== null && (/^[ \t\r]*\n/.test(text) || !/\n[ \t\r>]*\n/.test(text))
}

/** `$x$` and `$$x$$` */
export const math: MarkdownConfig = {
  defineNodes: [
    'InlineMath',
    'DisplayMath',
    { name: 'MathBlock', block: true },
    { name: 'MathMark', style: tags.processingInstruction },
    { name: 'MathText', style: tags.monospace },
  ],
  parseInline: [{ name: 'Math', parse: parseInlineMath }],
  parseBlock: [
    {
      name: 'MathBlock',
      after: 'FencedCode',
      parse: (context, line) => {
        if (line.next !== 36) return false
        if (!wholeLine.test(line.text.slice(line.pos)) && !opensBlock(context, line)) return false
        return consumePairedBlock(context, line, {
          mark,
          node: 'MathBlock',
          markNode: 'MathMark',
          content: (_text, { from, to }) => [context.elt('MathText', from, to)],
        })
      },
      endLeaf: (context, line, leaf) => opensBlock(context, line) && !hasOpenMark(leaf, mark),
    },
  ],
}
