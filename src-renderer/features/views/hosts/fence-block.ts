/**
 * In live preview a fence's view acts as one block: the arrows select it and then pass it, Backspace and Delete select it first,
 * typing beside it starts a line, and Enter shows its YAML.
 *
 * Invariant: while its YAML is hidden, no key at a view's edge changes the YAML or stops it from being a view, except by deleting
 * all of it while it is selected. No arrow key shows the YAML.
 */
import { ensureSyntaxTree, syntaxTree } from '@codemirror/language'
import {
  type ChangeDesc,
  EditorSelection,
  EditorState,
  type Extension,
  Prec,
  type StateCommand,
  Transaction,
  type TransactionSpec,
} from '@codemirror/state'
import { EditorView, keymap } from '@codemirror/view'
import { editsOf, endOf, lineEndOf } from '../../../editor/changes.ts'
import { codeOf } from '../../../editor/preview/code-text.ts'
import { modeOf } from '../../../editor/preview/mode.ts'
import { type Fence, fenceAt, isInside, isSelected, showsYaml } from './fence-span.ts'

type Filtered = TransactionSpec | readonly TransactionSpec[]

/** Edits without a user event, such as those of other devices, are never held back. Nor are those that aim at the YAML. */
const guardedEvents = ['input', 'delete', 'move', 'indent', 'comment']
const aimedEvents = ['input.view', 'input.replace']
const parseMsMax = 200

/** Like `fenceAt`, unless its YAML shows. */
function viewAt(state: EditorState, at: number): Fence | null {
  const fence = fenceAt(state, at)
  return fence === null || showsYaml(fence, state.selection.ranges) ? null : fence
}

/** The view that is selected, or that has the cursor at its edge. */
function viewAtCursor(state: EditorState): Fence | null {
  const { main, ranges } = state.selection
  if (modeOf(state) !== 'live' || state.readOnly || ranges.length > 1) return null
  const view = viewAt(state, main.head)
  return view !== null && (main.empty || isSelected(view, main)) ? view : null
}

function selecting({ from, to }: Fence): TransactionSpec {
  return { selection: { anchor: from, head: to }, userEvent: 'select' }
}

/** A line end, and what continues the view's quote or list. */
function lineBreak({ doc }: EditorState, view: Fence): string {
  const line = doc.lineAt(view.from)
  return lineEndOf(line) + line.text.slice(0, view.from - line.from).replace(/[^>\s]/g, ' ')
}

function guardMove(transaction: Transaction): Filtered {
  const { startState: state, newSelection } = transaction
  const event = transaction.annotation(Transaction.userEvent)
  if (event !== 'select' && event !== 'select.pointer') return transaction
  const was = state.selection.main
  const { anchor, head, empty } = newSelection.main
  const fence = newSelection.ranges.length > 1 ? null : fenceAt(state, head)
  if (fence === null) return transaction
  const to = (selection: TransactionSpec['selection']) => [transaction, { selection }]
  const whole = ({ from, to }: Fence) => EditorSelection.single(from, to)
  const isByKey = event === 'select' && !showsYaml(fence, [was])
  if (isInside(fence, head)) {
    if (!isByKey) return transaction
    return to(empty ? whole(fence) : { anchor, head: was.head < head ? fence.to : fence.from })
  }
  if (!empty) return transaction
  const { doc } = state
  if (isByKey && isSelected(fence, was)) {
    const { number } = doc.lineAt(head)
    const isDown = head >= fence.to
    if (number === (isDown ? doc.lines : 1)) return transaction
    const beyond = isDown ? doc.line(number + 1).from : endOf(doc.line(number - 1))
    const next = fenceAt(state, beyond)
    return to(next === null ? { anchor: beyond } : whole(next))
  }
  // At the ends of the note, the cursor has no other place from which to start a line.
  const isAtEnd = (head === 0 || head === doc.length) && !(isByKey && was.head === head)
  return isAtEnd ? transaction : to(whole(fence))
}

/** The view after the changes. Null if they have broken it or changed its YAML. */
function mapFence(view: Fence, before: EditorState, changes: ChangeDesc, after: EditorState) {
  const tree = ensureSyntaxTree(after, changes.mapPos(view.to, 1), parseMsMax) ?? syntaxTree(after)
  const now = fenceAt(after, changes.mapPos(view.node.from, 1), tree)
  const yaml = (state: EditorState, { node }: Fence) =>
    codeOf((from, to) => state.sliceDoc(from, to), node)
  return now !== null && yaml(after, now) === yaml(before, view) ? now : null
}

