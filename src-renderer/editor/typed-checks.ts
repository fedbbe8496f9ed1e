/** An `x` that is typed into the box of a repeating task checks it as a click does. A bare `x` would end the series. */
import { ensureSyntaxTree, syntaxTree } from '@codemirror/language'
import { EditorState, type Extension, type Transaction } from '@codemirror/state'
import { applyEdits } from '../../src-shared/markdown/edits.ts'
import type { Span } from '../../src-shared/markdown/span.ts'
import { checkEdits } from '../../src-shared/tasks/checking.ts'
import { taskLineOf } from '../../src-shared/tasks/line.ts'
import { editsOf } from './changes.ts'
import { currentCalendar, loadRecurrence, recurrence } from './task-checking.ts'

const parseMsMax = 200

export const typedChecks: Extension = EditorState.transactionFilter.of((transaction) => {
  const boxes = checkedBoxes(transaction)
  if (boxes.length === 0) return transaction
  // The library loads when the task is first drawn. Without it, the task stays open.
  if (recurrence.get() === null) {
    void loadRecurrence()
    return []
  }
  const emptied = boxes.map((box) => ({ ...box, insert: ' ' }))
  const text = applyEdits(transaction.newDoc.toString(), emptied)
  const changes = boxes.flatMap((box) =>
    checkEdits(text, box, true, currentCalendar()).filter(
      ({ from, insert }) => from !== box.from || insert !== 'x',
    ),
  )
  return [transaction, { changes, sequential: true }]
})

/** The boxes of repeating tasks that a key has left with an `x`. That key may also delete the space beside the `x`. */
function checkedBoxes(transaction: Transaction): readonly Span[] {
  if (!transaction.isUserEvent('input.type') && !transaction.isUserEvent('delete')) return []
  const { startState, newDoc, changes } = transaction
  return editsOf(changes).flatMap(({ from, to }) => {
    const at = changes.mapPos(from, -1)
    if (!/\[x\]/i.test(newDoc.sliceString(Math.max(0, at - 2), at + 2))) return []
    const line = newDoc.lineAt(at)
    const task = taskLineOf(line.text)
    if (task?.status !== 'done' || task.fields.rule === null) return []
    // A task with a done date has had its next occurrence, and the key only mends its box.
    if (task.fields.done !== null) return []
    const box = { from: line.from + task.stateSpan.from, to: line.from + task.stateSpan.to }
    const isInBox = at >= box.from && changes.mapPos(to, 1) <= box.to
    const wasDone = taskLineOf(startState.doc.lineAt(from).text)?.status === 'done'
    return isInBox && !wasDone && isTask(transaction.state, box) ? [box] : []
  })
}

function isTask(state: EditorState, box: Span): boolean {
  const tree = ensureSyntaxTree(state, box.to, parseMsMax) ?? syntaxTree(state)
  return tree.resolveInner(box.from, 1).name === 'TaskMarker'
}
