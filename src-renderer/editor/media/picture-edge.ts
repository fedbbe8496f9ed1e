import { syntaxTree } from '@codemirror/language'
import type { EditorView } from '@codemirror/view'
import { t } from '../../../src-shared/i18n/translate.ts'
import { closestNode } from '../../../src-shared/markdown/syntax-nodes.ts'
import { resizeLink } from '../../markdown/file-links.ts'
import { element } from '../preview/widgets.ts'

/** Minimum width of a resized picture, in CSS pixels. */
const widthMin = 40
const widthStep = 20

/**
 * The resize handle of a picture. Dragging it or pressing the arrow keys rewrites the width in the link. `source` says where the
 * link is at that moment.
 */
export function pictureEdge(
  view: EditorView,
  picture: HTMLImageElement,
  source: () => { readonly from: number; readonly to: number } | null,
): HTMLElement {
  const handle = element('span', 'picture-edge')
  handle.tabIndex = 0
  handle.setAttribute('role', 'slider')
  handle.setAttribute('aria-label', t('Image width'))
  const announce = () => handle.setAttribute('aria-valuenow', String(Math.round(picture.width)))
  announce()
  picture.addEventListener('load', announce)
  const resize = (width: number): void => {
    picture.width = Math.max(widthMin, Math.min(Math.round(width), view.contentDOM.clientWidth))
    announce()
    view.requestMeasure()
  }
  const write = (): void => {
    const link = source()
    if (link === null || view.state.readOnly) return
    const bar = closestNode(syntaxTree(view.state).resolveInner(link.from, 1), 'Table')
      ? '\\|'
      : '|'
    const insert = resizeLink(view.state.sliceDoc(link.from, link.to), picture.width, bar)
    view.dispatch({ changes: { ...link, insert }, userEvent: 'input.size' })
  }
  handle.addEventListener('pointerdown', (event) => {
    event.preventDefault()
    handle.setPointerCapture(event.pointerId)
    const start = event.clientX
    const width = picture.width
    const sign = getComputedStyle(handle).direction === 'rtl' ? -1 : 1
    const move = ({ clientX }: PointerEvent) => resize(width + sign * (clientX - start))
    handle.addEventListener('pointermove', move)
    const end = (): void => {
      handle.removeEventListener('pointermove', move)
      if (picture.width !== width) write()
    }
    handle.addEventListener('lostpointercapture', end, { once: true })
  })
  handle.addEventListener('keydown', (event) => {
    const steps = { ArrowLeft: -1, ArrowRight: 1 }[event.key]
    if (steps === undefined) return
    event.preventDefault()
    event.stopPropagation()
    resize(picture.width + steps * widthStep)
  })
  // Write on keyup: otherwise each key repeat would be a separate undo step.
  handle.addEventListener('keyup', ({ key }) => {
    if (key === 'ArrowLeft' || key === 'ArrowRight') write()
  })
  return handle
}
