/** Finds the ranges of search words in a text, for highlighting. */
import { applyEdits, spansBefore } from '../markdown/edits.ts'
import { markupOf } from '../markdown/plain-text.ts'
import type { Span } from '../markdown/span.ts'

/** Sorted by position. Of overlapping matches, the first is kept. */
export function matchesOf(patterns: readonly RegExp[], text: string): readonly Span[] {
  return disjoint(
    patterns.flatMap((word) =>
      [...text.matchAll(new RegExp(word, 'giu'))].map(({ index, 0: { length } }) => {
        return { from: index, to: index + length }
      }),
    ),
  )
}

/** Like `matchesOf`, and also the ranges of the source that read as the words once the marks are hidden. */
export function matchesInMarkdown(patterns: readonly RegExp[], text: string): readonly Span[] {
  if (patterns.length === 0) return []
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
