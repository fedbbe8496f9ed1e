/** The keys and the wheel of a PDF's view. Arrows, Page Up and Down, Home and End are the browser's own scrolling. */
import { isApple } from '../../ui/keys.ts'
import type { Reader, Zoom } from './reader.ts'

/** One notch of a wheel zooms by about a fifth; a pinch sends many small steps. */
const zoomPerPixel = 0.01
const wheelPixelsMax = 18

/** False: the key means nothing here. `usualZoom` is what Ctrl+0 returns to. */
export function runKey(
  event: KeyboardEvent,
  reader: Reader,
  scroller: HTMLElement,
  usualZoom: Zoom,
): boolean {
  if (event.altKey) return false
  const { key, target } = event
  const isMain = isApple() ? event.metaKey : event.ctrlKey
  const isTyping = target instanceof HTMLInputElement
  if (isTyping && !isMain) return false
  const turn = { ArrowLeft: -1, ArrowRight: 1 }[key]
  // An enlarged page first scrolls to its edge, where a held key stops.
  const isTurning =
    turn !== undefined &&
    target === scroller &&
    !event.shiftKey &&
    !isMain &&
    !reader.isCutOff(turn) &&
    !(event.repeat && reader.isCutOff(-turn))
  if (key === '+' || key === '=') reader.stepZoom(1)
  else if (key === '-') reader.stepZoom(-1)
  else if (key === '0') reader.setZoom(usualZoom)
  // Copying this selection gives the text of all pages, also of those that are not drawn.
  else if (isMain && key === 'a' && !isTyping) getSelection()?.selectAllChildren(scroller)
  else if (isTurning) reader.goTo({ page: reader.get().page + turn })
  else return false
  return true
}

/** Ctrl with the wheel, which is also how browsers report a pinch. Returns a function that stops. */
export function zoomByWheel(scroller: HTMLElement, reader: Reader): () => void {
  const zoom = (event: WheelEvent): void => {
    if (!event.ctrlKey && !event.metaKey) return
    event.preventDefault()
    const pixels = Math.max(-wheelPixelsMax, Math.min(wheelPixelsMax, event.deltaY))
    reader.zoomAt(Math.exp(-pixels * zoomPerPixel), event)
  }
  scroller.addEventListener('wheel', zoom, { passive: false })
  return () => scroller.removeEventListener('wheel', zoom)
}
