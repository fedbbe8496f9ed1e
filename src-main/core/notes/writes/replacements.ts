/** Applies replacements of text ranges to a document, as one pending change unless they are very many. */

import { ok } from '../../../../src-shared/basics/outcome.ts'
import { asMarkdown, sourceEdits } from '../../../../src-shared/canvas/projection.ts'
import { disjointEdits, type Edit as TextEdit } from '../../../../src-shared/markdown/edits.ts'
import { changesOf, diffLines } from '../../../../src-shared/merging/diff.ts'
import { bodyBytesMax, sectionsMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { type Document, dataKindOfDocument } from '../../../logic/edits/document.ts'
import { pushEdit } from './based-edit.ts'
import type { Edited } from './planned-edit.ts'

/** Each edit takes two sections of a change set. */
export const editsPerChangeMax = sectionsMax / 2 - 1

/** Of more edits than this, near ones are joined. Each takes about 500 bytes on its way through outbox and log. */
export const separateEditsMax = 100_000
/** Edits are near if at most so many UTF-16 units lie between them. */
export const joinedGapMax = 64
/** The most edits that become one. */
export const joinedEditsMax = 16
/** What one change inserts, in UTF-16 units, unless it is a single edit. Each may take three bytes. */
const insertedLengthMax = bodyBytesMax / 3

/** `edits` may be in any order. Of two that overlap, the first is made. */
export function withTextEdits(document: Document, edits: readonly TextEdit[], at: string): Edited {
  const disjoint = disjointEdits(edits)
  const isJoined = disjoint.length > separateEditsMax
  const left = isJoined ? joinNear(document.text, disjoint) : disjoint
  let edited: Edited = ok(document)
  // From the end, so that the offsets of the others still hold.
  while (edited.ok && left.length > 0) {
    const count = isJoined ? countFitting(left) : editsPerChangeMax
    const changes = changesOf(left.splice(-count), edited.value.text.length)
    edited = pushEdit(edited.value, { changes }, at)
  }
  return edited
}

/** The result gives the same text as `edits`, which must be disjoint and in order. */
function joinNear(text: string, edits: readonly TextEdit[]): TextEdit[] {
  const joined: TextEdit[] = []
  let parts: string[] = []
  let first = 0
  for (const [at, { to, insert }] of edits.entries()) {
    const next = edits[at + 1]
    parts.push(insert)
    if (next !== undefined && next.from - to <= joinedGapMax && at + 1 - first < joinedEditsMax) {
      parts.push(text.slice(to, next.from))
      continue
    }
    joined.push({ from: (edits[first] as TextEdit).from, to, insert: parts.join('') })
    parts = []
    first = at + 1
  }
  return joined
}

/** How many of the last edits fit into one change; at least one. */
function countFitting(edits: readonly TextEdit[]): number {
  let length = 0
  let count = 0
  for (const { insert } of edits.slice(-editsPerChangeMax).reverse()) {
    length += insert.length
    if (count > 0 && length > insertedLengthMax) break
    count++
  }
  return count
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