function guardEdit(transaction: Transaction): Filtered {
  const { startState: state, changes } = transaction
  const is = (event: string) => transaction.isUserEvent(event)
  if (!guardedEvents.some(is) || aimedEvents.some(is)) return transaction
  const touched = new Map<number, Fence>()
  changes.iterChangedRanges((from, to) => {
    for (const view of [viewAt(state, from), from === to ? null : viewAt(state, to)])
      if (view !== null) touched.set(view.from, view)
  })
  if (touched.size === 0) return transaction
  const edits = editsOf(changes)
  const { main, ranges } = state.selection
  const [edit] = edits
  const selected = main.empty ? null : viewAtCursor(state)
  if (selected && edits.length === 1 && edit?.insert && isSelected(selected, edit)) {
    const insert = lineBreak(state, selected) + edit.insert
    return {
      changes: { from: selected.to, insert },
      selection: { anchor: selected.to + insert.length },
      scrollIntoView: true,
      userEvent: transaction.annotation(Transaction.userEvent),
    }
  }
  const views = [...touched.values()].filter((view) => {
    const covers = ({ from, to }: Pick<Fence, 'from' | 'to'>) => from <= view.from && to >= view.to
    return !(edits.some(covers) && ranges.some(covers))
  })
  const [first] = views
  if (first === undefined) return transaction
  const after = views.map((view) => {
    const now = mapFence(view, state, changes, transaction.state)
    // Spaces may join a fence's line without breaking it. The cursor must not end among them.
    return now === null || showsYaml(now, transaction.newSelection.ranges) ? null : now
  })
  const isDeleteKey = main.empty && ranges.length === 1 && is('delete')
  if (!after.includes(null)) {
    // An empty line beside the view was deleted.
    const next = isDeleteKey ? viewAtCursor(transaction.state) : null
    return next ? [transaction, { ...selecting(next), sequential: true }] : transaction
  }
  if (isDeleteKey) return selecting(views[after.indexOf(null)] ?? first)
  const breaks = views.flatMap((view, index) => {
    const insert = lineBreak(state, view)
    return after[index] !== null
      ? []
      : edits.flatMap(({ from, to }) => [
          ...(to === view.from ? [{ from: changes.mapPos(to, 1), insert }] : []),
          ...(from === view.to ? [{ from: changes.mapPos(from, -1), insert }] : []),
        ])
  })
  const repair = { changes: breaks, sequential: true }
  const repaired = state.update({ changes, filter: false }, repair)
  const isWhole = views.every((view) => mapFence(view, state, repaired.changes, repaired.state))
  return isWhole ? [transaction, repair] : []
}

/** Puts the cursor on a new line: above the view if it is before it, and otherwise below. */
const startLine: StateCommand = ({ state, dispatch }) => {
  const view = viewAtCursor(state)
  if (view === null) return false
  const insert = lineBreak(state, view)
  const isAbove = state.selection.main.to <= view.from
  dispatch(
    state.update({
      changes: { from: isAbove ? view.from : view.to, insert },
      selection: { anchor: isAbove ? view.from : view.to + insert.length },
      scrollIntoView: true,
      userEvent: 'input.type',
    }),
  )
  return true
}

export const enterAtView: StateCommand = (target) => {
  const { state, dispatch } = target
  const view = viewAtCursor(state)
  if (view === null || state.selection.main.empty) return startLine(target)
  const { number } = state.doc.lineAt(view.from)
  const isEmpty = state.doc.lineAt(view.to).number === number + 1
  const anchor = endOf(state.doc.line(isEmpty ? number : number + 1))
  dispatch(state.update({ selection: { anchor }, scrollIntoView: true, userEvent: 'select.yaml' }))
  return true
}

export const fenceBlocks: Extension = Prec.highest([
  EditorState.transactionFilter.of((transaction) => {
    if (modeOf(transaction.startState) !== 'live') return transaction
    return transaction.docChanged ? guardEdit(transaction) : guardMove(transaction)
  }),
  keymap.of([{ key: 'Enter', run: enterAtView, shift: startLine }]),
  // The browser needs a line to type into.
  EditorView.domEventObservers({
    beforeinput: ({ inputType }, view) => void (inputType === 'insertText' && startLine(view)),
    compositionstart: (_event, view) => void startLine(view),
  }),
])
