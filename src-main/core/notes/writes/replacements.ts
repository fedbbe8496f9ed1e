/** Applies replacements of text ranges to a document, as one pending change. */
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { asMarkdown, sourceEdits } from '../../../../src-shared/canvas/projection.ts'
import { disjointEdits, type Edit as TextEdit } from '../../../../src-shared/markdown/edits.ts'
import { diffLines } from '../../../../src-shared/merging/diff.ts'
import { normalize, type Section } from '../../../../src-shared/notes/replicated/splice.ts'
import { type Document, dataKindOfDocument } from '../../../logic/edits/document.ts'
import { pushEdit } from './based-edit.ts'
import type { Edited } from './planned-edit.ts'

/** `edits` may be in any order. Of two that overlap, the first is made. */
export function withTextEdits(document: Document, edits: readonly TextEdit[], at: string): Edited {
  if (edits.length === 0) return ok(document)
  const sections: Section[] = []
  let end = 0
  for (const { from, to, insert } of disjointEdits(edits)) {
    sections.push(from - end, [to - from, insert])
    end = to
  }
  const changes = normalize([...sections, document.text.length - end])
  return pushEdit(document, { changes }, at)
}

/** The document's Markdown: its text, or the cards of a canvas. */
export function markdownOfDocument(document: Document): string {
  return asMarkdown(dataKindOfDocument(document), document.text)
}

/** Like `withTextEdits`, for edits of `markdownOfDocument`. */
export function withMarkdownEdits(
  document: Document,
  edits: readonly TextEdit[],
  at: string,
): Edited {
  return withTextEdits(
    document,
    sourceEdits(dataKindOfDocument(document), document.text, edits),
    at,
  )
}

/** The edits that turn one text into the other, by whole lines. */
export function lineEdits(before: string, after: string): readonly TextEdit[] {
  return diffLines(before, after).map(({ from, to, otherFrom, otherTo }) => ({
    from,
    to,
    insert: after.slice(otherFrom, otherTo),
  }))
}
