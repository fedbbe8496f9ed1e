import type { PointerEvent as ReactPointerEvent } from 'react'
import './drag.css'

export interface Drag {
  /** Called on every frame, so that a box can scroll under a pointer that rests. */
  move(x: number, y: number): void
  /** Not dropped: Escape has canceled it. */
  end(isDropped: boolean): void
}

/** In CSS pixels. Up to this distance, a press is a click. */
const dragDistanceMin = 4
const scrollEdge = 48

/** Calls `begin` if the press turns into a drag. The click that would follow it is dropped. */
export function dragFrom(press: PointerEvent | ReactPointerEvent, begin: () => Drag): void {
  if (press.button !== 0) return
  const { clientX: startX, clientY: startY } = press
  const listening = new AbortController()
  const options = { signal: listening.signal, capture: true }
  let x = startX
  let y = startY
  let frame = 0
  let drag: Drag | null = null
  let isOver = false
  const everyFrame = (): void => {
    drag?.move(x, y)
    frame = requestAnimationFrame(everyFrame)
  }
  const finish = (isDropped: boolean): void => {
    if (isOver) return
    isOver = true
    cancelAnimationFrame(frame)
    if (isDropped) drag?.move(x, y)
    drag?.end(isDropped)
  }
  const onMove = (event: PointerEvent): void => {
    x = event.clientX
    y = event.clientY
    if (isOver || drag !== null || Math.hypot(x - startX, y - startY) < dragDistanceMin) return
    drag = begin()
    everyFrame()
  }
  const onRelease = ({ type }: PointerEvent): void => {
    finish(type === 'pointerup')
    // The click comes in the same task as the release.
    setTimeout(() => listening.abort())
  }
  const swallow = (event: Event): void => {
    event.preventDefault()
    event.stopPropagation()
  }
  addEventListener('pointermove', onMove, options)
  addEventListener('pointerup', onRelease, options)
  addEventListener('pointercancel', onRelease, options)
  addEventListener('pointerdown', () => isOver && listening.abort(), options)
  addEventListener('click', (event) => drag !== null && swallow(event), options)
  addEventListener(
    'keydown',
    (event) => {
      if (event.key !== 'Escape' || drag === null || isOver) return
      swallow(event)
      finish(false)
    },
    options,
  )
}

/** Makes a copy of the card, which follows the pointer. */
export function liftCard(card: HTMLElement, press: ReactPointerEvent) {
  const { left, top, width } = card.getBoundingClientRect()
  const copy = card.cloneNode(true) as HTMLElement
  copy.classList.add('is-dragged')
  copy.inert = true
  copy.style.width = `${width}px`
  document.body.append(copy)
  card.dataset.lifted = ''
  return {
    move: (x: number, y: number): void => {
      copy.style.translate = `${left + x - press.clientX}px ${top + y - press.clientY}px`
    },
    end: (): void => {
      copy.remove()
      delete card.dataset.lifted
    },
  }
}

/** Scrolls a box along an axis by one frame's step, if the pointer is near its edge. */
export function scrollNearEdge(box: Element, at: number, axis: 'x' | 'y' = 'x'): void {
  const { left, right, top, bottom } = box.getBoundingClientRect()
  const start = axis === 'x' ? left : top
  const end = axis === 'x' ? right : bottom
  const depth = Math.min(0, at - start - scrollEdge) + Math.max(0, at - end + scrollEdge)
  box[axis === 'x' ? 'scrollLeft' : 'scrollTop'] +=
    Math.max(-scrollEdge, Math.min(scrollEdge, depth)) / 4
}
