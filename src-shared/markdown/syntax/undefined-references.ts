import type { InlineContext, MarkdownConfig } from '@lezer/markdown'
import { disableDelimiter, openBracket } from './internals.ts'
import { matchAt } from './matching.ts'
import { wholeText } from './whole-text.ts'

const label = /\[((?:[^[\]\\]|\\.){0,999})\]([[(])?/sy
const inlineMark = /[*_~=`$<&%]/

function leaveAsText(context: InlineContext, position: number): void {
  const opening = context.char(position + 1) === 40 ? null : openBracket(context)
  if (opening === null) return
  const [, second = '', following] = matchAt(context, label, position + 1) ?? []
  if (!opening.holdsMarks && following === undefined && !inlineMark.test(second)) return
  const isDefined = wholeText()?.isDefined(second || context.slice(opening.to, position))
  if (isDefined === false) disableDelimiter(context, opening.index)
}

/**
 * Lezer takes any brackets for a reference link. Where that would take something from the text around them, as in `*a [b* c]` and
 * `[1][a](b.md)`, they are one only if their label is defined.
 */
export const undefinedReferences: MarkdownConfig = {
  parseInline: [
    {
      name: 'UndefinedReference',
      before: 'LinkEnd',
      parse: (context, next, position) => {
        if (next === 93) leaveAsText(context, position)
        return -1
      },
    },
  ],
}
