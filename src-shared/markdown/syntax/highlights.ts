import { tags } from '@lezer/highlight'
import type { MarkdownConfig } from '@lezer/markdown'
import { isSpaceAt } from './matching.ts'

const delimiter = { resolve: 'Highlight', mark: 'HighlightMark' }

/** `==words==` */
export const highlights: MarkdownConfig = {
  defineNodes: ['Highlight', { name: 'HighlightMark', style: tags.processingInstruction }],
  parseInline: [
    {
      name: 'Highlight',
      after: 'Emphasis',
      parse: (context, next, from) => {
        if (next !== 61 || context.char(from + 1) !== 61) return -1
        if (context.char(from - 1) === 61 || context.char(from + 2) === 61) return -1
        const canOpen = !isSpaceAt(context, from + 2)
        const canClose = !isSpaceAt(context, from - 1)
        return context.addDelimiter(delimiter, from, from + 2, canOpen, canClose)
      },
    },
  ],
}
