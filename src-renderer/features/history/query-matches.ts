import type { Span } from '../../../src-shared/markdown/span.ts'
import { readDeletedQuery } from '../../../src-shared/notes/deleted-query.ts'
import { matchesOf } from '../../../src-shared/notes/search-matches.ts'

/** What to highlight in a result of the search for deleted text: the phrase, or without it the single words. */
export function queryMatches(typed: string, excerpt: string): readonly Span[] {
  const query = readDeletedQuery(typed)
  if (query === null) return []
  const phrases = matchesOf([query.phrase.pattern], excerpt)
  return phrases.length > 0 ? phrases : matchesOf(query.words, excerpt)
}
