/** Whether a pointer still gets to Settings: by the gear, or by a button that leads toward the sidebar. */

/** In CSS pixels. */
const sideMin = 12
const opacityMin = 0.1
const transparent = /^rgba\(.*, 0\)$|\/ 0\)$/

export function isWayToSettingsOpen(): boolean {
  // What counts is where a transition ends.
  for (const animation of document.getAnimations())
    if (animation instanceof CSSTransition) animation.finish()
  // The way begins with closing a dialog, which nobody does who cannot see it.
  const dialog = document.querySelector('dialog[open]')
  if (dialog !== null)
    return dialog.checkVisibility({ opacityProperty: true, visibilityProperty: true })
  return [...document.querySelectorAll('.leads-to-settings')].some(
    (button) => takesClicks(button) && isVisible(button),
  )
}

function takesClicks(button: Element): boolean {
  const { x, y, width, height } = button.getBoundingClientRect()
  const hit = document.elementFromPoint(x + width / 2, y + height / 2)
  return Math.min(width, height) >= sideMin && button.contains(hit)
}

function isVisible(button: Element): boolean {
  const icon = button.querySelector('svg')
  if (icon === null || icon.getClientRects().length === 0) return false
  let opacity = 1
  let background: string | null = null
  for (let box: Element | null = icon; box !== null; box = box.parentElement) {
    const style = getComputedStyle(box)
    opacity *= Number(style.opacity)
    if (!transparent.test(style.backgroundColor)) background ??= style.backgroundColor
  }
  const { color, visibility } = getComputedStyle(icon)
  const hasInk = visibility === 'visible' && !transparent.test(color) && color !== background
  return hasInk && opacity >= opacityMin
}
