/** Draws the visible part of a note: one walk over the syntax tree that hands each node to its constructs. */

import { ensureSyntaxTree, syntaxTree } from '@codemirror/language'
import type { EditorState, Extension, Line, Range, Transaction } from '@codemirror/state'
import {
  Decoration,
  type DecorationSet,
  EditorView,
  ViewPlugin,
  type ViewUpdate,
  type WidgetType,
} from '@codemirror/view'
import { memoize } from '../../../src-shared/basics/collections.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Read, Span } from '../../../src-shared/markdown/span.ts'
import { noteOf } from '../../session/note-of.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { construct, type InlineDraw } from './construct.ts'
import { editedBlock } from './edited-block.ts'
import { addLayout, emptyLayout, type LineLayout } from './line-layout.ts'
import { modeOf } from './mode.ts'
import { isRedrawRequested, isRevealed, needsRedraw } from './revealing.ts'

const hidden = Decoration.replace({})

/** By class names, of which the constructs have a fixed number. */
const markOf = memoize((classes: string) => Decoration.mark({ class: classes }))

/** Words between hidden marks, such as a link's label. */
interface Enclosure {
  readonly outer: Span
  readonly inner: Span
}

class Drawing implements InlineDraw {
  readonly state
  readonly mode
  readonly ranges: Range<Decoration>[] = []
  readonly atomic: Range<Decoration>[] = []
  readonly enclosures: Enclosure[] = []
  readonly layouts = new Map<number, LineLayout>()
  /** The lines that are being drawn. */
  part: Span = { from: 0, to: 0 }
  readonly drawnLineEnd: (at: number) => number

  constructor(state: EditorState, drawnLineEnd: (at: number) => number) {
    this.state = state
    this.mode = modeOf(state)
    this.drawnLineEnd = drawnLineEnd
  }

  isRevealed(from: number, to: number): boolean {
    return isRevealed(this.state, from, to)
  }

  readonly text: Read = (from, to) => this.state.doc.sliceString(from, to)

  add(decoration: Decoration, from: number, to = from): void {
    // A block that spans two parts is visited for each.
    if (to >= this.part.from && from <= this.part.to) this.ranges.push(decoration.range(from, to))
  }

  mark(from: number, to: number, classes: string): void {
    if (from < to) this.add(markOf(classes), from, to)
  }

  clickable(from: number, to: number, classes: string, title?: string): void {
    if (from >= to) return
    const attributes = {
      role: 'link',
      // While editing, Tab indents and the cursor reaches links.
      ...(this.mode === 'reading' ? { tabindex: '0' } : {}),
      ...(title === undefined ? {} : { title: escapeBidi(title) }),
    }
    this.add(Decoration.mark({ class: `${classes} md-clickable`, attributes }), from, to)
  }

  hide(from: number, to: number): void {
    if (this.mode !== 'reading') return this.#replace(from, to, hidden)
    this.eachLine(from, to, (_, line) =>
      this.#replace(Math.max(from, line.from), Math.min(to, line.to), hidden),
    )
  }

  hideAround(outer: Span, inner: Span): void {
    this.hide(outer.from, inner.from)
    this.hide(inner.to, outer.to)
    this.enclosures.push({ outer, inner })
  }

  replace(from: number, to: number, widget: WidgetType): void {
    this.#replace(from, to, Decoration.replace({ widget }))
  }

  media(from: number, to: number, widget: WidgetType, isEdited: boolean): void {
    if (isEdited) this.add(Decoration.widget({ widget, side: 1, linkLength: to - from }), to)
    else this.#replace(from, to, Decoration.replace({ widget, linkLength: to - from }))
  }

  /** A view plugin may not replace line breaks, so such text stays as it is. */
  #replace(from: number, to: number, decoration: Decoration): void {
    if (this.mode === 'source' || from >= to || this.state.doc.lineAt(from).to < to) return
    this.add(decoration, from, to)
    this.atomic.push(decoration.range(from, to))
  }

  widget(at: number, widget: WidgetType): void {
    if (this.mode !== 'source') this.add(Decoration.widget({ widget, side: 1 }), at)
  }

  lines(from: number, to: number, classes: string): void {
    this.eachLine(from, to, (layout) => layout.classes.add(classes))
  }

  eachLine(from: number, to: number, visit: (layout: LineLayout, line: Line) => void): void {
    for (let at = Math.max(from, this.part.from); at <= Math.min(to, this.part.to);) {
      const line = this.layouts.get(at)?.line ?? this.state.doc.lineAt(at)
      const layout = this.layouts.get(line.from) ?? emptyLayout(line)
      this.layouts.set(line.from, layout)
      visit(layout, line)
      if (line.to >= to) return
      at = Math.max(line.to, this.drawnLineEnd(line.from)) + 1
    }
  }
}

function walk(
  drawing: Drawing,
  part: Span,
  visible: readonly Span[],
  tree = syntaxTree(drawing.state),
): void {
  const constructs = drawing.state.facet(construct)
  let next = 0
  drawing.part = part
  tree.iterate({
    from: part.from,
    to: part.to,
    enter: (cursor) => {
      // What is folded or replaced lies between the visible ranges. Nodes come in the order of their starts.
      while ((visible[next]?.to ?? Number.POSITIVE_INFINITY) < cursor.from) next++
      if ((visible[next]?.from ?? Number.POSITIVE_INFINITY) > cursor.to) return false
      const found = constructs.get(cursor.name)
      if (found === undefined) return true
      const { node } = cursor
      let isEntered = true
      for (const each of found) if (each.inline?.(node, drawing) === false) isEntered = false
      return isEntered
    },
  })
}

