/** Marks that come in pairs. Typing one over a selection wraps it and removes nothing; brackets and fences close themselves. */
import { closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete'
import {
  EditorSelection,
  EditorState,
  type Extension,
  Prec,
  type SelectionRange,
  StateField,
  type TransactionSpec,
} from '@codemirror/state'
import { EditorView, keymap } from '@codemirror/view'
import type { Readable } from '../ui/store.ts'
import { isWithin } from './formatting/context.ts'
import { marginBelow } from './list-keys.ts'
import { tableAt } from './tables/find-table.ts'

const closers = new Map([
  ['(', ')'],
  ['[', ']'],
  ['{', '}'],
  ...[...'"*_`~='].map((mark) => [mark, mark] as const),
])
const fence = '```'

/** Whether the user made the selection. Tab selects the words of a table's next cell so that typing replaces them. */
const isChosen = StateField.define({
  create: () => false,
  update: (was, transaction) =>
    transaction.selection === undefined
      ? was
      : transaction.isUserEvent('select') || transaction.isUserEvent('input.type'),
})

export function pairs(leavesOpen: Readable<boolean>): Extension {
  const closed = [{ closeBrackets: { brackets: ['(', '[', '{'] } }]
  const open = [{ closeBrackets: { brackets: [] } }]
  return [
    EditorView.inputHandler.of((view, from, to, text, insert) => {
      const { state } = view
      const { main } = state.selection
      if (view.compositionStarted || state.readOnly || from !== main.from || to !== main.to)
        return false
      if (!main.empty && !state.field(isChosen) && tableAt(state, from) !== null) {
        view.dispatch(insert())
        return true
      }
      const spec = wrapping(state, text) ?? (leavesOpen.get() ? null : fencing(state, text))
      if (spec !== null) view.dispatch(spec, { userEvent: 'input.type', scrollIntoView: true })
      return spec !== null
    }),
    isChosen,
    closeBrackets(),
    Prec.highest(EditorState.languageData.of(() => (leavesOpen.get() ? open : closed))),
    Prec.high(keymap.of(closeBracketsKeymap)),
  ]
}

/** The words stay selected, so that a second key makes `**` or `[[`. Null if `typed` wraps nothing. */
export function wrapping(state: EditorState, typed: string): TransactionSpec | null {
  const closer = closers.get(typed)
  if (closer === undefined || state.selection.ranges.some((range) => isBlank(state, range)))
    return null
  return state.changeByRange((range) => {
    // A mark beside a space is no mark, and a double click may select a space too.
    const text = state.sliceDoc(range.from, range.to)
    const from = range.to - text.trimStart().length
    const to = range.from + text.trimEnd().length
    const first = state.doc.lineAt(from)
    const last = state.doc.lineAt(to)
    const isBlock =
      typed === '`' && first.to < to && range.from <= first.from && last.to <= range.to
    // The first backtick has made the whole fence.
    if (isBlock && state.sliceDoc(Math.max(0, first.from - 4), first.from) === `${fence}\n`)
      return { range }
    const [start, end] = isBlock ? [first.from, last.to] : [from, to]
    const [before, after] = isBlock ? [`${fence}\n`, `\n${fence}`] : [typed, closer]
    return {
      changes: [
        { from: start, insert: before },
        { from: end, insert: after },
      ],
      range: EditorSelection.range(start + before.length, end + before.length),
    }
  })
}

function isBlank(state: EditorState, { from, to }: SelectionRange): boolean {
  return state.sliceDoc(from, to).trim() === ''
}

/** The third backtick of a line also writes the closing fence, or steps over it. */
function fencing(state: EditorState, typed: string): TransactionSpec | null {
  const { ranges, main } = state.selection
  const line = state.doc.lineAt(main.head)
  if (typed !== '`' || ranges.length > 1 || !main.empty || main.head !== line.to) return null
  const lead = /^((?:[ \t>]|(?:[-*+]|\d{1,9}[.)])[ \t])*)``$/.exec(line.text)?.[1]
  if (lead === undefined) return null
  const closing = `\n${marginBelow(lead)}${fence}`
  // At the end of the note, Down needs a line to go to.
  const below = line.to === state.doc.length ? '\n' : ''
  const selection = { anchor: line.to + 1 }
  if (!isWithin(state, line.to, /^(?:FencedCode|CalloutFence|LongCode|FrontMatter|MathBlock)$/))
    return { changes: { from: line.to, insert: `\`${closing}${below}` }, selection }
  const isAboveClosing =
    line.number < state.doc.lines && `\n${state.doc.line(line.number + 1).text}` === closing
  return isAboveClosing ? { changes: { from: line.from, to: line.to + 1 }, selection } : null
}
