/** Finds mentions: text that names a note without linking to it. */

import { dataPartsOf } from '../../../src-shared/drawings/words.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { isInside } from '../../../src-shared/markdown/syntax-nodes.ts'

/** A name in these is no prose, or could not become a link. */
const notProse =
  /^(?:Wiki|Link|Image|URL|Autolink|Hashtag|BlockId|FrontMatter|FootnoteLabel|CalloutType|HTML|Comment|Processing)|Code|Math/

/** Scripts that put no spaces between words. */
const unspaced = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]/u
const wordLetter = '[\\p{L}\\p{N}\\p{M}]'

/** Matches any of the names as whole words, ignoring case; null if there is none to look for. */
export function mentionPattern(names: readonly string[]): RegExp | null {
  const spellings = new Set(names.flatMap((name) => [name.normalize(), name.normalize('NFD')]))
  const choices = [...spellings]
    .filter((name) => /[\p{L}\p{N}]/u.test(name))
    .sort((a, b) => b.length - a.length)
    .map(RegExp.escape)
  return choices.length === 0 ? null : new RegExp(choices.join('|'), 'giu')
}

const endsInWord = new RegExp(`${wordLetter}$`, 'u')
const startsWithWord = new RegExp(`^${wordLetter}`, 'u')

export function mentionsIn(text: string, pattern: RegExp): readonly Span[] {
  const spans = [...text.matchAll(pattern)]
    .map(({ index, 0: match }) => ({ from: index, to: index + match.length }))
    .filter(({ from, to }) => {
      if (unspaced.test(text.slice(from, to))) return true
      const before = text.slice(Math.max(0, from - 2), from)
      return !endsInWord.test(before) && !startsWithWord.test(text.slice(to, to + 2))
    })
  if (spans.length === 0) return spans
  const tree = parseMarkdown(text)
  const isProse = (at: number, side: 1 | -1): boolean =>
    !isInside(tree.resolveInner(at, side), notProse)
  const data = dataPartsOf(text)
  const isData = ({ from, to }: Span) => data.some((part) => from < part.to && part.from < to)
  return spans.filter((span) => isProse(span.from, 1) && isProse(span.to, -1) && !isData(span))
}

/** In a table, the bar before a label must be escaped. */
export function isInTable(text: string, at: number): boolean {
  return isInside(parseMarkdown(text).resolveInner(at, 1), /^Table$/)
}
