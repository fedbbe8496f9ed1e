/** Dragging a picture to another place in its text. A line shows where it will go. */
import type { EditorState, Text } from '@codemirror/state'
import { type EditorView, ViewPlugin, type ViewUpdate } from '@codemirror/view'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { isInCard } from '../../session/note-of.ts'
import { asUndoGroup } from '../../session/undo-groups.ts'
import { type Drag, dragFrom, scrollNearEdge } from '../../ui/drag.ts'
import { element } from '../preview/widgets.ts'
import { textStart, titleEnd } from '../title/title-display.ts'
import { type PictureMove, pictureMove } from './picture-move.ts'

/** The link that is being dragged. Null also if another device has changed it meanwhile. */
export const draggedPicture = ViewPlugin.define(() => ({
  source: null as Span | null,
  update({ changes, startState, state }: ViewUpdate): void {
    const { source } = this
    if (source === null) return
    const from = changes.mapPos(source.from, 1)
    const to = from + source.to - source.from
    const isSame = state.sliceDoc(from, to) === startState.sliceDoc(source.from, source.to)
    this.source = isSame ? { from, to } : null
  },
}))

/** `source` says where the picture's link is at that moment. A finger scrolls instead. */
export function moveOnDrag(
  view: EditorView,
  picture: HTMLElement,
  source: () => Span | null,
): void {
  picture.addEventListener('pointerdown', (press) => {
    if (press.pointerType !== 'touch' && !view.state.readOnly)
      dragFrom(press, () => beginDrag(view, picture, source()))
  })
}

interface Plan {
  readonly doc: Text
  readonly at: number
  readonly move: PictureMove | null
}

function beginDrag(view: EditorView, picture: HTMLElement, source: Span | null): Drag {
  const dragged = view.plugin(draggedPicture)
  if (dragged !== null) dragged.source = source
  const mark = document.body.appendChild(element('div', 'picture-drop-line'))
  picture.dataset.lifted = ''
  let at: number | null = null
  let planned: Plan | undefined
  const plan = (): PictureMove | null => {
    const { state } = view
    if (at === null || !dragged?.source || state.readOnly) return null
    if (planned?.doc !== state.doc || planned.at !== at)
      planned = { doc: state.doc, at, move: pictureMove(state, dragged.source, at) }
    return planned.move
  }
  return {
    move: (x, y) => {
      const frame = view.scrollDOM.getBoundingClientRect()
      const isOver = x >= frame.left && x <= frame.right
      if (isOver) scrollNearEdge(view.scrollDOM, y, 'y')
      const height = Math.max(frame.top, Math.min(y, frame.bottom)) - view.documentTop
      at = isOver ? Math.max(positionAbove(view, height), lowestStart(view.state)) : null
      showPlace(view, mark, plan())
    },
    end: (isDropped) => {
      const move = isDropped && view.dom.isConnected ? plan() : null
      const left = dragged?.source
      mark.remove()
      delete picture.dataset.lifted
      if (dragged !== null) dragged.source = null
      if (move === null || !left) return
      // Undo goes back to the cursor, so that is where the picture was.
      view.dispatch({ selection: { anchor: left.to } })
      view.dispatch(asUndoGroup(view.state, move.changes, false))
      view.dispatch({ selection: { anchor: move.moved.to } })
      view.focus()
    },
  }
}

/** The end of the line above the gap that is nearest to this height. */
function positionAbove(view: EditorView, height: number): number {
  const { from, to, top, bottom } = view.lineBlockAtHeight(height)
  return height < (top + bottom) / 2 ? from - 1 : to
}

/** A picture goes below the title and the properties. */
function lowestStart(state: EditorState): number {
  return isInCard(state) ? -1 : (titleEnd(state) ?? textStart(state) - 1)
}

function showPlace(view: EditorView, mark: HTMLElement, move: PictureMove | null): void {
  mark.hidden = move === null
  if (move === null) return
  const line = view.contentDOM.querySelector(':scope > .cm-line') ?? view.contentDOM
  const { left, width } = line.getBoundingClientRect()
  const height = move.below < 0 ? 0 : view.lineBlockAt(move.below).bottom
  mark.style.translate = `${left}px ${view.documentTop + height}px`
  mark.style.width = `${width}px`
}
