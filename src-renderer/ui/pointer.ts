/** Tracks which entry of a list the user points at. An entry that appears under a stationary pointer does not count. */
import { createStore, type Readable } from './store.ts'

export interface Pointed {
  readonly element: Element
  /** Its `data-entry`. */
  readonly key: string
}

/** A pointer that has not moved for this long no longer counts, so that it cannot keep a list outdated. In ms. */
export const pointerRestMsMax = 30_000
/** The way from one entry to the next may lead over a gap or a heading. In ms. */
const crossingMs = 300

/** Where the pointer selects without a click. */
const selecting = '[role="listbox"], [role="menu"]'
const modifiers = new Set(['Shift', 'Control', 'Alt', 'Meta'])
const store = createStore<Pointed | null>(null)
let isOnEntry = false
let timer: ReturnType<typeof setTimeout> | undefined

/** Set by moving or pressing the pointer on an element with `data-entry`. Leaving it, a key and scrolling end that. */
export const pointed: Readable<Pointed | null> = store

export function stopPointing(): void {
  clearTimeout(timer)
  store.set(null)
}

/** Ends the pointing after `ms`, unless the pointer moves first. */
export function stopPointingIn(ms: number): void {
  clearTimeout(timer)
  timer = setTimeout(stopPointing, ms)
}

function point({ target }: Event): void {
  const element = target instanceof Element ? target.closest('[data-entry]') : null
  const wasOnEntry = isOnEntry
  isOnEntry = element !== null
  if (element === null) return wasOnEntry ? stopPointingIn(crossingMs) : undefined
  const key = element.getAttribute('data-entry') ?? ''
  if (store.get()?.element !== element || store.get()?.key !== key) store.set({ element, key })
  stopPointingIn(pointerRestMsMax)
}

/** Call once. From then on, lists and menus get `mousemove` only from a pointer that has moved. */
export function watchPointer(): void {
  const options = { capture: true, passive: true }
  let place = ''
  const onMove = (event: MouseEvent): void => {
    const before = place
    place = `${event.screenX} ${event.screenY}`
    const isInList = event.target instanceof Element && event.target.closest(selecting) !== null
    if (place !== before) point(event)
    else if (isInList) event.stopPropagation()
  }
  addEventListener('mousemove', onMove, options)
  addEventListener('pointerdown', point, options)
  // The key itself still goes to the entries as they are shown.
  const onKeyDown = ({ key }: KeyboardEvent): void => {
    if (store.get() !== null && !modifiers.has(key)) stopPointingIn(0)
  }
  addEventListener('keydown', onKeyDown, options)
  addEventListener('wheel', stopPointing, options)
  addEventListener('pointercancel', stopPointing, options)
  document.documentElement.addEventListener('pointerleave', stopPointing)
}
