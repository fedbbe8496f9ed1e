import type { Span } from '../../../src-shared/markdown/span.ts'
import { highlightSpans } from '../../notes/highlighted.tsx'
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
      {highlightSpans(escapeBidi(text), spans)}
    </blockquote>
  )
}
