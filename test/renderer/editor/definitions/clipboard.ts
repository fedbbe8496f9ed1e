/** Cuts and pastes on an editor's state, with the transactions that CodeMirror's handlers make. */
import { EditorSelection, EditorState, type TransactionSpec } from '@codemirror/state'
import {
  carriedDefinitions,
  copiedDefinitions,
  definitionsType,
  receive,
} from '../../../../src-renderer/editor/clipboard/definitions.ts'
import { editorExtensions } from '../../../../src-renderer/editor/editor-setup.ts'
import { propertiesPanel } from '../../../../src-renderer/editor/properties/properties.ts'
import { tables } from '../../../../src-renderer/editor/tables/tables.ts'
import { undoWithGroups } from '../../../../src-renderer/session/undo-groups.ts'

export interface Copied {
  readonly text: string
  readonly definitions: string | null
}

const extensions = [editorExtensions(''), carriedDefinitions, tables, propertiesPanel]

export class Note {
  state: EditorState

  /** `«` and `»` enclose a selection, and `‸` is a cursor. */
  constructor(marked: string) {
    const ranges = []
    let doc = ''
    for (const part of marked.replaceAll('‸', '«»').split('»')) {
      const [before, selected] = part.split('«')
      const from = doc.length + before.length
      doc += before + (selected ?? '')
      if (selected !== undefined) ranges.push(EditorSelection.range(from, doc.length))
    }
    const selection = ranges.length > 0 ? EditorSelection.create(ranges) : undefined
    this.state = EditorState.create({ doc, selection, extensions })
  }

  get text(): string {
    return this.state.doc.toString()
  }

  /** With `‸` at the main cursor. */
  get marked(): string {
    const { head } = this.state.selection.main
    return `${this.text.slice(0, head)}‸${this.text.slice(head)}`
  }

  dispatch(...specs: TransactionSpec[]): void {
    this.state = this.state.update(...specs).state
  }

  select(anchor: number, head = anchor): this {
    this.dispatch({ selection: { anchor, head } })
    return this
  }

  copy(): Copied {
    const { doc, selection } = this.state
    const texts = selection.ranges.map(({ from, to, empty }) =>
      empty ? doc.lineAt(from).text : doc.sliceString(from, to),
    )
    return { text: texts.join('\n'), definitions: copiedDefinitions(this.state) }
  }

  cut(): Copied {
    const copied = this.copy()
    const { doc, selection } = this.state
    const changes = selection.ranges.map(({ from, to, empty }) => {
      const line = doc.lineAt(from)
      return empty ? { from: line.from, to: Math.min(doc.length, line.to + 1) } : { from, to }
    })
    this.dispatch({ changes, userEvent: 'delete.cut' })
    return copied
  }

  paste({ text, definitions }: Copied, userEvent = 'input.paste'): this {
    const lines = text.replaceAll('\r\n', '\n').split('\n')
    const isByLine = lines.length === this.state.selection.ranges.length
    const spec = this.state.changeByRange(({ from, to }) => {
      const insert = isByLine ? lines.shift() : lines.join('\n')
      return { changes: { from, to, insert }, range: EditorSelection.cursor(from + insert.length) }
    })
    const getData = (type: string) => (type === definitionsType ? (definitions ?? '') : text)
    const target = new EventTarget()
    target.addEventListener('paste', (event) => {
      receive(event, { getData })
      this.dispatch(spec, { userEvent })
    })
    target.dispatchEvent(new Event('paste'))
    return this
  }

  undo(): this {
    undoWithGroups({
      state: this.state,
      dispatch: (transactions) => {
        this.state = transactions.at(-1).state
      },
    })
    return this
  }
}
