import { type EditorState, Text, Transaction } from '@codemirror/state'
import { difference } from '../../session/difference.ts'

/** It passes none of the text editor's guards, and is no step of its Undo: the drawing has its own. */
export function replacingText(state: EditorState, text: string): Transaction {
  return state.update({
    changes: difference(state.doc, Text.of(text.split('\n'))),
    annotations: Transaction.addToHistory.of(false),
    filter: false,
  })
}
