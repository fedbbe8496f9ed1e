/** A button in the margin beside each conflict. They lie outside the text, so tables, folds and the properties panel get theirs too. */
import type { Extension } from '@codemirror/state'
import { Direction, type EditorView, ViewPlugin } from '@codemirror/view'
import { t } from '../../../src-shared/i18n/translate.ts'
import { icon } from '../../editor/preview/icons.ts'
import { editorButton } from '../../editor/preview/widgets.ts'
import { markedIn } from './conflict-marks.ts'
import './conflict-marks.css'

/** In CSS pixels: a button's size, and its distance from the text if the margin has room. */
const size = 24
const gap = 10

interface Position {
  readonly left: number
  readonly top: number
}

export const conflictButtons: Extension = ViewPlugin.define((view) => {
  const buttons: HTMLElement[] = []
  const measure = {
    key: buttons,
    read: positionsIn,
    write: (positions: readonly Position[]) => {
      for (const [at, { left, top }] of positions.entries()) {
        Object.assign(buttons[at]?.style ?? {}, { left: `${left}px`, top: `${top}px` })
      }
    },
  }
  const show = (count: number): void => {
    for (const button of buttons.splice(count)) button.remove()
    while (buttons.length < count) {
      buttons.push(view.scrollDOM.appendChild(buttonFor(view, buttons.length)))
    }
    if (count > 0) view.requestMeasure(measure)
  }
  show(markedIn(view.state).marks.length)
  return { update: ({ state }) => show(markedIn(state).marks.length), destroy: () => show(0) }
})

function buttonFor(view: EditorView, at: number): HTMLElement {
  const label = t('Review conflict {number}', { number: at + 1 })
  const button = editorButton('conflict-button', label, () => {
    const { marks, open } = markedIn(view.state)
    const mark = marks[at]
    if (mark !== undefined) open(mark)
  })
  button.append(icon('merge'))
  return button
}

/** Relative to the scrolled content. Buttons of one line stand below each other. */
function positionsIn(view: EditorView): readonly Position[] {
  const { scrollDOM, contentDOM } = view
  const [frame, content] = [scrollDOM.getBoundingClientRect(), contentDOM.getBoundingClientRect()]
  const margin = Number.parseFloat(getComputedStyle(contentDOM).paddingInlineEnd)
  const inset = Math.max(2, margin - gap - size)
  const x =
    view.textDirection === Direction.LTR ? content.right - inset - size : content.left + inset
  const left = x - frame.left + scrollDOM.scrollLeft
  const wanted = markedIn(view.state).marks.map(({ from }, at) => {
    const line = view.coordsAtPos(from)
    const isText = line !== null && line.bottom - line.top < 3 * size
    const y = isText
      ? (line.top + line.bottom - size) / 2
      : view.documentTop + view.lineBlockAt(from).top
    return { at, top: y - frame.top + scrollDOM.scrollTop }
  })
  const positions: Position[] = []
  let free = 0
  for (const { at, top } of wanted.sort((one, other) => one.top - other.top)) {
    positions[at] = { left, top: Math.max(top, free) }
    free = Math.max(top, free) + size + 2
  }
  return positions
}
