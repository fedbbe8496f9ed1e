/** Export as Word in a browser, from the command to the download: a thesis of 80,000 words, and a tenth of it. */
import { chromium, type Page } from '@playwright/test'
import { noteHash } from '../../src-shared/ipc/note-address.ts'
import { buildWindow } from '../e2e/support/build.ts'
import { findChromium } from '../e2e/support/chromium.ts'
import { runCommand } from '../e2e/support/open-note.ts'
import { shareDialog } from '../e2e/support/share-dialog.ts'
import { TestDevice } from '../e2e/support/test-device.ts'
import { saveAsWord } from '../e2e/support/word-files.ts'

const footnotesPerChapter = 40
const picturesPerChapter = 6
const sentence =
  'The **second** loaf rose more slowly than the first, although both had rested in the same cool room overnight again. '

/** Each footnote follows a paragraph of 200 words. */
function chapter(number: number): string {
  const parts = Array.from({ length: footnotesPerChapter }, (_, at) => [
    at % 5 === 0 ? `## Section ${number}.${at}\n\n$$\\sum_{i=1}^{${at}} \\frac{x_i}{n}$$` : '',
    `${sentence.repeat(10).trim()}[^${at}]`,
    at < picturesPerChapter ? `![[photo-${number}-${at}.jpg]]` : '',
    `[^${at}]: Baker, *Bread*, page ${at}.`,
  ])
  return [`# Chapter ${number}`, ...parts.flat()].join('\n\n')
}

/** A JPEG of 2,400 by 1,600 pixels and about 280 KB. */
function drawPhoto(seed: number): string {
  const canvas = Object.assign(document.createElement('canvas'), { width: 2_400, height: 1_600 })
  const context = canvas.getContext('2d')
  for (let at = 0; at < 15_000; at++) {
    context.fillStyle = `hsl(${(at * at * 7 + seed) % 359} 60% 50%)`
    context.fillRect(16 * (at % 150), 16 * Math.floor(at / 150), 13, 13)
  }
  return canvas.toDataURL('image/jpeg', 0.8).split(',')[1]
}

async function measure(page: Page, hasContents: boolean): Promise<object> {
  const start = performance.now()
  const file = await saveAsWord(page, { hasContents })
  const seconds = Math.round((performance.now() - start) / 100) / 10
  return { hasContents, seconds, megabytes: Math.round(file.length / 1e6) }
}

async function cancelMs(page: Page): Promise<number> {
  await runCommand(page, 'Export as Word')
  await page.waitForFunction(() => document.querySelector('progress')?.value >= 0.35)
  const start = performance.now()
  await page.keyboard.press('Escape')
  await shareDialog(page).waitFor({ state: 'detached' })
  return Math.round(performance.now() - start)
}

export async function benchWord(print: (line: object) => void): Promise<void> {
  buildWindow()
  const browser = await chromium.launch({ executablePath: findChromium(), args: ['--no-sandbox'] })
  const device = await TestDevice.start()
  try {
    const page = await browser.newPage()
    page.setDefaultTimeout(600_000)
    const numbers = Array.from({ length: 10 }, (_, at) => at + 1)
    for (const number of numbers) {
      await device.add({ title: `Chapter ${number}`, body: chapter(number) })
      for (let at = 0; at < picturesPerChapter; at++) {
        const photo = await page.evaluate(drawPhoto, number * picturesPerChapter + at)
        await device.attach(`photo-${number}-${at}.jpg`, Buffer.from(photo, 'base64'))
      }
    }
    for (const chapters of [1, 10]) {
      const body = numbers.slice(0, chapters).map((number) => `![[Chapter ${number}]]\n`)
      const id = await device.add({ title: `Thesis ${chapters}`, body: body.join('\n') })
      if (page.url() === 'about:blank') await page.goto(device.open)
      await page.locator('.cm-content').first().waitFor()
      await page.evaluate((hash) => location.assign(hash), noteHash(id))
      await page.waitForFunction((title) => document.title.includes(title), `Thesis ${chapters}`)
      const words = chapters * footnotesPerChapter * 200
      for (const hasContents of [false, true])
        print({ words, ...(await measure(page, hasContents)) })
      print({ words, cancelMs: await cancelMs(page) })
    }
  } finally {
    await browser.close()
    await device.close()
  }
}
