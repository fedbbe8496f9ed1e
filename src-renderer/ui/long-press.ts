/** A long press opens the context menu. Android sends the event by itself; iOS never does. */

/** A little longer than Android waits, in ms. */
const pressMs = 550
/** A finger that moves farther is scrolling or dragging, in CSS pixels. */
const slipMax = 10
/** Here a long press selects text, or is the drawing editor's own. */
const exempt = 'input, textarea, :read-write, .excalidraw canvas'

export function listenForLongPress(): void {
  addEventListener('pointerdown', press, true)
}

function press({ pointerType, isPrimary, target, clientX, clientY }: PointerEvent): void {
  if (pointerType !== 'touch' || !isPrimary) return
  if (!(target instanceof Element) || target.matches(exempt)) return
  const listening = new AbortController()
  const options = { capture: true, passive: false, signal: listening.signal }
  const prevent = (event: Event): void => {
    if (event.cancelable) event.preventDefault()
    event.stopPropagation()
  }
  let isOpened = false
  const timer = setTimeout(() => {
    const init = { bubbles: true, cancelable: true, button: 2, clientX, clientY }
    isOpened = !target.dispatchEvent(new MouseEvent('contextmenu', init))
  }, pressMs)
  const cancel = (): void => clearTimeout(timer)
  const end = (event: TouchEvent): void => {
    // Lifting the finger must not click what has opened under it.
    if (isOpened && event.cancelable) event.preventDefault()
    cancel()
    listening.abort()
  }
  const move = (event: PointerEvent): void => {
    if (Math.hypot(event.clientX - clientX, event.clientY - clientY) > slipMax) cancel()
  }
  addEventListener('contextmenu', (event) => (isOpened ? prevent(event) : cancel()), options)
  addEventListener('pointermove', move, options)
  addEventListener('pointercancel', cancel, options)
  // On the target, which gets these even if it has left the page.
  target.addEventListener('touchend', end as EventListener, options)
  target.addEventListener('touchcancel', end as EventListener, options)
}
