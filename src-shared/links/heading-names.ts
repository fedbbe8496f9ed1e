/** Names a heading in a way that outlasts edits elsewhere in its note. */
import type { Span } from '../markdown/span.ts'
import { type Heading, headingsOf } from '../markdown/structure.ts'

export interface HeadingName {
  /** The source between its marks. */
  readonly words: string
  /** How many headings before it have the same words. */
  readonly twins: number
}

export interface NamedHeading extends Heading {
  readonly name: HeadingName
  readonly wordsSpan: Span
}

export function namedHeadingsOf(text: string): readonly NamedHeading[] {
  const counts = new Map<string, number>()
  return headingsOf(text).map((heading) => {
    const wordsSpan = wordsOf(text, heading)
    const words = text.slice(wordsSpan.from, wordsSpan.to)
    const twins = counts.get(words) ?? 0
    counts.set(words, twins + 1)
    return { ...heading, name: { words, twins }, wordsSpan }
  })
}

/** Without the number signs or the underline, and without a block id. */
function wordsOf(text: string, { from, to }: Span): Span {
  const source = text.slice(from, to)
  const mark = /^#{1,6}(?:[ \t]+|$)/.exec(source)?.[0] ?? ''
  const unmarked =
    mark === ''
      ? source.slice(0, source.search(/[\r\n][^\r\n]*$/))
      : source.trimEnd().replace(/[ \t]#+$/, '')
  const { length } = unmarked
    .trimEnd()
    .replace(/[ \t]\^[a-z\d-]+$/i, '')
    .trimEnd()
  return { from: from + mark.length, to: from + Math.max(mark.length, length) }
}
