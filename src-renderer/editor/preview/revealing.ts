/** The selection that decides which marks show. It follows the real one, except while the mouse is down or the editor is idle. */
import { syntaxTree } from '@codemirror/language'
import {
  EditorSelection,
  type EditorState,
  type Extension,
  type SelectionRange,
  StateEffect,
  StateField,
  type Transaction,
} from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { mapSpan, reachesInto } from '../hidden/hidden-text.ts'
import { scopedPlugin } from '../scoped-plugin.ts'
import { modeOf } from './mode.ts'

/** What the mouse is pressed on; null while it is up. */
type Press = 'marked-text' | 'other' | null

interface Revealing {
  readonly isFocused: boolean
  /** Marks that appeared under a pressed mouse would move the text, and turn the click into a drag. */
  readonly press: Press
  /** The cursor stands in for one on another line. */
  readonly isStandIn: boolean
  /** Shown without a cursor in them. */
  readonly revealed: readonly Span[]
  readonly ranges: readonly SelectionRange[]
}

export const setFocused = StateEffect.define<boolean>()
/** The cursor reveals nothing until the selection changes. */
export const keepMarksHidden = StateEffect.define<null>()
/** Shows the source of a range, until the selection changes and is apart from it. */
export const reveal = StateEffect.define<Span>({ map: mapSpan })
const setPressed = StateEffect.define<Press>()

/** Draws everything again, because something outside the text has changed. */
export const redraw = StateEffect.define<null>()

const none: readonly SelectionRange[] = []

const revealingField = StateField.define<Revealing>({
  create: () => ({ isFocused: false, press: null, isStandIn: false, revealed: [], ranges: none }),
  update: (before, transaction) => {
    const { effects, changes, docChanged, selection, newSelection } = transaction
    const revealed = revealedAfter(before.revealed, transaction)
    let { isFocused, press, ranges } = before
    let isStandIn = before.isStandIn && selection === undefined
    for (const effect of effects) {
      if (effect.is(keepMarksHidden)) isStandIn = true
      if (effect.is(setFocused)) isFocused = effect.value
      if (effect.is(setPressed)) press = effect.value
    }
    if (press !== null) ranges = docChanged ? ranges.map((range) => range.map(changes)) : ranges
    // A match of the find panel is selected while the focus is in the panel.
    else ranges = (isFocused && !isStandIn) || !newSelection.main.empty ? newSelection.ranges : none
    if (press === null && revealed.length > 0)
      ranges = [...ranges, ...revealed.map(({ from }) => EditorSelection.cursor(from + 1))]
    return { isFocused, press, isStandIn, revealed, ranges }
  },
})

function revealedAfter(before: readonly Span[], transaction: Transaction): readonly Span[] {
  const { changes, selection, effects } = transaction
  const added = effects.flatMap((effect) => (effect.is(reveal) ? [effect.value] : []))
  const kept = before
    .map((span) => mapSpan(span, changes))
    .filter((span) => selection?.ranges.some((range) => reachesInto(range, span)) ?? true)
    .filter((span) => !added.some(({ from }) => from === span.from))
  return [...kept, ...added].filter(({ from, to }) => from < to)
}

export function revealingRanges(state: EditorState): readonly SelectionRange[] {
  return modeOf(state) === 'reading' ? none : (state.field(revealingField, false)?.ranges ?? none)
}

export function isPressedOnMarkedText(state: EditorState): boolean {
  return state.field(revealingField).press === 'marked-text'
}

/** Whether the range shows its source. Only the ends of a selection count, so selecting a passage leaves it as it looks. */
export function isRevealed(state: EditorState, from: number, to: number): boolean {
  if (modeOf(state) === 'source') return true
  return revealingRanges(state).some(
    (range) => (range.from >= from && range.from <= to) || (range.to >= from && range.to <= to),
  )
}

export function isRedrawRequested({ effects, startState, state }: Transaction): boolean {
  return (
    modeOf(startState) !== modeOf(state) ||
    startState.readOnly !== state.readOnly ||
    effects.some((effect) => effect.is(redraw))
  )
}

