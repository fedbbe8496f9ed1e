import type { Page } from '@playwright/test'

declare global {
  interface Window {
    /** When each key went down, and when each letter stood in the text; ms on a clock that all pages here share. */
    typing: { pressed: number[]; shown: number[]; letter: string }
  }
}

/** Notes in the page itself when keys go down and when the letter stands in its text: nothing of the test is timed. */
export async function watchLetters(page: Page, letter: string): Promise<void> {
  await page.evaluate((expected) => {
    const typing = { pressed: [] as number[], shown: [] as number[], letter: expected }
    Object.assign(window, { typing })
    const text = document.querySelector('.cm-content')
    if (text === null) throw new Error('there is no text to watch')
    // No function has a name in here: the name would be kept by a helper that the page does not have.
    let known = (text.textContent ?? '').split(expected).length
    addEventListener(
      'keydown',
      (event) => {
        if (event.key === expected) typing.pressed.push(performance.timeOrigin + event.timeStamp)
      },
      true,
    )
    new MutationObserver(() => {
      const there = (text.textContent ?? '').split(expected).length
      const now = performance.timeOrigin + performance.now()
      for (; known < there; known++) typing.shown.push(now)
    }).observe(text, { childList: true, characterData: true, subtree: true })
  }, letter)
}

/** Types the letter so often, now quickly and now slowly; the same on each run. */
export async function typeLetters(page: Page, letter: string, times: number): Promise<void> {
  for (let n = 0; n < times; n++) {
    await page.keyboard.press(letter)
    await page.waitForTimeout(40 + ((n * 37) % 80))
  }
}

export function pressedOn(page: Page): Promise<number[]> {
  return page.evaluate(() => window.typing.pressed)
}

export function appearedOn(page: Page): Promise<number[]> {
  return page.evaluate(() => window.typing.shown)
}