type View = Pick<EditorView, 'state' | 'viewport' | 'visibleRanges'> & {
  lineBlockAt(at: number): Span
}

interface Drawn {
  readonly decorations: DecorationSet
  readonly atomic: DecorationSet
  /** A tentative note gets its id without a transaction, and its links then lead from there. */
  readonly note: NoteId | null
  /** False if the parser was behind, or the decorations were only mapped. */
  readonly isExact: boolean
}

export function drawVisible(view: View): Drawn {
  const drawing = new Drawing(view.state, (at) => view.lineBlockAt(at).to)
  const { viewport, visibleRanges, state } = view
  walk(drawing, viewport, visibleRanges)
  // The cursor's line stays in the DOM when it scrolls away, and must keep its height.
  const line = state.doc.lineAt(state.selection.main.head)
  if (line.to < viewport.from || line.from > viewport.to) walk(drawing, line, [line])
  for (const layout of drawing.layouts.values()) addLayout(layout, drawing.ranges)
  return {
    decorations: Decoration.set(drawing.ranges, true),
    atomic: Decoration.set(drawing.atomic, true),
    note: noteOf(state),
    isExact: syntaxTree(state).length >= viewport.to,
  }
}

/** What `drawVisible` would return, by drawing only the edited block. Null if more may have changed. The viewport must not have moved. */
export function drawEdited(view: View, drawn: Drawn, transaction: Transaction): Drawn | null {
  const { state, viewport, visibleRanges } = view
  const block = drawn.isExact && drawn.note === noteOf(state) ? editedBlock(transaction) : null
  if (block === null || block.after.from < viewport.from || block.after.to > viewport.to)
    return null
  const drawing = new Drawing(state, (at) => view.lineBlockAt(at).to)
  walk(drawing, block.after, visibleRanges)
  for (const layout of drawing.layouts.values()) addLayout(layout, drawing.ranges)
  const replace = (set: DecorationSet, add: Range<Decoration>[]): DecorationSet =>
    without(set, block.before).map(transaction.changes).update({ add, sort: true })
  return {
    ...drawn,
    decorations: replace(drawn.decorations, drawing.ranges),
    atomic: replace(drawn.atomic, drawing.atomic),
  }
}

/** Filtering copies the set, so it is left out where it would remove nothing. */
function without(set: DecorationSet, { from, to }: Span): DecorationSet {
  const first = set.iter(from)
  if (first.value === null || first.from > to) return set
  return set.update({ filterFrom: from, filterTo: to, filter: () => false })
}

/** How far before a position the opening tag of an HTML pair is looked for. Other marks are found at any distance. */
export const openingTagDistanceMax = 2_000
/** How long a move of the cursor waits for its line to be parsed. */
const parseMsMax = 100

/** The hidden marks that hold the position, from the inside out. */
export function enclosuresAround(state: EditorState, at: number): Enclosure[] {
  const drawing = new Drawing(state, (from) => state.doc.lineAt(from).to)
  const part = { from: Math.max(state.doc.lineAt(at).from, at - openingTagDistanceMax), to: at }
  // On a busy machine, the parser may not have finished with the last key.
  const tree = ensureSyntaxTree(state, state.doc.lineAt(at).to, parseMsMax) ?? syntaxTree(state)
  walk(drawing, part, [part], tree)
  return drawing.enclosures.filter(({ outer }) => outer.from < at && at < outer.to).reverse()
}

const plugin = ViewPlugin.define((view) => ({
  drawn: drawVisible(view),
  update({ changes, viewportChanged, viewportMoved, transactions }: ViewUpdate): void {
    // A change of the DOM around an input method's text would end its composition.
    const isComposing = view.compositionStarted
    // On a busy machine the parser may not finish with the key. The marks would flash until it does.
    const isUnparsed =
      syntaxTree(view.state).length < view.viewport.to && !transactions.some(isRedrawRequested)
    if ((isComposing || isUnparsed) && !viewportMoved) {
      const { decorations, atomic } = this.drawn
      this.drawn = {
        ...this.drawn,
        decorations: decorations.map(changes),
        atomic: atomic.map(changes),
        isExact: false,
      }
    } else if (viewportChanged || transactions.some(needsRedraw)) {
      const only = transactions.length === 1 && !viewportMoved ? transactions[0] : undefined
      this.drawn = (only && drawEdited(view, this.drawn, only)) ?? drawVisible(view)
    }
  },
}))

/** The link of the picture or player whose widget is at this position, or whose link ends there. */
export function mediaSourceAt(view: EditorView, at: number, side: 'start' | 'end' = 'start') {
  let found = null as Span | null
  view.plugin(plugin)?.drawn.decorations.between(at, at, (from, to, { spec }) => {
    if (spec.linkLength === undefined || (side === 'start' ? from : to) !== at) return
    found = { from: to - spec.linkLength, to }
  })
  return found
}

export const inlineBuilder: Extension = [
  plugin,
  // Outer, so that a search match or a token does not split a slot or a tag in two.
  EditorView.outerDecorations.of(
    (view) => view.plugin(plugin)?.drawn.decorations ?? Decoration.none,
  ),
  EditorView.atomicRanges.of((view) => view.plugin(plugin)?.drawn.atomic ?? Decoration.none),
]
