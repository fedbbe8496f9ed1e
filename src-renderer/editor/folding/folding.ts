/** Folding of headings and lists. A single fold arrow follows the pointer, so that the lines need no decorations for it. */

import {
  codeFolding,
  foldEffect,
  foldedRanges,
  syntaxTree,
  unfoldEffect,
} from '@codemirror/language'
import { EditorState, type Extension, type StateEffect } from '@codemirror/state'
import { Direction, type EditorView } from '@codemirror/view'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { type Hidden, hiddenText, reachesInto } from '../hidden/hidden-text.ts'
import { lineMarks } from '../line-marks.ts'
import { isRevealed } from '../preview/revealing.ts'
import { editorButton, element, setLabel } from '../preview/widgets.ts'
import { scopedPlugin } from '../scoped-plugin.ts'
import { foldMemory } from './fold-memory.ts'
import { foldableOn, foldBehind, foldSpanOf, toggleFoldAt, wholeTree } from './fold-ranges.ts'
import './folding.css'

/** The arrow's width and height, in CSS pixels. */
const size = 24
/** The empty rim around the arrow's sign. */
const inset = 8

interface ArrowPosition {
  /** The start of the line that the arrow stands at. */
  readonly at: number
  readonly left: number
  readonly top: number
  readonly isFolded: boolean
  /** The margin has no room for both the arrow and a heading's marks. */
  readonly coversMarks: boolean
}

const foldArrow = scopedPlugin((view, signal) => {
  /** The pointer's height in the window; null while it is elsewhere or the user types. */
  let pointerY: number | null = null
  let at = 0
  const button = editorButton('fold-arrow', t('Fold'), () => toggleFoldAt(view, at))
  const show = (position: ArrowPosition | null): void => {
    button.hidden = position === null
    if (position === null) return
    at = position.at
    button.style.translate = `${position.left}px ${position.top}px`
    button.classList.toggle('is-folded', position.isFolded)
    button.classList.toggle('covers-marks', position.coversMarks)
    setLabel(button, position.isFolded ? t('Unfold') : t('Fold'))
  }
  const follow = (y: number | null): void => {
    pointerY = y
    view.requestMeasure({ key: button, read: () => measureArrow(view, y), write: show })
  }
  const { scrollDOM } = view
  scrollDOM.append(Object.assign(button, { tabIndex: -1, hidden: true }))
  scrollDOM.addEventListener('mousemove', (e) => follow(e.buttons ? null : e.clientY), { signal })
  scrollDOM.addEventListener('mouseleave', () => follow(null), { signal })
  signal.addEventListener('abort', () => button.remove())
  return {
    update: ({ changes, docChanged, transactions, heightChanged }) => {
      if (pointerY === null) return
      at = changes.mapPos(at)
      if (docChanged && transactions.some((each) => each.selection !== undefined)) follow(null)
      else if (heightChanged || transactions.length > 0) follow(pointerY)
    },
  }
})

function measureArrow(view: EditorView, pointerY: number | null): ArrowPosition | null {
  const { state, scrollDOM } = view
  if (pointerY === null) return null
  const line = state.doc.lineAt(view.lineBlockAtHeight(pointerY - view.documentTop).from)
  const node = foldableOn(syntaxTree(state), line)
  const start = node?.getChild('ListMark')?.from ?? line.from
  const mark = view.coordsAtPos(start, 1)
  const text = view.coordsAtPos(line.to, -1)
  if (node === null || mark === null || text === null) return null
  const frame = scrollDOM.getBoundingClientRect()
  const isRightToLeft = view.textDirectionAt(line.from) === Direction.RTL
  const left = (isRightToLeft ? mark.right + 2 : mark.left - size - 2) - frame.left
  // A hidden mark may have no height, but the text of a one-line heading does.
  const { top, bottom } = text.top < mark.bottom + 4 ? text : mark
  const fitted = Math.max(0, Math.min(left, scrollDOM.clientWidth - size))
  const hasMarks = node.name.startsWith('ATX') && isRevealed(state, line.from, line.to)
  return {
    at: line.from,
    left: fitted,
    coversMarks: hasMarks && Math.abs(fitted - left) > inset,
    top: (top + bottom - size) / 2 - frame.top + scrollDOM.scrollTop,
    isFolded: foldBehind(state, node) !== null,
  }
}

function placeholderDOM(_view: EditorView, unfold: (event: Event) => void): HTMLElement {
  const button = Object.assign(element('button', 'fold-placeholder', '…'), {
    type: 'button',
    tabIndex: -1,
  })
  button.setAttribute('aria-label', t('Show folded text'))
  button.addEventListener('click', unfold)
  return button
}

const foldedLines = hiddenText.of((state, range) => {
  const found: Hidden[] = []
  foldedRanges(state).between(range.from, range.to, (from, to) => {
    found.push({ from, to, kind: 'folded', show: unfoldEffect.of({ from, to }) })
  })
  return found
})

/** A fold opens when its line is split, or is no longer the heading or the item of the folded text. */
const openOrphans = EditorState.transactionExtender.of((transaction) => {
  const { startState, changes, newDoc } = transaction
  if (!transaction.docChanged || foldedRanges(startState).size === 0) return null
  const effects: StateEffect<unknown>[] = []
  changes.iterChangedRanges((start, end) => {
    const { doc } = startState
    foldedRanges(startState).between(start, doc.lineAt(end).to, (from, to) => {
      if (from < start) return
      const fold = { from: changes.mapPos(from, 1), to: changes.mapPos(to, -1) }
      if (fold.from >= fold.to) return
      const line = newDoc.lineAt(fold.from)
      const { textFrom } = lineMarks(startState, doc.lineAt(from))
      const node = foldableOn(wholeTree(transaction.state), line)
      const isSplit = changes.mapPos(textFrom, 1) < line.from
      if (isSplit || node === null || foldSpanOf(transaction.state, node).to < fold.to)
        effects.push(unfoldEffect.of(fold))
    })
  })
  return effects.length === 0 ? null : { effects }
})

/** A fold follows its section when an edit from elsewhere continues its last line, or ends the section earlier. */
const fitFolds = EditorState.transactionExtender.of((transaction) => {
  const { startState, changes, newDoc, newSelection } = transaction
  if (!transaction.docChanged || foldedRanges(startState).size === 0) return null
  const edited = new Map<number, Span>()
  changes.iterChangedRanges((start) => {
    foldedRanges(startState).between(start, start, (from, to) => {
      if (from < start)
        edited.set(from, { from: changes.mapPos(from, 1), to: changes.mapPos(to, -1) })
    })
  })
  const effects = [...edited.values()].flatMap((fold) => {
    if (fold.from >= fold.to) return []
    const node = foldableOn(wholeTree(transaction.state), newDoc.lineAt(fold.from))
    if (node === null) return [unfoldEffect.of(fold)]
    const span = foldSpanOf(transaction.state, node)
    const isContinued = newDoc.sliceString(fold.to, newDoc.lineAt(fold.to).to).trim() !== ''
    if (span.to >= fold.to && !isContinued) return []
    const isReached = newSelection.ranges.some((range) => reachesInto(range, span))
    return isReached ? [unfoldEffect.of(fold)] : [unfoldEffect.of(fold), foldEffect.of(span)]
  })
  return effects.length === 0 ? null : { effects }
})

export const folding: Extension = [
  codeFolding({ placeholderDOM }),
  foldedLines,
  openOrphans,
  fitFolds,
  foldArrow,
  foldMemory,
]
