/** Enter's next item or quote line. CodeMirror writes its marker. The later items are left to `list-renumbering.ts`. */
import { insertNewlineContinueMarkupCommand } from '@codemirror/lang-markdown'
import { syntaxTree } from '@codemirror/language'
import type { EditorState, StateCommand, Transaction } from '@codemirror/state'
import type { Edit } from '../../src-shared/markdown/edits.ts'
import { countsUp, isAllOnes } from '../../src-shared/markdown/list-numbers.ts'
import type { Span } from '../../src-shared/markdown/span.ts'
import { closestNode } from '../../src-shared/markdown/syntax-nodes.ts'
import { editsOf } from './changes.ts'
import { hiddenIn } from './hidden/hidden-text.ts'
import { lineMarks } from './line-marks.ts'
import { onParsedText } from './list-keys.ts'
import { numberedItemAt } from './list-renumbering.ts'

const continueMarkup = onParsedText(insertNewlineContinueMarkupCommand({ nonTightLists: false }))

/** The last transaction of the command, which is not dispatched. */
export function transactionOf(command: StateCommand, state: EditorState): Transaction | null {
  let made: Transaction | null = null
  const isHandled = command({
    state,
    dispatch: (transaction) => {
      made = transaction
    },
  })
  return isHandled ? made : null
}

/** Null outside lists and quotes. */
export function nextItem(state: EditorState): Transaction | null {
  const made = belowFold(state) ?? fromLaterLine(state) ?? continuing(state)
  return made && withRepeatedNumbers(made)
}

/** Without CodeMirror's renumbering, which changes every run of numbers that go up by one, also among dates and years. */
function continuing(state: EditorState): Transaction | null {
  const made = transactionOf(continueMarkup, state)
  if (made === null) return null
  const kept: Edit[] = []
  const restoring: Edit[] = []
  made.changes.iterChanges((from, to, start, end, text) => {
    const old = state.sliceDoc(from, to)
    if (/^\d+$/.test(old)) restoring.push({ from: start, to: end, insert: old })
    else kept.push({ from, to, insert: `${text}` })
  })
  const selection = made.newSelection.map(made.state.changes(restoring))
  return state.update({ changes: kept, selection, filter: false })
}

/** Puts the item that Enter would start at `lineEnd` in the place of `span`. */
function nextItemAt(state: EditorState, lineEnd: number, span: Span): Transaction | null {
  const there = continuing(state.update({ selection: { anchor: lineEnd }, filter: false }).state)
  const insert = there && editsOf(there.changes).find((edit) => edit.insert.includes('\n'))?.insert
  if (!insert) return null
  const selection = { anchor: span.from + insert.length }
  return state.update({ changes: { ...span, insert }, selection, filter: false })
}

/** At the end of a folded item's line, the next item follows the folded lines, which so keep their parent. */
function belowFold(state: EditorState): Transaction | null {
  const { ranges, main } = state.selection
  const line = state.doc.lineAt(main.head)
  if (ranges.length > 1 || !main.empty || state.sliceDoc(main.head, line.to).trim() !== '')
    return null
  const fold = hiddenIn(state, main.head, line.to, 'folded').find(({ from }) => from >= main.head)
  const isItem = /[^\s>]\s*$/.test(lineMarks(state, line).lead)
  return fold && isItem ? nextItemAt(state, main.head, { from: fold.to, to: fold.to }) : null
}

/** On a later line of an item's first paragraph. CodeMirror's command starts the next item only on the first line. */
function fromLaterLine(state: EditorState): Transaction | null {
  const { ranges, main } = state.selection
  const line = state.doc.lineAt(main.head)
  const before = state.sliceDoc(line.from, main.head)
  if (ranges.length > 1 || !main.empty || !/^[ >]*(?:\t| {2})/.test(before)) return null
  const from = line.from + before.trimEnd().length
  const text = closestNode(syntaxTree(state).resolveInner(from, -1), 'Paragraph', 'Task')
  if (text?.prevSibling?.name !== 'ListMark' || !/[^\s>]/.test(before)) return null
  const first = state.doc.lineAt(text.prevSibling.from)
  if (first.from === line.from || text.from > first.to) return null
  return nextItemAt(state, first.from + first.text.trimEnd().length, { from, to: main.head })
}

/**
 * In a list that does not count up, the new item repeats the number above it where the next one would do harm: the words of the old
 * item would get it, or the list would seem to count up from now on.
 */
function withRepeatedNumbers(made: Transaction): Transaction {
  const { startState, state, changes, newSelection } = made
  const repeated = newSelection.ranges.flatMap(({ head }): Edit[] => {
    const found = numberedItemAt(state, head)
    if (found === undefined) return []
    const { item, list } = found
    const above = list[list.indexOf(item) - 1]
    const others = list.filter((each) => each !== item)
    if (above === undefined || countsUp(others)) return []
    const hasTakenWords = above.words === '' && item.words !== ''
    const isMisleading = others.length > 1 && (countsUp(list) || isAllOnes(others))
    const { from, to } = item
    return hasTakenWords || isMisleading ? [{ from, to, insert: above.digits }] : []
  })
  if (repeated.length === 0) return made
  return startState.update(
    { changes, selection: newSelection, filter: false },
    { changes: repeated, sequential: true },
  )
}
