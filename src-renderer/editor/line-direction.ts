import type { Extension } from '@codemirror/state'
import { Decoration, EditorView } from '@codemirror/view'
import { byLine, visibleDecorations } from './visible-decorations.ts'

const rightToLeft =
  /^[^\p{L}]*[\p{sc=Hebr}\p{sc=Arab}\p{sc=Syrc}\p{sc=Thaa}\p{sc=Nkoo}\p{sc=Adlm}]/u
const line = Decoration.line({ attributes: { dir: 'rtl' } })

/** Marks that hold Latin letters: a ticked box, a callout's type, a footnote's label, a tag of HTML. */
const lettersInMarks = /^[^\p{L}[<]*(?:\[(?:[a-z]|[!^][\w|-]+)\](?!\()|<[a-z][^<>]*>)/iu

/** Decided by the line's text, ignoring its Markdown marks. */
export function isRightToLeft(text: string): boolean {
  return rightToLeft.test(text.replace(lettersInMarks, ''))
}

/** Lays out each line right to left if it starts in a right-to-left script. */
export const lineDirections: Extension = [
  EditorView.perLineTextDirection.of(true),
  visibleDecorations(
    byLine(({ from, text }) => (isRightToLeft(text.slice(0, 1_000)) ? line.range(from) : null)),
  ),
]
