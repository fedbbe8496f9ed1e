import { visibleBottom } from '../../../ui/visible-area.ts'

/** In CSS pixels. */
const widthMin = 220
const windowGap = 8
/** What the suggestions below a field need. */
const suggestionsHeight = 200

const clamp = (value: number, min: number, max: number): number =>
  Math.max(min, Math.min(max, value))

/**
 * Shows a popover over its anchor, and keeps it there. If the anchor scrolls out of `within` or out of the window, the popover
 * stays at the edge and gets the class `is-detached`. Returns a function that stops.
 */
export function floatOver(
  box: HTMLElement,
  anchor: () => Element | null,
  within: Element,
): () => void {
  let last = (anchor() ?? within).getBoundingClientRect()
  let area = within.getBoundingClientRect()
  const place = (): void => {
    const drawn = anchor()
    const bottom = visibleBottom()
    last = drawn?.getBoundingClientRect() ?? last
    if (within.isConnected) area = within.getBoundingClientRect()
    const width = Math.min(Math.max(last.width, widthMin), innerWidth - 2 * windowGap)
    box.style.width = `${width}px`
    box.style.setProperty('--cell-height', `${last.height}px`)
    const top = clamp(last.top, Math.max(area.top, windowGap), area.bottom - last.height)
    const left = clamp(last.left, area.left, area.right - Math.min(width, last.width))
    const isDetached =
      drawn === null || Math.abs(top - last.top) > 16 || top > bottom || last.right < area.left
    box.classList.toggle('is-detached', isDetached)
    box.classList.toggle('is-low', top + box.offsetHeight + suggestionsHeight > bottom)
    box.style.top = `${clamp(top, windowGap, bottom - box.offsetHeight - windowGap)}px`
    box.style.left = `${clamp(left, windowGap, innerWidth - box.offsetWidth - windowGap)}px`
  }
  // The anchor also moves when text above it grows, which no event tells.
  let frame = 0
  const follow = (): void => {
    frame = requestAnimationFrame(follow)
    place()
  }
  box.showPopover()
  follow()
  return () => cancelAnimationFrame(frame)
}
