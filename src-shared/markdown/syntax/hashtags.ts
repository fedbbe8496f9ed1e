import { tags } from '@lezer/highlight'
import type { MarkdownConfig } from '@lezer/markdown'
import { isSpaceAt, matchAt } from './matching.ts'

/** One character of a tag's name, for a pattern with the `u` flag. Emoji are made of several kinds of code points. */
const tagCharacter = String.raw`[\p{L}\p{M}\p{N}\p{Extended_Pictographic}\p{Emoji_Modifier}\p{Regional_Indicator}\u200c\u200d\u{e0020}-\u{e007f}_/-]`

/** The keycap emoji begins with `#` too. */
const hashtag = new RegExp(String.raw`#(?!\p{M})(${tagCharacter}+)`, 'uy')

/** A number such as `#42`, or a rule such as `#-----`. */
const noName = /^(?:\p{Nd}+|[_/-]+)$/u

/** `#travel/japan`, at the start of a line or after white space. */
export const hashtags: MarkdownConfig = {
  defineNodes: [{ name: 'Hashtag', style: { 'Hashtag/...': tags.labelName } }, 'HashtagMark'],
  parseInline: [
    {
      name: 'Hashtag',
      parse: (context, next, from) => {
        if (next !== 35 || !isSpaceAt(context, from - 1)) return -1
        const name = matchAt(context, hashtag, from)?.[1]
        if (name === undefined || noName.test(name)) return -1
        const mark = context.elt('HashtagMark', from, from + 1)
        return context.addElement(context.elt('Hashtag', from, from + 1 + name.length, [mark]))
      },
    },
  ],
}
