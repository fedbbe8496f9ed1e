import { type Extension, RangeSetBuilder } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view'
import { visibleDecorations } from './visible-decorations.ts'

/** Lays out each line right to left if it starts in a right-to-left script. */
export function lineDirections(): Extension {
  return [EditorView.perLineTextDirection.of(true), directions]
}

const rightToLeft =
  /^[^\p{L}]*[\p{sc=Hebr}\p{sc=Arab}\p{sc=Syrc}\p{sc=Thaa}\p{sc=Nkoo}\p{sc=Adlm}]/u
const line = Decoration.line({ attributes: { dir: 'rtl' } })

/** Marks that hold Latin letters: a ticked box, a callout's type, a footnote's label, a tag of HTML. */
const lettersInMarks = /^[^\p{L}[<]*(?:\[(?:[a-z]|[!^][\w|-]+)\](?!\()|<[a-z][^<>]*>)/iu

/** The words after the marks decide. */
export function isRightToLeft(text: string): boolean {
  return rightToLeft.test(text.replace(lettersInMarks, ''))
}

const directions = visibleDecorations(decorate)

function decorate({ state, visibleRanges }: EditorView): DecorationSet {
  const builder = new RangeSetBuilder<Decoration>()
  let done = -1
  for (const { from, to } of visibleRanges) {
    for (let at = Math.max(from, done + 1); at <= to; ) {
      const { from: start, to: end, text } = state.doc.lineAt(at)
      if (start > done && isRightToLeft(text.slice(0, 1_000))) builder.add(start, start, line)
      done = start
      at = end + 1
    }
  }
  return builder.finish()
}
