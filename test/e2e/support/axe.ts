import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import Builder from '@axe-core/playwright'
import { expect, type Page } from '@playwright/test'

const builderFile = createRequire(import.meta.url).resolve('@axe-core/playwright')
const axeFile = createRequire(builderFile).resolve('axe-core/axe.min.js')

/** Runs axe with all its rules, without the work that no test here needs. */
export class AxeBuilder extends Builder {
  readonly #page: Page

  constructor({ page }: { readonly page: Page }) {
    // Otherwise each run sends and compiles axe twice. `analyze` loads it once for each document.
    super({ page, axeSource: 'undefined' })
    this.#page = page
    // Otherwise each run opens a second page to join the results of frames. The window has no frames.
    this.setLegacyMode()
    // Otherwise each element that passes is described too.
    this.options({ resultTypes: ['violations'] })
  }

  override async analyze(): ReturnType<Builder['analyze']> {
    const isLoaded = await this.#page.evaluate(() => 'axe' in window)
    if (!isLoaded) await this.#page.evaluate(readFileSync(axeFile, 'utf8'))
    await this.#page.evaluate(awaitAnimations)
    return super.analyze()
  }
}

/** A day's label is its number, which its name has. axe takes the previews of its tasks for a part of the label. */
const dayWithEntries = /^label-content-name-mismatch: <div role="gridcell" class="month-day/

/** Runs axe on the page, or on a part of it, in dark and then in light. */
export async function expectAccessibleInBothThemes(page: Page, selector?: string): Promise<void> {
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme)
    const axe = new AxeBuilder({ page })
    if (selector !== undefined) axe.include(selector)
    // The themes differ only in their colors.
    if (colorScheme === 'dark') axe.withRules(['color-contrast', 'link-in-text-block'])
    const { violations } = await axe.analyze()
    const found = violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`))
    expect(found.filter((each) => !dayWithEntries.test(each))).toEqual([])
  }
}

/** Runs in the page. A color that is still changing has the wrong contrast. */
async function awaitAnimations(): Promise<void> {
  await new Promise(requestAnimationFrame)
  const ending = document
    .getAnimations()
    .filter(({ effect }) => Number.isFinite(effect?.getComputedTiming().endTime))
  await Promise.allSettled(ending.map(({ finished }) => finished))
}
