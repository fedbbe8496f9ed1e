import { tags } from '@lezer/highlight'
import type { MarkdownConfig } from '@lezer/markdown'
import { matchAt } from './matching.ts'

const blockId = /(?<=^|\s|\]\])\^[A-Za-z0-9-]+(?=\s*$)/y

/** `^id` at the end of a block. */
export const blockIds: MarkdownConfig = {
  defineNodes: [
    { name: 'BlockId', style: { 'BlockId/...': tags.processingInstruction } },
    'BlockIdMark',
  ],
  parseInline: [
    {
      name: 'BlockId',
      parse: (context, next, from) => {
        const source = next === 94 ? matchAt(context, blockId, from)?.[0] : undefined
        if (source === undefined) return -1
        const mark = context.elt('BlockIdMark', from, from + 1)
        return context.addElement(context.elt('BlockId', from, from + source.length, [mark]))
      },
    },
  ],
}
