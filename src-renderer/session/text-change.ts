import { type EditorState, Text, Transaction } from '@codemirror/state'
import { difference } from './difference.ts'

/**
 * A transaction that replaces the text of a drawing, a canvas or a view spec. It bypasses the text editor's filters and undo history,
 * because those editors have their own.
 */
export function replacingText(state: EditorState, text: string): Transaction {
  return state.update({
    changes: difference(state.doc, Text.of(text.split('\n'))),
    annotations: Transaction.addToHistory.of(false),
    filter: false,
  })
}
