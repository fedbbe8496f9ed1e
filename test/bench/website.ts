/** A website of 200 and of 2,000 linked notes in a browser, from the command to the download, and how soon Cancel takes effect. */
import { chromium, type Page } from '@playwright/test'
import { buildWindow } from '../e2e/support/build.ts'
import { findChromium } from '../e2e/support/chromium.ts'
import { svgPicture } from '../e2e/support/editor-page.ts'
import { runCommand } from '../e2e/support/open-note.ts'
import { saveShared, shareButton, shareDialog } from '../e2e/support/share-dialog.ts'
import { TestDevice } from '../e2e/support/test-device.ts'

const sentence =
  'The **second** loaf rose more slowly than the first, although both had rested overnight. '
const notesPerPicture = 10

/** About 300 words, with three links, a footnote and a table. Every tenth has a picture of its own. */
function note(at: number, count: number) {
  const link = (step: number) => `[[Batch ${(at * step + 1) % count}#Method]]`
  const blocks = [
    `# Batch ${at}`,
    `${sentence.repeat(10)}See ${link(1)}, ${link(7)} and ${link(13)}.[^1]`,
    at % notesPerPicture === 0 ? `![[loaf-${at}.svg]]` : '',
    `## Method\n\n${sentence.repeat(10)}`,
    '| Flour | Grams |\n|---|--:|\n| Rye | 500 |\n\n- [x] Mix\n- [ ] Bake',
    '[^1]: Baker, *Bread*.',
  ]
  return { body: blocks.join('\n\n'), notebook: `Bakery/Week ${at % 20}` }
}

async function openDialog(page: Page): Promise<void> {
  await runCommand(page, 'Share notes in this list')
  await shareButton(page, 'Website').click()
}

async function measure(page: Page): Promise<object> {
  const start = performance.now()
  await openDialog(page)
  const file = await saveShared(page)
  const seconds = Math.round((performance.now() - start) / 100) / 10
  await openDialog(page)
  await page.waitForFunction(() => document.querySelector('progress')?.value > 0)
  const canceled = performance.now()
  await page.keyboard.press('Escape')
  await shareDialog(page).waitFor({ state: 'detached' })
  const cancelMs = Math.round(performance.now() - canceled)
  return { seconds, kilobytes: Math.round(file.length / 1e3), cancelMs }
}

export async function benchWebsite(print: (line: object) => void): Promise<void> {
  buildWindow()
  const browser = await chromium.launch({ executablePath: findChromium(), args: ['--no-sandbox'] })
  try {
    for (const notes of [200, 2_000]) {
      const device = await TestDevice.start()
      try {
        await device.addAll(Array.from({ length: notes }, (_, at) => note(at, notes)))
        for (let at = 0; at < notes; at += notesPerPicture)
          await device.attach(`loaf-${at}.svg`, svgPicture(100 + at, 100))
        const page = await browser.newPage()
        await page.goto(device.open)
        await page.locator(`[role="option"][aria-setsize="${notes}"]`).first().waitFor()
        for (const turn of [1, 2]) print({ notes, turn, ...(await measure(page)) })
        await page.close()
      } finally {
        await device.close()
      }
    }
  } finally {
    await browser.close()
  }
}