export function needsRedraw(transaction: Transaction): boolean {
  const { startState, state, docChanged } = transaction
  return (
    docChanged ||
    revealingRanges(startState) !== revealingRanges(state) ||
    syntaxTree(startState) !== syntaxTree(state) ||
    isRedrawRequested(transaction)
  )
}

/** Safe during an update of the editor, when dispatching is not allowed. */
export function requestRedraw(view: EditorView): void {
  queueMicrotask(() => {
    if (view.dom.isConnected) view.dispatch({ effects: redraw.of(null) })
  })
}

/** CodeMirror reads the last change of a composition from the DOM shortly after it ends. */
const afterCompositionMs = 60
const releaseEvents = ['mouseup', 'dragend', 'keydown', 'contextmenu', 'blur'] as const

const tracking = scopedPlugin((view, signal) => {
  const isStale = () => view.state.field(revealingField).isFocused !== view.hasFocus
  const syncFocus = (): void =>
    queueMicrotask(() => {
      if (!signal.aborted && isStale()) view.dispatch({ effects: setFocused.of(view.hasFocus) })
    })
  const release = (): void => {
    if (signal.aborted || view.state.field(revealingField).press === null) return
    // The browser reports a tap's cursor only after `mouseup`, and a redraw before that would put the former one back.
    view.dom.ownerDocument.dispatchEvent(new Event('selectionchange'))
    const { main } = view.state.selection
    const isSlip = !main.empty && !hasWidth(view, main)
    const cursor = isSlip ? { selection: EditorSelection.cursor(main.head) } : {}
    view.dispatch({ effects: setPressed.of(null), ...cursor })
  }
  for (const name of releaseEvents) window.addEventListener(name, release, { signal })
  view.contentDOM.addEventListener('focus', syncFocus, { signal })
  // The state outlives its view, and may have been left focused or pressed.
  syncFocus()
  queueMicrotask(release)
  return { update: () => isStale() && syncFocus() }
})

const observers = EditorView.domEventObservers({
  mousedown: ({ button, target }, view) => {
    if (button !== 0) return
    const isMarked = target instanceof Element && getComputedStyle(target).display === 'inline'
    view.dispatch({ effects: setPressed.of(isMarked ? 'marked-text' : 'other') })
  },
  compositionend: (_event, view) => void setTimeout(() => requestRedraw(view), afterCompositionMs),
})

/** False if the range holds only hidden text. */
function hasWidth(view: EditorView, { from, to }: SelectionRange): boolean {
  const start = view.coordsAtPos(from, -1)
  const end = view.coordsAtPos(to, 1)
  if (start === null || end === null || view.state.doc.lineAt(from).to < to) return true
  return Math.abs(start.left - end.left) >= 1 || start.bottom <= end.top
}

/** The first click of a double click may reveal marks and move the words, so the second takes the word that the first one hit. */
const wordOfFirstClick = EditorView.mouseSelectionStyle.of((view, start) => {
  const { main, ranges } = view.state.selection
  const isPlain = start.detail === 2 && !start.shiftKey && main.empty && ranges.length === 1
  const first = isPlain && modeOf(view.state) === 'live' ? view.state.wordAt(main.head) : null
  const now = view.posAtCoords({ x: start.clientX, y: start.clientY }, false)
  if (first === null || (now >= first.from && now <= first.to)) return null
  if (view.state.doc.lineAt(now).from !== view.state.doc.lineAt(main.head).from) return null
  let word = first
  return {
    update: ({ changes }) => {
      word = word.map(changes)
    },
    get: ({ clientX: x, clientY: y }) => {
      if (Math.hypot(x - start.clientX, y - start.clientY) < 4)
        return EditorSelection.create([word])
      const at = view.posAtCoords({ x, y }, false)
      const { from, to } = view.state.wordAt(at) ?? { from: at, to: at }
      return from < word.from
        ? EditorSelection.single(word.to, from)
        : EditorSelection.single(word.from, Math.max(to, word.to))
    },
  }
})

export const revealing: Extension = [revealingField, tracking, observers, wordOfFirstClick]
