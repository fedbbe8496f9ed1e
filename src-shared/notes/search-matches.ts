/** Finds the ranges of search words in a text, for highlighting. */
import { applyEdits, spansBefore } from '../markdown/edits.ts'
import { markupOf } from '../markdown/plain-text.ts'
import type { Span } from '../markdown/span.ts'

/** Made by `search-regex.ts`. */
export interface SearchRegex {
  /** For a short text, such as a title. */
  test(line: string): boolean
  /** The matches, of which some may come twice. Null: the caller may pause here. */
  scan(text: string): Iterable<Span | null>
}

/** A word of a search, or its regular expression. */
export type Highlight = RegExp | SearchRegex

/** Finding each match of a regular expression may read the rest of the text. */
export const regexHighlightsMax = 200

/** Sorted by position. Of overlapping matches, the first is kept. */
export function matchesOf(patterns: readonly Highlight[], text: string): readonly Span[] {
  return disjoint(patterns.flatMap((pattern) => spansOf(pattern, text)))
}

function spansOf(pattern: Highlight, text: string): Span[] {
  if (pattern instanceof RegExp) {
    return [...text.matchAll(new RegExp(pattern, 'giu'))].map(({ index, 0: { length } }) => {
      return { from: index, to: index + length }
    })
  }
  const spans: Span[] = []
  for (const span of pattern.scan(text))
    if (span !== null && spans.push(span) === regexHighlightsMax) break
  return spans
}

/** Like `matchesOf`, and also the ranges of the source that read as the words once the marks are hidden. */
export function matchesInMarkdown(patterns: readonly Highlight[], text: string): readonly Span[] {
  // A regular expression is about the source alone.
  if (!patterns.some((pattern) => pattern instanceof RegExp)) return matchesOf(patterns, text)
  const markup = markupOf(text)
  const read = spansBefore(markup, matchesOf(patterns, applyEdits(text, markup)))
  return disjoint([...matchesOf(patterns, text), ...read])
}

function disjoint(matches: Span[]): readonly Span[] {
  let end = 0
  return matches
    .sort((a, b) => a.from - b.from || b.to - a.to)
    .filter(({ from, to }) => {
      const isFree = from >= end && to > from
      if (isFree) end = to
      return isFree
    })
}
