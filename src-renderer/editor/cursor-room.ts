/** Keeps the cursor's line away from the editor's bottom edge, and on the screen while a note that has just opened fills in. */
import { type Extension, StateEffect } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { scopedPlugin } from './scoped-plugin.ts'

/** The room below the cursor, in lines. */
const roomLines = 3
/** The same as a share of the editor's height, of which a phone's keyboard leaves little. */
const roomShareMax = 0.25

/** Keeps the cursor in view while queries, embeds and pictures above it grow, until the user does anything. */
export const holdCursor = StateEffect.define<null>()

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

const userEvents = ['wheel', 'pointerdown', 'keydown'] as const

export const cursorRoom: Extension = scopedPlugin((view, signal) => {
  let isHeld = false
  const release = (): void => {
    isHeld = false
  }
  for (const name of userEvents)
    window.addEventListener(name, release, { signal, capture: true, passive: true })
  // A screen reader scrolls without any of those events.
  let formerTop = 0
  const releaseIfScrolledAway = (): void => {
    if (!isHeld) return
    const { scrollTop, clientHeight } = view.scrollDOM
    const { top, bottom } = view.lineBlockAt(view.state.selection.main.from)
    const shownFrom = scrollTop - view.documentPadding.top
    if (scrollTop < formerTop ? top > shownFrom + clientHeight : bottom < shownFrom) release()
    formerTop = scrollTop
  }
  view.dom.addEventListener('scroll', releaseIfScrolledAway, { signal, capture: true })
  const showCursor = (): void => {
    if (signal.aborted || !isHeld) return
    const { from } = view.state.selection.main
    view.dispatch({ effects: EditorView.scrollIntoView(from, { yMargin: roomIn(view) }) })
  }
  return {
    update: ({ transactions, heightChanged }) => {
      for (const { effects, selection, scrollIntoView } of transactions) {
        if (selection !== undefined) isHeld = effects.some((effect) => effect.is(holdCursor))
        if (scrollIntoView) view.requestMeasure(makeRoom)
      }
      // Only a measurement, which has no transaction, knows the real heights.
      if (isHeld && heightChanged && transactions.length === 0) queueMicrotask(showCursor)
    },
  }
})
