import type { ReactNode } from 'react'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import './answers.css'

/** A quotation from a note. `spans` are in order, and are highlighted. */
export function MarkedText({
  text,
  spans,
}: {
  readonly text: string
  readonly spans: readonly Span[]
}) {
  return (
    <blockquote className="answer-text" dir="auto">
      {highlightSpans(text, spans)}
    </blockquote>
  )
}

export function highlightSpans(text: string, spans: readonly Span[]): ReactNode[] {
  const parts: ReactNode[] = []
  let at = 0
  for (const { from, to } of spans) {
    parts.push(
      escapeBidi(text.slice(at, from)),
      <mark key={from}>{escapeBidi(text.slice(from, to))}</mark>,
    )
    at = to
  }
  return [...parts, escapeBidi(text.slice(at))]
}
