import Builder from '@axe-core/playwright'
import type { Page } from '@playwright/test'

/** Runs axe with all its rules, without the work that no test here needs. */
export class AxeBuilder extends Builder {
  constructor({ page }: { readonly page: Page }) {
    super({ page })
    // Otherwise each run opens a second page to join the results of frames. The window has no frames.
    this.setLegacyMode()
    // Otherwise each element that passes is described too.
    this.options({ resultTypes: ['violations'] })
  }
}
