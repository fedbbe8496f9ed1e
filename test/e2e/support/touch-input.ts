/** What fingers and phones' keyboards do, beyond Playwright's tap. */
import { expect, type Locator, type Page } from '@playwright/test'

/** Holds a finger down until a menu shows. Like iOS, this browser sends no `contextmenu` for it. */
export async function longPress(target: Locator): Promise<void> {
  const page = target.page()
  const box = await target.boundingBox()
  if (box === null) throw new Error('the target is not visible')
  const touchPoints = [{ x: box.x + box.width / 2, y: box.y + box.height / 2 }]
  const session = await page.context().newCDPSession(page)
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints })
  await expect(page.getByRole('menu')).toBeVisible()
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
}

/** Types as Android's keyboards do, and leaves the word open. */
export async function compose(page: Page, word: string): Promise<void> {
  const session = await page.context().newCDPSession(page)
  for (let end = 1; end <= word.length; end++) {
    const text = word.slice(0, end)
    await session.send('Input.imeSetComposition', { text, selectionStart: end, selectionEnd: end })
  }
}

/** Covers the page below `top` as the keyboard of iOS does, which leaves the page's size alone. */
export async function coverByKeyboard(page: Page, top: number): Promise<void> {
  await page.evaluate((value) => {
    Object.defineProperty(visualViewport, 'height', { value, configurable: true })
    visualViewport?.dispatchEvent(new Event('resize'))
  }, top)
}

/** Whether a phone would show its keyboard. */
export function isKeyboardUp(page: Page): Promise<boolean> {
  return page.evaluate(
    () => document.activeElement?.matches(':read-write:not([inputmode="none"])') === true,
  )
}

/** Presses the system's Back, once the page has given it `steps` steps. */
export async function systemBack(page: Page, steps: number): Promise<void> {
  await expectSteps(page, steps)
  await page.evaluate(() => history.back())
}

/** After so many presses of Back, the next one leaves the app. */
export async function expectSteps(page: Page, steps: number): Promise<void> {
  await expect.poll(() => page.evaluate(() => history.state?.depth ?? 0)).toBe(steps)
}
