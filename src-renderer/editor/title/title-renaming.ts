/** "Rename this note" in a note that takes its title from its first line. */
import { type EditorState, type Extension, type Line, Prec } from '@codemirror/state'
import {
  type Command,
  type EditorView,
  keymap,
  ViewPlugin,
  type ViewUpdate,
} from '@codemirror/view'
import { lineEndOf } from '../changes.ts'
import { startsBlock } from '../fresh-line.ts'
import { lineMarks } from '../line-marks.ts'
import { lastLineOfTitle, titleLineWords } from './title-display.ts'

/** A rename ends with a click, when the cursor leaves the line, and with its editor. A state field would outlast the editor. */
class Renaming {
  isActive = false

  update({ startState, state }: ViewUpdate): void {
    this.isActive &&= cursorLine(state).number === cursorLine(startState).number
  }
}

const plugin = ViewPlugin.fromClass(Renaming, {
  eventObservers: {
    mousedown() {
      this.isActive = false
    },
  },
})

function cursorLine({ doc, selection }: EditorState): Line {
  return doc.lineAt(selection.main.head)
}

/** False unless the note takes its title from a first line that can be edited in place. */
export function selectTitleLine(view: EditorView): boolean {
  const words = view.state.readOnly ? null : titleLineWords(view.state)
  const renaming = view.plugin(plugin)
  if (words === null || renaming === null) return false
  view.dispatch({ selection: { anchor: words.from, head: words.to }, scrollIntoView: true })
  view.focus()
  renaming.isActive = true
  return true
}

/** Enter goes on to the text, as it does in the title field. A line break would replace the selected title. */
const finishRenaming: Command = (view) => {
  const { state } = view
  if (!view.plugin(plugin)?.isActive || state.readOnly) return false
  const { to } = lastLineOfTitle(state, cursorLine(state))
  if (to === state.doc.length) {
    const changes = { from: to, insert: '\n' }
    view.dispatch({ changes, selection: { anchor: to + 1 }, userEvent: 'input' })
  } else if (startsBlock(state, to + 1)) {
    const changes = { from: to + 1, insert: lineEndOf(state.doc.line(1)) }
    view.dispatch({ changes, selection: { anchor: to + 1 }, userEvent: 'input' })
  } else
    view.dispatch({ selection: { anchor: lineMarks(state, state.doc.lineAt(to + 1)).textFrom } })
  return true
}

export const titleRenaming: Extension = [
  plugin,
  Prec.high(keymap.of([{ key: 'Enter', run: finishRenaming }])),
]
