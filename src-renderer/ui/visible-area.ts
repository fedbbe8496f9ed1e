import { isTouch } from './touch.ts'

/** Where the keyboard begins, or else the page ends. In CSS pixels. */
export function visibleBottom(): number {
  const area = isTouch() ? visualViewport : null
  return area === null ? innerHeight : area.offsetTop + area.height
}

/**
 * Tells styles/touch.css which part of the page the keyboard leaves visible. iOS does not resize the page for its keyboard: it
 * covers the lower part, and may shift the rest.
 */
export function followVisibleArea(): void {
  const area = visualViewport
  if (area === null) return
  const root = document.documentElement
  const update = (): void => {
    // Zooming in shrinks the area too, but must not change the layout.
    const isWhole = area.scale > 1.01
    const top = isWhole ? 0 : Math.max(0, area.offsetTop)
    const hidden = isWhole ? 0 : Math.max(0, Math.round(root.clientHeight - area.height))
    root.style.setProperty('--hidden-top', `${top}px`)
    root.style.setProperty('--hidden-height', `${hidden}px`)
  }
  area.addEventListener('resize', update)
  area.addEventListener('scroll', update)
  update()
}
