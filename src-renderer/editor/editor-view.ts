import { EditorSelection } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { type PresenceStore, typingReportGapMs } from '../session/presence-store.ts'
import type { NoteSession } from '../session/session.ts'
import { type SavedPosition, savedPositionOf, savePosition } from './cursor-memory.ts'
import { offerBelowTitle } from './fresh-line.ts'
import { busyWith, watchHangs } from './hang-mark.ts'
import { inMainText, onScreen, otherCursors, setOthers } from './other-cursors.ts'
import { propertiesField } from './properties/properties-state.ts'

/** CodeMirror reads the last change of an IME composition from the DOM shortly after the composition ends. */
export const afterCompositionMs = 80

/** Mounts an editor for the session at its last scroll position. Returns a function that unmounts it. */
export function showEditor(
  session: NoteSession,
  presence: PresenceStore,
  parent: HTMLElement,
  onView: (view: EditorView | null) => void,
): () => void {
  const stored = session.id === null ? null : savedPositionOf(session.id)
  const busy = (): void => {
    if (session.id !== null) busyWith(session.id)
  }
  const unwatch = watchHangs(() => session.id)
  busy()
  const view = new EditorView({
    parent,
    state: session.state,
    ...(stored === null ? {} : { scrollTo: topAt(session, stored) }),
    dispatchTransactions: (transactions, target) => {
      if (transactions.some((each) => each.docChanged || each.selection !== undefined)) busy()
      target.update(transactions)
      session.applyTransactions(target.state, transactions)
      if (transactions.some((each) => each.docChanged)) report(typingReportGapMs)
      else if (transactions.some((each) => each.selection !== undefined)) report()
    },
  })
  const report = (withinMs?: number): void =>
    presence.report(() => presenceOf(session, view), withinMs)
  const onMove = (): void => report()
  const unsubscribe = presence.subscribe(() => showOthers(session, presence, view))
  session.attach(view)
  restoreCursor(view, stored)
  const onCompositionEnd = (): void => {
    setTimeout(() => session.onCompositionEnd(), afterCompositionMs)
  }
  view.contentDOM.addEventListener('compositionend', onCompositionEnd)
  view.contentDOM.addEventListener('focus', onMove)
  view.contentDOM.addEventListener('blur', onMove)
  view.scrollDOM.addEventListener('scroll', busy, { capture: true })
  showOthers(session, presence, view)
  report()
  onView(view)
  return () => {
    if (session.id !== null) savePosition(session.id, positionIn(view))
    view.contentDOM.removeEventListener('compositionend', onCompositionEnd)
    unsubscribe()
    unwatch()
    presence.report(() => null)
    onView(null)
    session.detach()
    view.destroy()
  }
}

/** Maximum number of cursors per note that are sent to other devices. */
const reportedCursorsMax = 8

function presenceOf(session: NoteSession, view: EditorView) {
  const { id, version, state } = session
  if (id === null) return null
  return { id, version, cursors: view.hasFocus ? inMainText(state, reportedCursorsMax) : [] }
}

/** Ignores cursors reported for another version of the text; an update will follow soon. */
function showOthers(session: NoteSession, presence: PresenceStore, view: EditorView): void {
  if (view.composing) return
  const here = presence.get().present.filter(({ note }) => note === session.id)
  if (here.some(({ version }) => version !== null && version !== session.version)) return
  const cursors = onScreen(view.state, here)
  if (cursors.length === 0 && view.state.field(otherCursors).length === 0) return
  view.dispatch({ effects: setOthers.of(cursors) })
}

function topAt(session: NoteSession, { top }: SavedPosition) {
  const at = Math.min(top, session.state.doc.length)
  return EditorView.scrollIntoView(at, { y: 'start', yMargin: 0 })
}

/** Offset 0 stands for the place where a note opens, which is below its title. */
export function isAtOpening({ anchor, head }: Pick<SavedPosition, 'anchor' | 'head'>): boolean {
  return anchor === 0 && head === 0
}

/** Applies only to a newly opened session; an existing session has its own selection. */
function restoreCursor(view: EditorView, stored: SavedPosition | null): void {
  const { main } = view.state.selection
  if (stored === null || isAtOpening(stored) || !isAtOpening(main)) return
  view.dispatch({ selection: selectionAt(view, stored) })
}

/** The saved selection in today's text: it keeps its distance from the properties. */
export function selectionAt(view: EditorView, stored: SavedPosition): EditorSelection {
  const textFrom = frontMatterLength(view)
  const former = stored.textFrom ?? textFrom
  const place = (at: number): number =>
    Math.min(at < former ? at : at - former + textFrom, view.state.doc.length)
  return EditorSelection.single(place(stored.anchor), place(stored.head))
}

function frontMatterLength({ state }: EditorView): number {
  return state.field(propertiesField, false)?.properties?.source.length ?? 0
}

export function positionIn(view: EditorView): SavedPosition {
  const isOpening = offerBelowTitle(view.state) !== null
  const { anchor, head } = isOpening ? EditorSelection.cursor(0) : view.state.selection.main
  const top = view.lineBlockAtHeight(view.scrollDOM.scrollTop - view.documentPadding.top).from
  const textFrom = frontMatterLength(view)
  return { anchor, head, top: view.scrollDOM.scrollTop < 4 ? 0 : top, textFrom }
}
