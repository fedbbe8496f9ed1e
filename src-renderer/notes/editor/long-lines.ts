import { type Extension, RangeSetBuilder } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view'
import { visibleDecorations } from './visible-decorations.ts'

/** A word of this many UTF-16 units is assumed to be machine-generated. */
export const wordLengthMax = 256
const longWord = new RegExp(`\\S{${wordLengthMax}}`)

/**
 * Turns off kerning and ligatures on lines with very long words. Otherwise the browser reshapes the rest of the word for every
 * wrapped row, which takes seconds for ten thousand letters.
 */
export const longLines: Extension = [
  visibleDecorations(decorate),
  EditorView.baseTheme({
    '.cm-line.cm-longWords': {
      fontKerning: 'none',
      fontVariantLigatures: 'none',
      textRendering: 'optimizeSpeed',
    },
  }),
]

const mark = Decoration.line({ class: 'cm-longWords' })

function decorate({ state, visibleRanges }: EditorView): DecorationSet {
  const builder = new RangeSetBuilder<Decoration>()
  let last = -1
  for (const { from, to } of visibleRanges) {
    for (let at = from; at <= to; ) {
      const line = state.doc.lineAt(at)
      const visible = state.sliceDoc(Math.max(line.from, from), Math.min(line.to, to))
      if (line.from > last && longWord.test(visible)) {
        builder.add(line.from, line.from, mark)
        last = line.from
      }
      at = line.to + 1
    }
  }
  return builder.finish()
}
