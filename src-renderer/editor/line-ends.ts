import { EditorState, type Extension, Text, Transaction } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view'
import { mapSelection } from './changes.ts'
import { byLine, visibleDecorations } from './visible-decorations.ts'

/**
 * The CR of a CR LF stays in the text, so that a file is exported byte for byte, but editing treats the pair as one line end: the
 * cursor never stops between them, one key deletes both, and Enter inserts both. Remote edits are not altered.
 *
 * A text whose lines all end in CR alone reaches the editor with LFs (`session/difference.ts`). Beside other line ends such a CR stays in
 * its line, and is drawn as a break.
 */
export function lineEnds(): Extension {
  return [
    atomicLineEnds,
    visibleDecorations(loneReturns),
    EditorState.transactionFilter.of(keepTogether),
  ]
}

const pair = Decoration.mark({})

const pairs = byLine(({ to, text }, _visible, doc) =>
  text.endsWith('\r') && to < doc.length ? pair.range(to - 1, to + 1) : null,
)
const atomicLineEnds = visibleDecorations(pairs, { facet: EditorView.atomicRanges })

class BreakWidget extends WidgetType {
  override get lineBreaks(): number {
    return 1
  }

  override toDOM(): HTMLElement {
    return document.createElement('br')
  }
}

const rowBreak = Decoration.replace({ widget: new BreakWidget() })

function loneReturns({ state, visibleRanges }: EditorView): DecorationSet {
  const ranges = visibleRanges.flatMap(({ from, to }) =>
    Array.from(state.sliceDoc(from, to + 1).matchAll(/\r(?=[^\n])/g), ({ index }) =>
      rowBreak.range(from + index, from + index + 1),
    ),
  )
  return Decoration.set(ranges)
}

function keepTogether(transaction: Transaction) {
  if (transaction.docChanged && isByHand(transaction)) {
    const whole = withWholeLineEnds(transaction)
    if (whole !== null) return whole
  }
  const { newSelection } = transaction
  const isBetween = (at: number) => splitsLineEnd(transaction.newDoc, at)
  if (!newSelection.ranges.some(({ anchor, head }) => isBetween(head) || isBetween(anchor)))
    return transaction
  const selection = mapSelection(newSelection, (at) => (isBetween(at) ? at - 1 : at))
  return [transaction, { selection, sequential: true }]
}

function isByHand(transaction: Transaction): boolean {
  return transaction.isUserEvent('input') || transaction.isUserEvent('delete')
}

export function splitsLineEnd(doc: Text, at: number): boolean {
  return at > 0 && at < doc.length && doc.sliceString(at - 1, at + 1) === '\r\n'
}

/** Positions after `at`, in the text that the original transaction would produce, move by `by`. */
interface Shift {
  readonly at: number
  readonly by: number
}

/**
 * Rewrites a user's edit to keep line ends whole: lines inserted among CR LF lines get CR LF, and a deletion removes both halves
 * of a pair or neither. Null if the edit needs no change.
 */
function withWholeLineEnds(transaction: Transaction) {
  const doc = transaction.startState.doc
  const repaired: { from: number; to: number; insert: Text }[] = []
  const shifts: Shift[] = []
  transaction.changes.iterChanges((from, to, fromB, toB, inserted) => {
    const takesLineFeed = from < to && splitsLineEnd(doc, from)
    const takesReturn = from < to && splitsLineEnd(doc, to)
    if (takesLineFeed) shifts.push({ at: fromB - 1, by: -1 })
    const isBare = inserted.lines > 1 && endsInPairs(doc, from)
    // Copying a line inserts between its CR and LF, and brings a CR of its own.
    const isCopy = from === to && splitsLineEnd(doc, from) && `${inserted}`.endsWith('\r')
    const insert = isBare && !isCopy ? pairedLines(inserted, fromB, shifts) : inserted
    if (takesReturn) shifts.push({ at: toB, by: 1 })
    repaired.push({ from: takesLineFeed ? from - 1 : from, to: takesReturn ? to - 1 : to, insert })
  }, true)
  if (shifts.length === 0) return null
  const move = (at: number) =>
    at + shifts.reduce((sum, shift) => sum + (shift.at < at ? shift.by : 0), 0)
  return {
    changes: repaired,
    selection: mapSelection(transaction.newSelection, move),
    scrollIntoView: transaction.scrollIntoView,
    annotations: Transaction.userEvent.of(transaction.annotation(Transaction.userEvent) ?? 'input'),
    filter: false,
  }
}

/** Whether the line ends in CR LF. The last line has no line end, so the previous line decides. */
function endsInPairs(doc: Text, at: number): boolean {
  const line = doc.lineAt(at)
  if (line.number < doc.lines) return line.text.endsWith('\r')
  return line.number > 1 && doc.line(line.number - 1).text.endsWith('\r')
}

function pairedLines(inserted: Text, at: number, shifts: Shift[]): Text {
  const lines: string[] = []
  let position = at
  for (const line of inserted.iterLines()) {
    const isLast = lines.length === inserted.lines - 1
    const needs = !isLast && !line.endsWith('\r')
    lines.push(needs ? `${line}\r` : line)
    if (needs) shifts.push({ at: position + line.length, by: 1 })
    position += line.length + 1
  }
  return Text.of(lines)
}
