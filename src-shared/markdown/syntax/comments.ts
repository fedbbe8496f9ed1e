import { tags } from '@lezer/highlight'
import type { MarkdownConfig } from '@lezer/markdown'
import { consumePairedBlock, hasOpenMark, pairedText } from './paired-blocks.ts'

const mark = '%%'
const delimiter = { resolve: 'PercentComment', mark: 'PercentCommentMark' }

/** `%%words%%`. Links and tags inside count, so the content is parsed. */
export const comments: MarkdownConfig = {
  defineNodes: [
    { name: 'PercentComment', style: { 'PercentComment/...': tags.comment } },
    {
      name: 'PercentCommentBlock',
      block: true,
      style: { 'PercentCommentBlock/...': tags.comment },
    },
    { name: 'PercentCommentMark', style: tags.processingInstruction },
  ],
  parseInline: [
    {
      name: 'PercentComment',
      parse: (context, next, from) =>
        next === 37 && context.char(from + 1) === 37
          ? context.addDelimiter(delimiter, from, from + 2, true, true)
          : -1,
    },
  ],
  parseBlock: [
    {
      name: 'PercentCommentBlock',
      after: 'FencedCode',
      parse: (context, line) => {
        if (pairedText(context, line, mark) === null) return false
        let fence: string | null = null
        return consumePairedBlock(context, line, {
          mark,
          node: 'PercentCommentBlock',
          markNode: 'PercentCommentMark',
          content: (text, { from }) => {
            // Code in a comment is still code.
            const marks = /^\s*(`{3,}(?!.*`)|~{3,})/.exec(text)?.[1]
            if (fence === null && marks === undefined) return context.parser.parseInline(text, from)
            if (fence === null) fence = marks ?? null
            else if (marks?.startsWith(fence)) fence = null
            return []
          },
        })
      },
      endLeaf: (context, line, leaf) =>
        pairedText(context, line, mark) !== null && !hasOpenMark(leaf, mark),
    },
  ],
}
