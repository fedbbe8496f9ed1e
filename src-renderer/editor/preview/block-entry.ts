/** CodeMirror's arrow keys jump over replaced lines. These enter their source: its first line from above, its last from below. */
import { EditorSelection, type Extension } from '@codemirror/state'
import { type Command, keymap } from '@codemirror/view'
import { blockBuilder } from './block-builder.ts'

function enter(isDown: boolean): Command {
  return (view) => {
    const { main, ranges } = view.state.selection
    if (!main.empty || ranges.length > 1) return false
    const { head } = view.moveVertically(main, isDown)
    const edges: number[] = []
    const [start, end] = isDown ? [main.head, head] : [head, main.head]
    view.state.field(blockBuilder).decorations.between(start, end, (from, to, { spec }) => {
      if (spec.hasSource === true) edges.push(isDown ? from : to)
    })
    if (edges.length === 0) return false
    const cursor = EditorSelection.cursor(isDown ? Math.min(...edges) : Math.max(...edges))
    view.dispatch({ selection: cursor, scrollIntoView: true, userEvent: 'select' })
    return true
  }
}

export const blockEntry: Extension = keymap.of([
  { key: 'ArrowDown', run: enter(true) },
  { key: 'ArrowUp', run: enter(false) },
])
