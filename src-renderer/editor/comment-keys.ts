/** The keys that comment text out, and back in. */
import { toggleBlockComment, toggleComment } from '@codemirror/commands'
import { ensureSyntaxTree } from '@codemirror/language'
import type { EditorState, StateCommand } from '@codemirror/state'
import type { KeyBinding } from '@codemirror/view'
import { commentsIn } from '../../src-shared/markdown/comments/signs.ts'
import type { Span } from '../../src-shared/markdown/span.ts'
import { closestNode } from '../../src-shared/markdown/syntax-nodes.ts'

/** How long the key waits for the note to be parsed. */
const parseMsMax = 200

/** Replaces CodeMirror's bindings for comments. Others pass unchanged. */
export function withComments(binding: KeyBinding): KeyBinding {
  const toggle = [toggleComment, toggleBlockComment].find((each) => each === binding.run)
  if (toggle === undefined) return binding
  const run: StateCommand = ({ state, dispatch }) => {
    // CodeMirror gives these edits no user event, by which the guards know the user's edits.
    const userEvent = 'comment'
    const signs = state.readOnly ? null : signsAround(state)
    if (signs !== null) {
      dispatch(state.update({ changes: signs, userEvent }))
      return true
    }
    return toggle({
      state,
      dispatch: ({ changes, selection }) =>
        dispatch(state.update({ changes, selection, userEvent })),
    })
  }
  return { ...binding, run }
}

/**
 * The signs of the comment of several lines that the selection is in. CodeMirror sees only the selected lines, and would put a second
 * comment into it, whose end would end both.
 */
function signsAround(state: EditorState): readonly Span[] | null {
  const { doc, selection } = state
  const { from, to } = selection.main
  const first = doc.lineAt(from)
  const last = doc.lineAt(Math.max(from, to - 1))
  const lines = state.sliceDoc(first.from, last.to).trim()
  if (selection.ranges.length > 1 || (lines.startsWith('<!--') && lines.endsWith('-->')))
    return null
  const tree = ensureSyntaxTree(state, doc.length, parseMsMax)
  if (tree === null || closestNode(tree.resolveInner(from, 1), 'FencedCode')) return null
  const comment = commentsIn(doc.toString(), tree).find((each) => {
    const start = doc.lineAt(each.from)
    const end = doc.lineAt(each.to)
    return start.number < end.number && start.number <= first.number && last.number <= end.number
  })
  if (comment === undefined) return null
  const source = state.sliceDoc(comment.from, comment.to)
  const [, opening, closing] = /^(%% ?|<!-- ?)[\s\S]*?( ?%%| ?-->)$/.exec(source) ?? []
  if (opening === undefined || closing === undefined) return null
  return [
    withOwnLine(state, comment.from, comment.from + opening.length),
    withOwnLine(state, comment.to - closing.length, comment.to),
  ]
}

/** A sign that is alone on its line takes the line along. */
function withOwnLine({ doc }: EditorState, from: number, to: number): Span {
  const line = doc.lineAt(from)
  if (line.text.trim() !== doc.sliceString(from, to).trim()) return { from, to }
  if (line.to < doc.length) return { from: line.from, to: line.to + 1 }
  return { from: line.from - (doc.line(line.number - 1).text.endsWith('\r') ? 2 : 1), to: line.to }
}
