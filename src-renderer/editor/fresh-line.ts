/**
 * A note that is opened to write at its end gets a new line there, if its last line is complete. So does one that has no line to
 * write in below its title, or whose text begins with a block that typing would break. The line is added with the first input, so that merely opening a note never edits it.
 */
import { type EditorState, type Extension, Prec, StateEffect, StateField } from '@codemirror/state'
import { EditorView, keymap, ViewPlugin } from '@codemirror/view'
import { lineEndOf } from './changes.ts'
import { keepMarksHidden } from './preview/revealing.ts'
import { takesText } from './text-input.ts'
import { textStart, titleDisplayOf, titleEnd } from './title/title-display.ts'

/** Offers the new line. The offer ends at the next change of the selection. */
export const offerFreshLine = StateEffect.define<null>()

/** The effects that offer the line to a cursor at the title's end. */
export const lineBelowTitle = [offerFreshLine.of(null), keepMarksHidden.of(null)]

const isOffered = StateField.define<boolean>({
  create: () => false,
  update: (was, { effects, selection }) =>
    effects.some((effect) => effect.is(offerFreshLine)) || (was && selection === undefined),
})

const completeLines = [
  /^ {0,3}#{1,6}[ \t]+\S/, // a heading
  /^ {0,3}(?:-{3,}|\*{3,}|_{3,}|={3,}|`{3,}|~{3,}|\$\$)$/, // a rule or a closing fence
  /(?:\]\]|%%|-->|\p{L}[.!?。！？])$/u, // an embed, a link, a comment or a sentence
  /^!?\[.*\)$/, // an image or a Markdown link
  /^#\S+$/, // a tag
]

/** A line that ends with a space or a colon is incomplete. */
export function isCompleteLine(text: string): boolean {
  return !/[\s:：]$/.test(text) && completeLines.some((pattern) => pattern.test(text))
}

/** Where the line is offered below the title; null if it is not. */
export function offerBelowTitle(state: EditorState): number | null {
  const end = state.field(isOffered, false) ? titleEnd(state) : null
  return end !== null && state.selection.main.head <= end ? end : null
}

function offerAtEnd(state: EditorState): number | null {
  const { doc, selection } = state
  const isAtEnd = state.field(isOffered) && selection.main.from === doc.length
  return isAtEnd && isCompleteLine(doc.line(doc.lines).text) ? doc.length : null
}

const blockStart = /^ {0,3}(?:```|~~~|\$\$|!\[|<|(?:[-*_] *){3,}\r?$)/

/** Whether a line begins here that would lose its meaning or its place with words in front of it. */
export function startsBlock({ doc }: EditorState, at: number): boolean {
  const { from, text } = doc.lineAt(at)
  return from === at && blockStart.test(text)
}

/** Adds a line for the cursor above the block that the text begins with. False if none is offered there. */
function addLineAbove(view: EditorView): boolean {
  const { state } = view
  const { head } = state.selection.main
  if (!state.field(isOffered, false) || !startsBlock(state, head)) return false
  if (head !== textStart(state) || !takesText(view)) return false
  view.dispatch({
    changes: { from: head, insert: lineEndOf(state.doc.line(1)) },
    selection: { anchor: head },
    userEvent: 'input.type',
  })
  return true
}

function addLine(view: EditorView, from: number | null): void {
  if (from === null || !takesText(view)) return
  const insert = lineEndOf(view.state.doc.line(1))
  view.dispatch({
    changes: { from, insert },
    selection: { anchor: from + insert.length },
    userEvent: 'input.type',
  })
}

function startLine(view: EditorView): void {
  if (!addLineAbove(view)) addLine(view, offerBelowTitle(view.state) ?? offerAtEnd(view.state))
}

/** Call before a command writes at the cursor, which would otherwise change the title, or the block below it. */
export function startLineBelowTitle(view: EditorView): void {
  if (!addLineAbove(view)) addLine(view, offerBelowTitle(view.state))
}

function withdraw(view: EditorView): void {
  view.dispatch({ selection: view.state.selection })
}

/** The cursor is drawn on the offered line, unless text is there. */
function isDrawnBelow(state: EditorState): boolean {
  return offerBelowTitle(state) === state.doc.length
}

/** A style draws it, because a widget would disturb an input method. */
const drawnCursor = EditorView.contentAttributes.of(({ state }) =>
  isDrawnBelow(state) ? { class: 'is-below-title' } : null,
)

/** Whether the cursor is at the end of a text that has nothing but the title, which the field shows too. */
function isBehindLoneTitle(state: EditorState): boolean {
  const { length } = state.doc
  if (state.selection.main.from < length) return false
  return titleEnd(state) === length && titleDisplayOf(state).kind !== 'line'
}

/** The cursor is at the title's end already, so a key or a click that leads there would not end the offer by itself. */
const enteringTitle = ViewPlugin.define(
  () => ({ wasOffered: false, wasHidden: false, isTap: false }),
  {
    eventHandlers: {
      keydown({ key, altKey, ctrlKey, metaKey, shiftKey }, view) {
        if (offerBelowTitle(view.state) === null) return false
        const isPlain = !(altKey || ctrlKey || metaKey || shiftKey) && isDrawnBelow(view.state)
        const isBack = key === 'Backspace' || key === 'Delete' || (isPlain && key === 'ArrowLeft')
        if (isBack || key === 'End') withdraw(view)
        return isBack || (isPlain && (key === 'ArrowDown' || key === 'ArrowRight'))
      },
    },
    eventObservers: {
      // Whoever comes back to that row wants to write, and not to see the title twice.
      focus(_event, view) {
        if (isBehindLoneTitle(view.state) && offerBelowTitle(view.state) === null)
          view.dispatch({ selection: view.state.selection, effects: lineBelowTitle })
      },
      pointerdown({ pointerType }, { state }) {
        this.wasOffered = offerBelowTitle(state) !== null
        this.wasHidden = titleDisplayOf(state).kind === 'instead'
        this.isTap = pointerType === 'touch'
      },
      click({ clientY }, view) {
        const { empty, head } = view.state.selection.main
        const end = titleEnd(view.state)
        if (!empty || end === null) return
        // The row of a hidden last line looks empty, and a click there is for writing.
        if (this.wasHidden && view.state.doc.lineAt(end).to === view.state.doc.length) {
          return view.dispatch({ selection: { anchor: end }, effects: lineBelowTitle })
        }
        if (!this.wasOffered || head !== end) return
        const isOnTitle = clientY <= (view.coordsAtPos(head - 1)?.bottom ?? clientY)
        // A touch screen opens a note without the focus, and a tap below the title is how writing begins.
        if (this.isTap && !isOnTitle) view.dispatch({ effects: lineBelowTitle })
        else if (isOnTitle || head === view.state.doc.length) withdraw(view)
      },
    },
  },
)

/** The keys whose commands write at the cursor. They go on to those commands. */
const writingKeys = ['Mod-b', 'Mod-i', 'Mod-Shift-k', 'Mod-Enter', 'Tab'].map((key) => ({
  key,
  run: (view: EditorView): boolean => {
    startLineBelowTitle(view)
    return false
  },
}))

export const freshLine: Extension = [
  isOffered,
  drawnCursor,
  Prec.highest([enteringTitle, keymap.of(writingKeys)]),
  EditorView.domEventObservers({
    beforeinput: ({ inputType, data }, view) => {
      if (inputType !== 'insertText') return
      // A space continues the last line.
      if (/^\S/.test(data ?? '')) startLine(view)
      else startLineBelowTitle(view)
    },
    compositionstart: (_event, view) => startLine(view),
    paste: (_event, view) => startLine(view),
  }),
]
