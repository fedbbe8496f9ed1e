/**
 * A note that is opened to write at its end gets a new line there, if its last line is complete. The line is added with the first
 * input, so that merely opening a note never edits it.
 */
import { type Extension, StateEffect, StateField } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { lineEndOf } from './changes.ts'
import { takesText } from './text-input.ts'

/** Offers the new line. The offer ends at the next change of the selection. */
export const offerFreshLine = StateEffect.define<null>()

const isOffered = StateField.define<boolean>({
  create: () => false,
  update: (was, { effects, selection }) =>
    effects.some((effect) => effect.is(offerFreshLine)) || (was && selection === undefined),
})

const completeLines = [
  /^ {0,3}#{1,6}[ \t]+\S/, // a heading
  /^ {0,3}(?:-{3,}|\*{3,}|_{3,}|={3,}|`{3,}|~{3,}|\$\$)$/, // a rule or a closing fence
  /(?:\]\]|%%|-->|\p{L}[.!?。！？])$/u, // an embed, a link, a comment or a sentence
  /^!?\[.*\)$/, // an image or a Markdown link
  /^#\S+$/, // a tag
]

/** A line that ends with a space or a colon is incomplete. */
export function isCompleteLine(text: string): boolean {
  return !/[\s:：]$/.test(text) && completeLines.some((pattern) => pattern.test(text))
}

function startLine(view: EditorView): void {
  const { doc, selection } = view.state
  if (!view.state.field(isOffered) || selection.main.from < doc.length || !takesText(view)) return
  if (!isCompleteLine(doc.line(doc.lines).text)) return
  const insert = lineEndOf(doc.line(1))
  view.dispatch({
    changes: { from: doc.length, insert },
    selection: { anchor: doc.length + insert.length },
    userEvent: 'input.type',
  })
}

export const freshLine: Extension = [
  isOffered,
  EditorView.domEventObservers({
    // A space continues the line.
    beforeinput: ({ inputType, data }, view) => {
      if (inputType === 'insertText' && /^\S/.test(data ?? '')) startLine(view)
    },
    compositionstart: (_event, view) => startLine(view),
    paste: (_event, view) => startLine(view),
  }),
]
