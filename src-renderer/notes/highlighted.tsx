import type { ReactNode } from 'react'
import type { Span } from '../../src-shared/markdown/span.ts'
import { type Highlight, matchesOf } from '../../src-shared/notes/search-matches.ts'

/** Highlights the search terms in the text. */
export function highlightMatches(text: string, highlights: readonly Highlight[]): ReactNode[] {
  return highlightSpans(text, matchesOf(highlights, text))
}

/** `spans` are in order. */
export function highlightSpans(text: string, spans: readonly Span[]): ReactNode[] {
  const parts: ReactNode[] = []
  let at = 0
  for (const { from, to } of spans) {
    parts.push(text.slice(at, from), <mark key={from}>{text.slice(from, to)}</mark>)
    at = to
  }
  return [...parts, text.slice(at)]
}
