/** The scrolling header above the text, with the note's details and title field, and the keys that move the focus there. */
import { type EditorState, type Extension, Prec, type TransactionSpec } from '@codemirror/state'
import { type Command, EditorView, keymap, ViewPlugin } from '@codemirror/view'
import { noteOf } from '../../session/note-of.ts'
import { createStore, type Store } from '../../ui/store.ts'
import { lineBelowTitle, offerFreshLine, startLineBelowTitle, startsBlock } from '../fresh-line.ts'
import { keepMarksHidden } from '../preview/revealing.ts'
import { element } from '../preview/widgets.ts'
import { panelOf, propertiesField } from '../properties/properties-state.ts'
import {
  openingPosition,
  ownTitleOf,
  setOwnTitle,
  type TitleDisplay,
  textStart,
  titleDisplay,
  titleDisplayOf,
  titleEnd,
  typingStart,
} from './title-display.ts'

export interface NoteHead {
  readonly dom: HTMLElement
  /** What the field shows. Null while the first line is drawn as the title. */
  readonly title: Store<string | null>
  /** The front matter while the panel shows its rows; otherwise "". */
  readonly shownProperties: Store<string>
  /** Call after filling `dom`, so that the text has its place before the editor scrolls. */
  measure(): void
}

function shownTitle(display: TitleDisplay): string | null {
  return display.kind === 'line' ? null : display.title
}

/** The head lies over the text's top padding, the one offset that CodeMirror watches. */
const plugin = ViewPlugin.define((view) => {
  const { scrollDOM } = view
  const dom = element('div', 'note-head')
  const title = createStore<string | null>(null)
  const shownProperties = createStore('')
  const follow = (state: EditorState): void => {
    title.set(shownTitle(titleDisplayOf(state)))
    shownProperties.set(state.field(propertiesField).isFolded ? '' : (panelOf(state)?.source ?? ''))
  }
  follow(view.state)
  let height = 0
  const measure = (): void => {
    const before = height
    const now = dom.offsetHeight
    if (now === before || now === 0) return
    height = now
    const { scrollTop } = scrollDOM
    scrollDOM.style.setProperty('--head-height', `${now}px`)
    if (scrollTop > before) scrollDOM.scrollTop = scrollTop + now - before
    view.requestMeasure()
  }
  const resizes = new ResizeObserver(measure)
  resizes.observe(dom)
  scrollDOM.prepend(dom)
  return {
    dom,
    title,
    shownProperties,
    measure,
    update: ({ state }) => follow(state),
    destroy: () => {
      resizes.disconnect()
      dom.remove()
    },
  }
})

export function headOf(view: EditorView): NoteHead | null {
  return view.plugin(plugin)
}

/** Puts the cursor where a note opens. Until the title is known that is offset 0, from which `showOwnTitle` moves it. */
export function opening(state: EditorState): TransactionSpec {
  if (ownTitleOf(state) === undefined) return { selection: { anchor: 0 } }
  return entering(state, noteOf(state) === null ? typingStart : openingPosition)
}

/** Puts the cursor at the place, and offers a line there if typing would change the title or break a block. */
function entering(state: EditorState, place: (state: EditorState) => number): TransactionSpec {
  // A cursor in the title's line would reveal it.
  const { state: away } = state.update({
    selection: { anchor: state.doc.length },
    effects: keepMarksHidden.of(null),
  })
  const anchor = place(away)
  const selection = { anchor }
  if (anchor === titleEnd(away)) return { selection, effects: lineBelowTitle }
  return { selection, effects: startsBlock(away, anchor) ? offerFreshLine.of(null) : [] }
}

/** Sets the note's own title. Only then is it known where the text begins, so a cursor that is still at the start moves there. */
export function showOwnTitle(view: EditorView, title: string | null): void {
  const { state } = view
  const known = ownTitleOf(state)
  if (known === title) return
  const effects = setOwnTitle.of(title)
  const end = { anchor: state.doc.length }
  const titled = state.update({ effects, selection: end }).state
  const display = titleDisplayOf(titled)
  const first = display.kind === 'instead' ? display.line.from : typingStart(titled)
  const isAtStart = known === undefined && state.selection.main.to <= first
  view.dispatch({ effects }, isAtStart ? opening(titled) : {})
}

/** False if the first line is the title. */
export function focusTitle(view: EditorView): boolean {
  const field = headOf(view)?.dom.querySelector('textarea')
  if (!field || titleDisplayOf(view.state).kind === 'line') return false
  field.focus()
  field.setSelectionRange(field.value.length, field.value.length)
  view.scrollDOM.scrollTop = 0
  return true
}

export function focusTextStart(view: EditorView): void {
  view.dispatch(entering(view.state, openingPosition), { scrollIntoView: true })
  view.focus()
}

/** Enter in the title. A text that begins with a block gets a line above it, so that the cursor shows where words will go. */
export function writeBelowTitle(view: EditorView): void {
  focusTextStart(view)
  const { state } = view
  const { head } = state.selection.main
  if (startsBlock(state, head)) startLineBelowTitle(view)
}

function isOnFirstLine({ state }: EditorView): boolean {
  return state.doc.lineAt(state.selection.main.from).from <= textStart(state)
}

/** From the first row of the text to the last property, or else to the title. */
const leaveUpwards: Command = (view) => {
  const { main } = view.state.selection
  if (!main.empty || !isOnFirstLine(view)) return false
  const here = view.coordsAtPos(main.head, main.assoc || 1)
  const start = view.coordsAtPos(view.state.doc.lineAt(main.head).from)
  if (here && start && here.top >= start.bottom) return false
  const last = [...view.contentDOM.querySelectorAll<HTMLElement>('.properties [data-stop]')].at(-1)
  last?.focus()
  return last !== undefined || focusTitle(view)
}

const keys = keymap.of([{ key: 'ArrowUp', run: leaveUpwards }])

/** Scrolling to the start of the text shows the head too. */
const scrolling = EditorView.scrollHandler.of(({ state, scrollDOM }, { head }, { y }) => {
  // Properties may fill the window, and only `nearest` goes on to the cursor below them.
  if (head > (panelOf(state) === null || y === 'nearest' ? typingStart(state) : 0)) return false
  scrollDOM.scrollTop = 0
  return y !== 'nearest'
})

export const noteHead: Extension = [titleDisplay, plugin, Prec.high(keys), scrolling]
