import { isWaiting } from './held-keys/held-keys.ts'
import { isTouch } from './touch.ts'

const focusable =
  'button:not([disabled]), input:not([disabled]), a[href], [tabindex="0"], [contenteditable="true"]'
/** How many recently focused elements are remembered. */
const trailMax = 8

interface FocusPosition {
  readonly element: HTMLElement
  /** The element's ancestors, nearest first, each with the element's index among its focusable descendants. */
  readonly around: readonly { readonly box: HTMLElement; readonly at: number }[]
}

/**
 * When the focused element disappears, moves the focus to the element at the same index in the nearest visible ancestor.
 * `within`: a selector for the outermost ancestor to consider, such as a pane.
 */
export function keepFocus(root: HTMLElement, within: string): void {
  let trail: FocusPosition[] = []
  const remember = ({ target }: FocusEvent): void => {
    if (!(target instanceof HTMLElement)) return
    trail = [focusPositionOf(target, within), ...trail].slice(0, trailMax)
  }
  const check = (changes: readonly MutationRecord[]): void => {
    // The focus is on its way, and a successor in another pane would make that one active.
    if (isWaiting()) return
    const focused = document.activeElement
    // A hidden element keeps the focus until the next frame.
    const isHidden = changes.some(({ type }) => type === 'attributes') && !isVisible(focused)
    if ((focused !== document.body && !isHidden) || trail.length === 0) return
    const [last] = trail
    // The element is still visible, so the user removed the focus on purpose by clicking the background.
    if (last !== undefined && isVisible(last.element)) return
    for (const position of trail) {
      const next = isVisible(position.element) ? position.element : successor(position)
      if (next === undefined) continue
      // The user has not asked for the keyboard.
      if (isTouch() && next.matches(':read-write')) return
      return next.focus()
    }
  }
  new MutationObserver(check).observe(root, {
    childList: true,
    subtree: true,
    attributeFilter: ['hidden'],
  })
  root.addEventListener('focusin', remember)
}

function focusPositionOf(element: HTMLElement, within: string): FocusPosition {
  const around: { box: HTMLElement; at: number }[] = []
  const outermost = element.closest(within)
  for (
    let box = element.parentElement;
    box !== null && outermost !== null;
    box = box.parentElement
  ) {
    around.push({ box, at: [...box.querySelectorAll(focusable)].indexOf(element) })
    if (box === outermost) break
  }
  return { element, around }
}

function successor({ around }: FocusPosition): HTMLElement | undefined {
  for (const { box, at } of around) {
    if (!isVisible(box)) continue
    const all = [...box.querySelectorAll<HTMLElement>(focusable)].filter(isVisible)
    if (all.length > 0) return all[Math.min(Math.max(0, at), all.length - 1)]
  }
  return undefined
}

function isVisible(element: Element | null): boolean {
  if (element?.isConnected !== true || element.getClientRects().length === 0) return false
  // The content of a closed `details` has boxes, but takes no focus.
  return element.closest('details:not([open]) > :not(summary)') === null
}

/** A ref for what replaces the control that the user pressed, so that a screen reader reads it. A field keeps the focus. */
export function focusWhenShown(element: HTMLElement | null): void {
  if (!document.activeElement?.matches('input')) element?.focus({ preventScroll: true })
}
