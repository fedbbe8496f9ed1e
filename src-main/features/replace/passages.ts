/** The parts of a note's text that a person wrote as text, and the way from an edit of one to an edit of the note. */

import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { type Item, readCanvas } from '../../../src-shared/canvas/canvas.ts'
import { kindOf } from '../../../src-shared/canvas/cards.ts'
import { storedItemsOf, stringEdits } from '../../../src-shared/canvas/stored-values.ts'
import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import { dataPartsOf, writtenPartsOf } from '../../../src-shared/drawings/words.ts'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import { frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'

export interface Passage {
  readonly text: string
  /** Takes edits that are in order, and gives one for each. */
  inSource(edits: readonly Edit[]): readonly Edit[]
}

/** In the order of the text. A base has none. */
export function passagesOf(kind: DataKind | null, text: string): readonly Passage[] {
  if (kind !== null) return kind === 'canvas' ? canvasPassages(text) : []
  return isDrawing(text) ? drawingPassages(text) : [{ text, inSource: (edits) => edits }]
}

/** A drawing's texts stand between its ids and headings, so a new text can be mistaken for those. */
export function keepsDrawing(before: string, after: string): boolean {
  const dataOf = (text: string): string =>
    dataPartsOf(text)
      .map(({ from, to }) => text.slice(from, to))
      .join('\n')
  return !isDrawing(before) || dataOf(before) === dataOf(after)
}

/** Its text cards, and the labels of groups and arrows. */
function canvasPassages(text: string): readonly Passage[] {
  const canvas = readCanvas(text)
  if (canvas === null) return []
  const nodes = storedItemsOf(text, 'nodes').map(({ values }, at) =>
    values.get(kindOf(canvas.nodes[at] as Item) === 'text' ? 'text' : 'label'),
  )
  const edges = storedItemsOf(text, 'edges').map(({ values }) => values.get('label'))
  return [...nodes, ...edges]
    .filter((span): span is Span => span !== undefined && text[span.from] === '"')
    .sort((a, b) => a.from - b.from)
    .map((span) => ({
      text: JSON.parse(text.slice(span.from, span.to)) as string,
      inSource: (edits) => stringEdits(text, span, edits),
    }))
}

function drawingPassages(text: string): readonly Passage[] {
  const bodyStart = frontMatterOf(text)?.end ?? 0
  return writtenPartsOf(text).map(({ from, to }) => {
    const part = text.slice(Math.max(from, bodyStart), to).trimStart()
    const start = to - part.length
    return {
      text: part.trimEnd(),
      inSource: (edits) =>
        edits.map((edit) => ({ ...edit, from: start + edit.from, to: start + edit.to })),
    }
  })
}
