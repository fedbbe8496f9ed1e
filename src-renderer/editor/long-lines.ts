import type { Extension } from '@codemirror/state'
import { Decoration, EditorView } from '@codemirror/view'
import { byLine, visibleDecorations } from './visible-decorations.ts'

/** A word of this many UTF-16 units is assumed to be machine-generated. */
const wordLengthMax = 256
const longWord = new RegExp(`(?:^|\\s)\\S{${wordLengthMax}}`)
const mark = Decoration.line({ class: 'cm-longWords' })

const decorate = byLine(({ from, text }, visible) =>
  longWord.test(text.slice(Math.max(0, visible.from - from), visible.to - from))
    ? mark.range(from)
    : null,
)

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
