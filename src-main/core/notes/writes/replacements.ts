/** Applies replacements of text ranges to a document, as one pending change unless they are very many. */

import { ok } from '../../../../src-shared/basics/outcome.ts'
import { asMarkdown, sourceEdits } from '../../../../src-shared/canvas/projection.ts'
import { disjointEdits, type Edit as TextEdit } from '../../../../src-shared/markdown/edits.ts'
import { diffLines } from '../../../../src-shared/merging/diff.ts'
import { sectionsMax } from '../../../../src-shared/notes/replicated/limits.ts'
import {
  type Changes,
  normalize,
  type Section,
} from '../../../../src-shared/notes/replicated/splice.ts'
import { type Document, dataKindOfDocument } from '../../../logic/edits/document.ts'
import { pushEdit } from './based-edit.ts'
import type { Edited } from './planned-edit.ts'

/** Each edit takes two sections of a change set. */
export const editsPerChangeMax = sectionsMax / 2 - 1

/** `edits` may be in any order. Of two that overlap, the first is made. */
export function withTextEdits(document: Document, edits: readonly TextEdit[], at: string): Edited {
  const left = disjointEdits(edits)
  let edited: Edited = ok(document)
  // From the end, so that the offsets of the others still hold.
  while (edited.ok && left.length > 0) {
    const changes = changesOf(left.splice(-editsPerChangeMax), edited.value.text.length)
    edited = pushEdit(edited.value, { changes }, at)
  }
  return edited
}

function changesOf(edits: readonly TextEdit[], length: number): Changes {
  const sections: Section[] = []
  let end = 0
  for (const { from, to, insert } of edits) {
    sections.push(from - end, [to - from, insert])
    end = to
  }
  return normalize([...sections, length - end])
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
