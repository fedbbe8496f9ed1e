/** Keeps the cursor's line away from the editor's bottom edge, and on the screen while a note that was just opened or typed in fills in. */
import { type Extension, StateEffect, type Transaction } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { scopedPlugin } from './scoped-plugin.ts'

/** The room below the cursor, in lines. */
const roomLines = 3
/** The same as a share of the editor's height, of which a phone's keyboard leaves little. */
const roomShareMax = 0.25

/** Keeps the cursor in view while queries, embeds and pictures above it grow, until the user does anything. */
export const holdCursor = StateEffect.define<null>()

/** What has put the cursor where it is held. */
type Hold = 'opening' | 'typing'

function roomIn(view: EditorView): number {
  return Math.min(roomLines * view.defaultLineHeight, roomShareMax * view.scrollDOM.clientHeight)
}

/** CodeMirror's own margins do not serve: one applies to the top edge too, and the other hides the tooltips that it covers. */
const makeRoom = {
  key: 'room below the cursor',
  read: (view: EditorView): number => {
    const { head, assoc } = view.state.selection.main
    const cursor = view.coordsAtPos(head, assoc || 1)
    if (cursor === null) return 0
    return cursor.bottom + roomIn(view) - view.scrollDOM.getBoundingClientRect().bottom
  },
  write: (missing: number, { scrollDOM }: EditorView): void => {
    if (missing >= 1) scrollDOM.scrollTop += missing
  },
}

function isBelowScreen(view: EditorView, at: number): boolean {
  const { bottom } = view.scrollDOM.getBoundingClientRect()
  return view.documentTop + view.lineBlockAt(at).top > bottom - view.defaultLineHeight
}

function holdOf(transaction: Transaction): Hold | null {
  if (transaction.effects.some((effect) => effect.is(holdCursor))) return 'opening'
  return transaction.scrollIntoView && transaction.isUserEvent('input') ? 'typing' : null
}

const userEvents = ['wheel', 'pointerdown', 'keydown'] as const

export const cursorRoom: Extension = scopedPlugin((view, signal) => {
  let heldBy: Hold | null = null
  const release = (): void => {
    heldBy = null
  }
  for (const name of userEvents)
    window.addEventListener(name, release, { signal, capture: true, passive: true })
  // A screen reader scrolls without any of those events.
  let formerTop = 0
  const releaseIfScrolledAway = (): void => {
    if (heldBy === null) return
    const { scrollTop, clientHeight } = view.scrollDOM
    const { top, bottom } = view.lineBlockAt(view.state.selection.main.from)
    const shownFrom = scrollTop - view.documentPadding.top
    if (scrollTop < formerTop ? top > shownFrom + clientHeight : bottom < shownFrom) release()
    formerTop = scrollTop
  }
  view.dom.addEventListener('scroll', releaseIfScrolledAway, { signal, capture: true })
  const showCursor = (): void => {
    if (signal.aborted || heldBy === null) return
    const { from } = view.state.selection.main
    // Most keys change no height that matters, and must not cost a second transaction.
    if (heldBy === 'typing' && !isBelowScreen(view, from)) return
    view.dispatch({ effects: EditorView.scrollIntoView(from, { yMargin: roomIn(view) }) })
  }
  return {
    update: ({ transactions, heightChanged }) => {
      for (const transaction of transactions) {
        if (transaction.selection !== undefined) heldBy = holdOf(transaction)
        if (transaction.scrollIntoView) view.requestMeasure(makeRoom)
      }
      // Only a measurement, which has no transaction, knows the real heights.
      if (heldBy !== null && heightChanged && transactions.length === 0) queueMicrotask(showCursor)
    },
  }
})
