import { expect, type Page } from '@playwright/test'
import { AxeBuilder } from '../../support/axe.ts'
import { expectLargeTargets } from '../../support/touch-targets.ts'

/** Runs in the page. iOS zooms in on a field with less than 16 px. */
function misfits(): readonly string[] {
  const all = (selector: string) =>
    [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility())
  const small = all(':read-write:is(input, textarea, .cm-content), select').filter(
    (field) => Number.parseFloat(getComputedStyle(field).fontSize) < 16,
  )
  const wide = all('html, .cm-scroller, .note-list, .page-scroll, .dialog-body').filter(
    (box) => box.scrollWidth > box.clientWidth,
  )
  return [...small, ...wide, ...all('kbd')].map((each) => `${each.tagName} ${each.className}`)
}

export async function expectFitForPhone(page: Page, place: string): Promise<void> {
  await expectLargeTargets(page, place)
  expect.soft(await page.evaluate(misfits), place).toEqual([])
  const { violations } = await new AxeBuilder({ page }).analyze()
  expect
    .soft(
      violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`),
      place,
    )
    .toEqual([])
}
