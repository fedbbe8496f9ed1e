/**
 * Puts a button that opens the review in the editor's margin, beside each conflict. The buttons lie outside the text, so conflicts in
 * tables, folds and the properties panel get one too.
 */

import type { Extension } from '@codemirror/state'
import { type EditorView, ViewPlugin } from '@codemirror/view'
import { t } from '../../../src-shared/i18n/translate.ts'
import { icon } from '../../editor/preview/icons.ts'
import { editorButton } from '../../editor/preview/widgets.ts'
import { firstMarksOf, markStateOf } from './conflict-marks.ts'
import './conflict-marks.css'

/** Anything higher is a block, not a line of text. In CSS pixels. */
const lineHeightMax = 72

export const conflictButtons: Extension = ViewPlugin.define((view) => {
  const buttons: HTMLElement[] = []
  const measure = {
    key: buttons,
    read: () => topsIn(view, buttons[0]?.offsetHeight ?? 0),
    write: (tops: readonly number[]) => {
      for (const [at, top] of tops.entries()) buttons[at]?.style.setProperty('top', `${top}px`)
    },
  }
  const show = (count: number): void => {
    for (const button of buttons.splice(count)) button.remove()
    while (buttons.length < count) {
      buttons.push(view.scrollDOM.appendChild(buttonFor(view, buttons.length)))
    }
    if (count > 0) view.requestMeasure(measure)
  }
  show(firstMarksOf(view.state).length)
  return { update: ({ state }) => show(firstMarksOf(state).length), destroy: () => show(0) }
})

function buttonFor(view: EditorView, at: number): HTMLElement {
  const label = t('Review conflict {number}', { number: at + 1 })
  const button = editorButton('conflict-button', label, () => {
    const mark = firstMarksOf(view.state)[at]
    if (mark !== undefined) markStateOf(view.state).open(mark)
  })
  button.append(icon('merge'))
  return button
}

/** The top of each button, relative to the scrolled content. Buttons that would overlap are stacked. */
function topsIn(view: EditorView, size: number): readonly number[] {
  const origin = view.scrollDOM.getBoundingClientRect().top - view.scrollDOM.scrollTop
  const preferred = firstMarksOf(view.state).map(({ from }, at) => {
    const line = view.coordsAtPos(from)
    const isText = line !== null && line.bottom - line.top < lineHeightMax
    const y = isText
      ? (line.top + line.bottom - size) / 2
      : view.documentTop + view.lineBlockAt(from).top
    return { at, top: y - origin }
  })
  const tops: number[] = []
  let nextFreeTop = 0
  for (const { at, top } of preferred.sort((one, other) => one.top - other.top)) {
    tops[at] = Math.max(top, nextFreeTop)
    nextFreeTop = Math.max(top, nextFreeTop) + size + 2
  }
  return tops
}
