/** GitHub's bare addresses. @lezer/markdown 1.8 ends one before a `?` or `#` that follows the host directly. */
import { Autolink, type InlineParser, type MarkdownConfig } from '@lezer/markdown'
import { matchAt } from './matching.ts'

const original = Autolink.parseInline?.[0] as InlineParser
const hostBeforeQuery = /(?:www\.|https?:\/\/)[\w.-]{1,255}(?::\d{1,5})?(?=[?#][\p{L}\p{N}/%])/uy

export const addresses: MarkdownConfig = {
  parseInline: [
    {
      ...original,
      parse: (context, next, from) => {
        const host = next === 104 || next === 119 ? matchAt(context, hostBeforeQuery, from) : null
        if (host === null) return original.parse(context, next, from)
        // The parser is shown a path there.
        const at = host.index + host[0].length
        const text = `${context.text.slice(0, at)}/${context.text.slice(at + 1)}`
        return original.parse(Object.assign(Object.create(context), { text }), next, from)
      },
    },
  ],
}
