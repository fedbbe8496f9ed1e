/** A note's editor without a browser. Its layout has one row for each line, and what a decoration hides stays on its row. */
import { ensureSyntaxTree, Language } from '@codemirror/language'
import {
  type ChangeSet,
  EditorSelection,
  EditorState,
  type SelectionRange,
  Transaction,
  type TransactionSpec,
} from '@codemirror/state'
import { type DecorationSet, Direction, EditorView } from '@codemirror/view'
import { CodeMirror, Vim } from '@replit/codemirror-vim'
import { editorExtensions } from '../../../src-renderer/editor/editor-setup.ts'
import { folding } from '../../../src-renderer/editor/folding/folding.ts'
import { construct } from '../../../src-renderer/editor/preview/construct.ts'
import { drawVisible } from '../../../src-renderer/editor/preview/inline-builder.ts'
import { revealingRanges, setFocused } from '../../../src-renderer/editor/preview/revealing.ts'
import { isViewFence } from '../../../src-renderer/editor/preview/view-fence.ts'
import { TextWidget } from '../../../src-renderer/editor/preview/widgets.ts'
import { propertiesPanel } from '../../../src-renderer/editor/properties/properties.ts'
import { tables } from '../../../src-renderer/editor/tables/tables.ts'
import { showsYaml, spanOf } from '../../../src-renderer/features/views/hosts/fence-span.ts'
import '../../../src-renderer/editor/vim/vim-mode.ts'
import { fenceBlocks } from '../../../src-renderer/features/views/hosts/fence-block.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { commandsOf } from './editor-commands.ts'

/** The widget of a view needs a browser to load, so a text takes its place. */
const viewFences = construct.of({
  nodes: ['FencedCode'],
  block: (node, { state, text, replace }) => {
    if (isViewFence(node, text) && !showsYaml(spanOf(state.doc, node), revealingRanges(state)))
      replace(node, new TextWidget({ text: 'View', className: '' }))
  },
})

const extensions = [editorExtensions(''), tables, propertiesPanel, folding, viewFences, fenceBlocks]

export const commands = commandsOf(EditorState.create({ extensions }))

function spansOf(set: DecorationSet): Span[] {
  const spans: Span[] = []
  for (const each = set.iter(); each.value !== null; each.next())
    if (each.value.point && each.from < each.to) spans.push({ from: each.from, to: each.to })
  return spans
}

export class ScreenlessEditor {
  state: EditorState
  /** Since the last call of `watch`. */
  changes: ChangeSet
  readonly scrollDOM = { classList: { contains: () => false }, scrollTop: 0 }
  readonly textDirection = Direction.LTR
  readonly dom = new EventTarget()
  readonly contentDOM = new EventTarget()
  readonly defaultLineHeight = 1
  #vim: CodeMirror | null = null

  constructor(doc: string) {
    this.state = EditorState.create({ doc, extensions })
    this.changes = this.state.changes()
    this.dispatch({ effects: setFocused.of(true) })
    this.select(0)
  }

  get text(): string {
    return this.state.doc.toString()
  }

  get selected(): string {
    const { from, to } = this.state.selection.main
    return this.state.sliceDoc(from, to)
  }

  /** What the decorations of whole lines replace. */
  get hiddenLines(): Span[] {
    const sets = this.state.facet(EditorView.decorations)
    return sets.flatMap((set) => (typeof set === 'function' ? [] : spansOf(set)))
  }

