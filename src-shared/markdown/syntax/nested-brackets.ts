import { InlineContext, type MarkdownConfig } from '@lezer/markdown'
import { disableDelimiter } from './internals.ts'
import { matchAt } from './matching.ts'

const restOfLabel = /\]{1,4}(?![([])(?:[^[\]]|\[[^[\]]{0,200}\](?![([])){0,500}\](?:\(|\[[^[\]])/y

/**
 * Keeps `[Report [final]](report.pdf)` a link. Lezer takes the inner pair of brackets for a reference link, and links cannot
 * nest.
 */
export const nestedBrackets: MarkdownConfig = {
  parseInline: [
    {
      name: 'NestedBrackets',
      before: 'LinkEnd',
      parse: (context, next, position) => {
        if (next !== 93 || matchAt(context, restOfLabel, position) === null) return -1
        const inner = context.findOpeningDelimiter(InlineContext.linkStart)
        if (inner !== null) disableDelimiter(context, inner)
        return -1
      },
    },
  ],
}
