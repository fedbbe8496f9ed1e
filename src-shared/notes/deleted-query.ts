/** The query of a search for deleted text. It has words and "phrases", and no operators. */
import type { Span } from '../markdown/span.ts'
import { SearchTerm } from './text-memo.ts'

export interface DeletedQuery {
  /** All of it, as it was typed. */
  readonly phrase: SearchTerm
  readonly words: readonly RegExp[]
}

/** Null if there is nothing to search for. */
export function readDeletedQuery(query: string): DeletedQuery | null {
  const terms = [...query.matchAll(/["“„]([^"“”]*)["“”](?!\S)|\S+/gu)]
    .map(([all, quoted = all]) => quoted.trim())
    .filter((term) => term !== '')
  if (terms.length === 0) return null
  const words = terms.map((term) => new SearchTerm(term).pattern)
  return { phrase: new SearchTerm(terms.join(' ')), words }
}

export function findPhrase({ phrase }: DeletedQuery, text: string): Span | null {
  const match = phrase.pattern.exec(text)
  return match && { from: match.index, to: match.index + match[0].length }
}

/** The first line that has all words, in any order: from the first of them to the last. */
export function findWords({ words }: DeletedQuery, text: string): Span | null {
  if (!words.every((word) => word.test(text))) return null
  let start = 0
  for (const line of text.split('\n')) {
    if (words.every((word) => word.test(line))) {
      const matches = words.map((word) => word.exec(line) as RegExpExecArray)
      return {
        from: start + Math.min(...matches.map(({ index }) => index)),
        to: start + Math.max(...matches.map((match) => match.index + match[0].length)),
      }
    }
    start += line.length + 1
  }
  return null
}
