import { expect, type Locator } from '@playwright/test'

/** Drags, and expects the target to accept on entry. A quick real drop needs that, but Playwright's own does not. */
export async function dragQuickly(source: Locator, ...to: Parameters<Locator['dragTo']>) {
  const entry = await source.evaluateHandle(() => {
    const last = { isAccepted: false }
    addEventListener('dragenter', (event) => {
      last.isAccepted = event.defaultPrevented
    })
    return last
  })
  await source.dragTo(...to)
  expect(await entry.jsonValue()).toEqual({ isAccepted: true })
}
