import { expect, type Page } from '@playwright/test'

/** Runs in the page. The uncovered controls that miss a touch 21 px from their middle, or reach out of the window. */
function measure(): { readonly count: number; readonly small: readonly string[] } {
  const controls = (
    document.querySelector('[role=menu]') ?? document
  ).querySelectorAll<HTMLElement>(
    'button, input:enabled, select, summary, [role=tab], [role=option], [role^=menuitem], .tab-close, .nav-item-toggle, .conflict-button',
  )
  const small: string[] = []
  let count = 0
  for (const control of controls) {
    if (
      (control.closest('.cm-line') !== null && control.closest('.base') === null) ||
      !control.checkVisibility()
    )
      continue
    const target = control.closest('label') ?? control
    const inline = target.closest('.keyboard-bar') === null ? 'nearest' : 'center'
    target.scrollIntoView({ block: 'center', inline })
    const { x, y, width, height, right } = target.getBoundingClientRect()
    const isHit = (dx: number, dy: number): boolean =>
      target.contains(document.elementFromPoint(x + width / 2 + dx, y + height / 2 + dy))
    if (!isHit(0, 0) && right <= innerWidth) continue
    count++
    if (right > innerWidth || [-21, 21].some((by) => !isHit(by, 0) || !isHit(0, by))) {
      const name = control.ariaLabel ?? control.textContent
      small.push(`${control.className} “${name}” ${width}×${height}`)
    }
  }
  return { count, small }
}

export async function expectLargeTargets(page: Page, place: string): Promise<void> {
  await page.evaluate(() => {
    const ending = document
      .getAnimations()
      .filter(({ effect }) => effect?.getTiming().iterations === 1)
    return Promise.allSettled(ending.map(({ finished }) => finished))
  })
  const { count, small } = await page.evaluate(measure)
  expect.soft(small, place).toEqual([])
  expect.soft(count, place).toBeGreaterThan(2)
}
