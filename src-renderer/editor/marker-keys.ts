/** Home and Backspace beside the marks that begin a line. */
import { syntaxTree } from '@codemirror/language'
import { EditorSelection, type EditorState, type StateCommand } from '@codemirror/state'
import { type Command, Direction, type KeyBinding } from '@codemirror/view'
import { closestNode } from '../../src-shared/markdown/syntax-nodes.ts'
import { lineMarks } from './line-marks.ts'
import { onParsedText } from './list-keys.ts'

/** Where Home leads from `head`, in a row on the screen that begins at `rowFrom`: the row's start, the text's, then the line's. */
export function homeFrom(state: EditorState, head: number, rowFrom: number): number {
  const line = state.doc.lineAt(head)
  const { textFrom } = lineMarks(state, line)
  if (rowFrom > textFrom && rowFrom < head) return rowFrom
  return head > textFrom ? textFrom : line.from
}

function home(isExtending: boolean): Command {
  return (view) => {
    const { state } = view
    const { ranges, mainIndex } = state.selection
    const isMarked = ranges.some(({ head }) => {
      const { lead, kind } = lineMarks(state, state.doc.lineAt(head))
      return (lead + kind).trim() !== ''
    })
    if (!isMarked) return false
    const moved = ranges.map((range) => {
      const head = homeFrom(state, range.head, view.moveToLineBoundary(range, false).head)
      return isExtending
        ? EditorSelection.range(range.anchor, head)
        : EditorSelection.cursor(head, 1)
    })
    const selection = EditorSelection.create(moved, mainIndex)
    view.dispatch({ selection, scrollIntoView: true, userEvent: 'select' })
    return true
  }
}

function leftwards(command: Command): Command {
  return (view) =>
    view.textDirectionAt(view.state.selection.main.head) === Direction.LTR && command(view)
}

const lastMarker = /(?:[-*+]|\d{1,9}[.)])[ \t]+$/

/** Removes the marker of an empty item, or the box of a task that has text, and leaves no spaces in their place. It removes no text. */
export const deleteMarker: StateCommand = ({ state, dispatch }) => {
  const { ranges, main } = state.selection
  if (state.readOnly || ranges.length > 1 || !main.empty) return false
  const line = state.doc.lineAt(main.head)
  const { lead, kind, textFrom } = lineMarks(state, line)
  const marker = lastMarker.exec(lead)
  if (main.head !== textFrom || marker === null || kind.startsWith('#')) return false
  const node = syntaxTree(state).resolveInner(line.from + marker.index, 1)
  const isEmpty = state.sliceDoc(textFrom, line.to).trim() === ''
  if (closestNode(node, 'ListItem') === null || (!isEmpty && kind === '')) return false
  const outer = lead.slice(0, marker.index).replace(/^\s+$|(?<=\S\s)\s+$/, '')
  const changes = { from: line.from + (isEmpty ? outer : lead).length, to: textFrom }
  const selection = { anchor: changes.from }
  dispatch(state.update({ changes, selection, scrollIntoView: true, userEvent: 'delete' }))
  return true
}

export const markerKeys: readonly KeyBinding[] = [
  { key: 'Home', run: home(false), shift: home(true) },
  { mac: 'Cmd-ArrowLeft', run: leftwards(home(false)), shift: leftwards(home(true)) },
  { key: 'Backspace', run: onParsedText(deleteMarker) },
]
