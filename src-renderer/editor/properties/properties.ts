/** Shows front matter as a properties panel, and keeps the editor's cursor and keys out of the hidden YAML. */
import {
  type EditorSelection,
  EditorState,
  type Extension,
  Prec,
  StateField,
  type Transaction,
} from '@codemirror/state'
import { type Command, Decoration, type DecorationSet, EditorView } from '@codemirror/view'
import { translate } from '../../../src-shared/i18n/message.ts'
import { explainPropertyError } from '../../../src-shared/properties/property-errors.ts'
import { editsOf, lineEndOf, mapSelection } from '../changes.ts'
import { hiddenText } from '../hidden/hidden-text.ts'
import { modeOf } from '../preview/mode.ts'
import { redraw } from '../preview/revealing.ts'
import { scopedPlugin } from '../scoped-plugin.ts'
import {
  fenceEnd,
  foreignFrontMatterIn,
  panelEdit,
  panelOf,
  propertiesField,
  setPanel,
} from './properties-state.ts'
import { PropertiesWidget } from './properties-widget.tsx'
import './properties.css'

function decorate(state: EditorState): DecorationSet {
  const field = state.field(propertiesField)
  const { properties } = field
  if (properties === null || modeOf(state) === 'source') return Decoration.none
  if (properties.problem !== null) {
    const attributes = { 'data-problem': properties.problem }
    const line = Decoration.line({ class: 'properties-invalid', attributes })
    return Decoration.set(line.range(properties.closing))
  }
  if (panelOf(state) === null) return Decoration.none
  // A note that ends with the fence still needs a line for the cursor.
  const inclusiveEnd = properties.source.endsWith('\n')
  const panel = Decoration.replace({
    widget: new PropertiesWidget(field),
    block: true,
    inclusiveEnd,
  })
  return Decoration.set(panel.range(0, fenceEnd(properties)))
}

const decorations = StateField.define<DecorationSet>({
  create: decorate,
  update: (before, { state, startState, effects }) => {
    const isSame =
      state.field(propertiesField) === startState.field(propertiesField, false) &&
      modeOf(state) === modeOf(startState) &&
      state.readOnly === startState.readOnly &&
      !effects.some((effect) => effect.is(redraw))
    return isSame ? before : decorate(state)
  },
  provide: (field) => EditorView.decorations.from(field),
})

/** The selection behind the front matter; null if it is there already. */
function behind(selection: EditorSelection, body: number) {
  if (selection.ranges.every(({ from }) => from >= body)) return null
  return mapSelection(selection, (at) => Math.max(at, body))
}

const guard = EditorState.transactionFilter.of((transaction) => {
  const { startState, selection, effects } = transaction
  const panel = panelOf(startState)
  if (panel === null || selection === undefined) return transaction
  if (transaction.docChanged) return editBehind(transaction, panel.source) ?? transaction
  const showsSource =
    transaction.isUserEvent('select.search') || effects.some((e) => e.is(setPanel))
  const moved = showsSource ? null : behind(selection, panel.source.length)
  return moved === null ? transaction : [transaction, { selection: moved }]
})

/** An edit at the cursor that reaches into the front matter or its last line end is cut back. */
function editBehind(transaction: Transaction, source: string) {
  const userEvent = ['input', 'delete'].find((event) => transaction.isUserEvent(event))
  const isAimed = [panelEdit, 'input.replace'].some((event) => transaction.isUserEvent(event))
  const body = source.length
  if (userEvent === undefined || isAimed || !transaction.changes.touchesRange(0, body)) return null
  const changes = editsOf(transaction.changes)
  const [first] = changes
  if (first === undefined || changes.length > 1 || (first.from === 0 && first.to >= body))
    return null
  const needsLine = !source.endsWith('\n') && first.insert !== '' && !first.insert.startsWith('\n')
  if (first.from >= body && !needsLine) return null
  const insert = needsLine ? `\n${first.insert}` : first.insert
  return {
    changes: { from: body, to: Math.max(body, first.to), insert },
    selection: { anchor: body + insert.length },
    scrollIntoView: true,
    userEvent,
  }
}

const hiddenYaml = hiddenText.of((state, { from }) => {
  const panel = panelOf(state)
  if (panel === null || from > fenceEnd(panel)) return []
  return [{ from: 0, to: fenceEnd(panel), kind: 'drawn', show: setPanel.of({ isFolded: false }) }]
})

/** A note opens with its cursor at the very start, and a change of mode can leave it anywhere. */
const cursorGuard = scopedPlugin((view, signal) => {
  const selectionBehindPanel = () => {
    const { selection } = view.state
    const panel = panelOf(view.state)
    return panel === null ? null : behind(selection, panel.source.length)
  }
  const move = (): void => {
    const selection = signal.aborted ? null : selectionBehindPanel()
    if (selection !== null) view.dispatch({ selection })
  }
  const update = (): void => {
    if (selectionBehindPanel() !== null) queueMicrotask(move)
  }
  update()
  return { update }
})

/** Opens the row for a new property. A note without front matter gets some, unless that would hide a block such as TOML. */
const startProperty: Command = (view) => {
  const { state } = view
  if (state.readOnly) return false
  const { properties } = state.field(propertiesField)
  if (foreignFrontMatterIn(state) !== null) return false
  const end = lineEndOf(state.doc.line(1))
  if (modeOf(state) === 'source' || (properties !== null && properties.problem !== null)) {
    const from = properties?.closing ?? 0
    const insert = properties === null ? `---${end}${end}---${end}` : end
    const anchor = properties === null ? 3 + end.length : from
    view.dispatch({ changes: { from, insert }, selection: { anchor }, scrollIntoView: true })
    return true
  }
  view.dispatch({
    changes: properties === null ? { from: 0, insert: `---${end}---${end}` } : [],
    effects: [
      setPanel.of({ isAdding: true, isFolded: false, isSource: false }),
      EditorView.scrollIntoView(0),
    ],
  })
  return true
}

/** Like `startProperty`, and says why if the note can have none. */
export function addProperty(notify: (text: string) => void): Command {
  return (view) => {
    const foreign = foreignFrontMatterIn(view.state)
    if (foreign !== null) notify(translate(explainPropertyError(foreign, '')))
    return startProperty(view)
  }
}

export const propertiesPanel: Extension = [
  propertiesField,
  decorations,
  Prec.low(guard),
  hiddenYaml,
  cursorGuard,
]
