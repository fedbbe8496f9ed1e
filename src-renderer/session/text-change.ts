import { type EditorState, Text, Transaction } from '@codemirror/state'
import { difference } from './difference.ts'

/** It passes none of the text editor's guards, and is no step of its Undo: a drawing, a canvas and a base have their own. */
export function replacingText(state: EditorState, text: string): Transaction {
  return state.update({
    changes: difference(state.doc, Text.of(text.split('\n'))),
    annotations: Transaction.addToHistory.of(false),
    filter: false,
  })
}