  /** With the link addresses and formulas within lines, which are longer than any mark. */
  get hidden(): Span[] {
    const { state } = this
    const viewport = { from: 0, to: state.doc.length }
    const lineBlockAt = (at: number) => state.doc.lineAt(at)
    const { atomic } = drawVisible({ state, viewport, visibleRanges: [viewport], lineBlockAt })
    const isSource = ({ from, to }: Span) =>
      /^(?:\]\(.+\)|\[\[.+\||\$.+\$)$/.test(state.sliceDoc(from, to))
    return [...this.hiddenLines, ...spansOf(atomic).filter(isSource)]
  }

  shows(words: string): boolean {
    const at = this.text.indexOf(words)
    return at >= 0 && !this.hidden.some(({ from, to }) => from < at + words.length && to > at)
  }

  watch(): void {
    this.changes = this.state.changes()
  }

  select(anchor: number, head = anchor, userEvent = 'select'): this {
    this.dispatch({ selection: { anchor, head }, userEvent })
    return this
  }

  /** Puts the cursor before the words. */
  at(words: string): this {
    return this.select(this.text.indexOf(words))
  }

  /** Selects what CodeMirror does for three clicks: the row with its line end. */
  tripleClick(at: number): this {
    const { from, to } = this.lineBlockAt(at)
    return this.select(from, Math.min(to + 1, this.state.doc.length), 'select.pointer')
  }

  type(text: string, userEvent = 'input.type'): this {
    if (!this.state.readOnly) this.dispatch(this.state.replaceSelection(text), { userEvent })
    return this
  }

  press(...names: string[]): this {
    for (const name of names) commands.get(name)!.some((run) => run(this as never))
    return this
  }

  /** Vim's keys, one for each character. Escape follows, unless a further call continues them. */
  vim(keys: string, isContinued = false): this {
    if (this.#vim === null) Vim.resetVimGlobalState_()
    this.#vim ??= Object.assign(new CodeMirror(this as never), {
      openNotification: () => () => {},
      scrollIntoView: () => {},
      charCoords: () => ({ left: 0, top: 0, bottom: 0 }),
    })
    Vim.maybeInitVimState_(this.#vim)
    for (const key of isContinued ? keys : [...keys, '<Esc>'])
      Vim.multiSelectHandleKey(this.#vim, key, 'user')
    return this
  }

  readonly dispatch = (...specs: (TransactionSpec | Transaction[])[]): void => {
    const [first] = specs
    const given = first instanceof Transaction ? [first] : first
    const all = Array.isArray(given) ? given : [this.state.update(...(specs as TransactionSpec[]))]
    for (const { state, changes } of all) {
      this.state = state
      this.changes = this.changes.compose(changes)
      for (const mark of Object.values(this.#vim?.marks ?? {})) mark.update(changes)
    }
    // A view tells the parser what is on the screen, or it would stop at what is left of the first screen.
    const { context } = this.state.field(Reflect.get(Language, 'state'))
    context.updateViewport({ from: 0, to: this.state.doc.length })
    ensureSyntaxTree(this.state, this.state.doc.length, 60_000)
  }

  // What the commands ask of a view

  focus(): void {}
  plugin = () => null
  coordsAtPos = () => null
  bidiSpans = () => []
  textDirectionAt = () => Direction.LTR

  lineBlockAt(at: number): Span & { length: number } {
    const { doc } = this.state
    let { from, to } = doc.lineAt(at)
    for (const span of this.hiddenLines) {
      if (span.from > to || span.to < from) continue
      from = Math.min(from, doc.lineAt(span.from).from)
      to = Math.max(to, doc.lineAt(span.to).to)
    }
    return { from, to, length: to - from }
  }

  moveToLineBoundary({ head }: SelectionRange, isForward: boolean): SelectionRange {
    return EditorSelection.cursor(this.lineBlockAt(head)[isForward ? 'to' : 'from'])
  }

  moveByChar({ head }: SelectionRange, isForward: boolean): SelectionRange {
    const at = head + (isForward ? 1 : -1)
    return EditorSelection.cursor(Math.max(0, Math.min(at, this.state.doc.length)))
  }

  moveVertically({ head }: SelectionRange, isDown: boolean): SelectionRange {
    const { doc } = this.state
    const row = this.lineBlockAt(head)
    const next = isDown ? row.to + 1 : row.from - 1
    if (next < 0 || next > doc.length) return EditorSelection.cursor(isDown ? doc.length : 0)
    const { from, to } = this.lineBlockAt(next)
    const at = from + head - row.from
    return EditorSelection.cursor(at > doc.lineAt(from).to ? to : at)
  }
}
