import { isolateHistory } from '@codemirror/commands'
import { ensureSyntaxTree } from '@codemirror/language'
import type { EditorState } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { closestNode } from '../../../../src-shared/markdown/syntax-nodes.ts'
import { fenceEdits } from '../../../../src-shared/views/editing/fence-edits.ts'
import { endOf } from '../../../editor/changes.ts'
import { codeOf } from '../../../editor/preview/code-text.ts'
import { isLocked, modeOf, setMode } from '../../../editor/preview/mode.ts'
import { isViewFence } from '../../../editor/preview/view-fence.ts'
import { undoWithGroups } from '../../../session/undo-groups.ts'
import { undoStepsMax } from '../../../ui/announce.ts'
import { fenceStart } from './fence-ids.ts'
import { applyViewSpecChange, cannotChange, type ViewSpecWriter } from './view-spec-writer.ts'

const parseMsMax = 1_000

/** The fence as it is now. Null if it is gone. */
function find(state: EditorState, fence: number) {
  const from = fenceStart(state, fence)
  const tree = from === null ? null : ensureSyntaxTree(state, state.doc.length, parseMsMax)
  const node = tree && closestNode(tree.resolveInner(from ?? 0, 1), 'FencedCode')
  const read = (from: number, to: number) => state.sliceDoc(from, to)
  if (!node || node.from !== from || !isViewFence(node, read)) return null
  return { from, to: node.to, source: codeOf(read, node) }
}

/** Each change is one step of the note's undo history. Like a checkbox, a view can be changed in the reading view. */
export function fenceWriter(view: EditorView, fence: number): ViewSpecWriter {
  /** For the reading view, where the note's history is out of reach. */
  let steps: { readonly before: string; readonly after: string }[] = []
  const write = (change: (source: string) => Outcome<string, string>): string | null => {
    const { state } = view
    const found = isLocked(state) ? null : find(state, fence)
    if (found === null) return t('This note can’t be edited right now.')
    const after = change(found.source)
    if (!after.ok) return after.error
    if (after.value === found.source) return null
    const start = state.doc.lineAt(found.from).from
    const text = { text: state.sliceDoc(start, found.to), markAt: found.from - start }
    const changes = fenceEdits(text, found.source, after.value).map(({ from, to, insert }) => ({
      from: start + from,
      to: start + to,
      insert,
    }))
    const annotations = isolateHistory.of('full')
    const transaction = state.update({ changes, userEvent: 'input.view', annotations })
    if (find(transaction.state, fence)?.source !== after.value) return cannotChange()
    view.dispatch(transaction)
    return null
  }
  return {
    change: (change) =>
      write((before) => {
        const after = applyViewSpecChange(before, change)
        if (after.ok && after.value !== before)
          steps = [...steps, { before, after: after.value }].slice(-undoStepsMax)
        return after
      }),
    undo: () => {
      const step = steps.pop()
      if (modeOf(view.state) !== 'reading') return undoWithGroups(view)
      return write((now) => (now === step?.after ? ok(step.before) : fail(''))) === null
    },
  }
}

/** Puts the cursor into the YAML, at a line and column counted from 1. */
export function revealFence(view: EditorView, fence: number, line = 1, column = 1): void {
  const found = find(view.state, fence)
  if (found === null) return
  const { doc } = view.state
  const written = found.source.split('\n')[line - 1] ?? ''
  const last = doc.lineAt(found.to).number - 1
  const end = endOf(doc.line(Math.min(doc.lineAt(found.from).number + line, last)))
  revealAt(view, end - Math.max(0, written.length - column + 1))
}

/** Leaves the reading view, which shows no source. */
export function revealAt(view: EditorView, anchor: number): void {
  if (modeOf(view.state) === 'reading') view.dispatch({ effects: setMode.of('live') })
  view.focus()
  view.dispatch({ selection: { anchor }, scrollIntoView: true, userEvent: 'select.yaml' })
}
