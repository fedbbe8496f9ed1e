import type { MarkdownConfig } from '@lezer/markdown'
import { wholeText } from './whole-text.ts'

/** A backslash before CR LF. The parser is shown a space for the CR, and a backslash before a real space breaks no line. */
export const hardBreaks: MarkdownConfig = {
  parseInline: [
    {
      name: 'BackslashBeforeReturn',
      before: 'HardBreak',
      parse: (context, next, from) => {
        if (next !== 92 || context.char(from + 2) !== 10) return -1
        if (wholeText()?.read(from + 1, from + 2) !== '\r') return -1
        return context.addElement(context.elt('HardBreak', from, from + 3))
      },
    },
  ],
}
