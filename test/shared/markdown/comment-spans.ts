import { commentOpening, commentsIn } from '../../../src-shared/markdown/comments/signs.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'

/** The comments that `withoutComments` finds in its first pass: with their signs, in order. */
export function commentsOf(text: string): readonly Span[] {
  if (!commentOpening.test(text)) return []
  return commentsIn(text, parseMarkdown(text)).map(({ from, to }) => ({ from, to }))
}
