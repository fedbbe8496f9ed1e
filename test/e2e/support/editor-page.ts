/** An editor on the fake device, for tests of how text is drawn. Every test also checks that the console stayed clean. */
import { createHash } from 'node:crypto'
import { test as base, expect, type Locator, type Page } from '@playwright/test'
import { type FakeMain, startFakeMain } from './fake-main.ts'
import { groups } from './worlds.ts'

export interface SampleFile {
  readonly type: string
  readonly body: string | Buffer
}

export function svgPicture(width: number, height: number): SampleFile {
  const body = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}"><circle cx="50%" cy="50%" r="30%" fill="none" stroke="black"/></svg>`
  return { type: 'image/svg+xml', body }
}

/** Gives the fake device these attachments, by name. */
export async function serveFiles(
  page: Page,
  main: FakeMain,
  files: Readonly<Record<string, SampleFile>>,
): Promise<void> {
  const hashOf = (name: string) => createHash('sha256').update(name).digest('hex')
  main.answers['files/look'] = async ({ links }) =>
    links.map((link) => {
      const path = decodeURIComponent(link.replace(/^\[\[|#.*|\]\]$/g, ''))
      const file = files[path]
      if (file === undefined) return null
      const held = { isTrashed: false, isHere: true, holders: 3, members: 3, on: ['Laptop'] }
      return {
        path,
        hash: hashOf(path),
        size: file.body.length,
        type: file.type,
        addedOn: 'Laptop',
        ...held,
      }
    })
  const byHash = new Map(Object.entries(files).map(([name, file]) => [hashOf(name), file]))
  await page.route(/\/files\/.*\/[0-9a-f]{64}$/, (route) => {
    const file = byHash.get(route.request().url().slice(-64))
    return route.fulfill({ contentType: file?.type ?? '', body: file?.body ?? '' })
  })
}

export class EditorPage {
  readonly page: Page
  readonly main: FakeMain
  readonly content: Locator
  id = ''

  constructor(page: Page, main: FakeMain) {
    this.page = page
    this.main = main
    this.content = page.locator('.cm-content')
  }

  async open(body: string, files: Readonly<Record<string, SampleFile>> = {}): Promise<void> {
    this.id = this.main.notes.add({ title: 'Sample', body })
    await serveFiles(this.page, this.main, files)
    await this.page.goto(this.main.open)
    await expect(this.content).toBeVisible()
    await this.page.evaluate(() => document.fonts.ready)
  }

  /** The text that the device holds. */
  readonly saved = (): string => this.main.notes.all.get(this.id)?.text.toString() ?? ''

  line(words: string | RegExp): Locator {
    return this.page.locator('.cm-line').filter({ hasText: words })
  }

  /** Waits until the line with these words reads so on the screen. */
  async expectLine(words: string, shown: string): Promise<void> {
    await expect(this.line(words)).toHaveText(shown, { useInnerText: true })
  }

  /** Where the words are drawn. They must lie in one text node. */
  boxOf(words: string): Promise<{ x: number; y: number; width: number; height: number }> {
    return this.content.evaluate((content, words) => {
      const walker = document.createTreeWalker(content, NodeFilter.SHOW_TEXT)
      for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
        const at = node.textContent?.indexOf(words) ?? -1
        if (at < 0) continue
        const range = document.createRange()
        range.setStart(node, at)
        range.setEnd(node, at + words.length)
        return range.getBoundingClientRect().toJSON()
      }
      throw new Error(`“${words}” is not on the screen`)
    }, words)
  }

  async pointAt(words: string): Promise<void> {
    const { x, y, width, height } = await this.boxOf(words)
    await this.page.mouse.move(x + width / 2, y + height / 2)
  }

  /** Clicks in the middle of the words. */
  async click(words: string): Promise<void> {
    await this.pointAt(words)
    await this.page.mouse.down()
    await this.page.mouse.up()
  }

  async press(...keys: readonly string[]): Promise<void> {
    for (const key of keys) await this.page.keyboard.press(key)
  }

  /** Focuses the text, with the cursor at its start or its end. */
  async enter(where: 'Home' | 'End'): Promise<void> {
    await this.content.press(`Control+${where}`)
  }

  /** Types a bar, to show where the cursor is, and takes it back. */
  async expectCursor(around: string): Promise<void> {
    const before = this.saved()
    await this.page.keyboard.type('¦')
    await expect.poll(this.saved).toContain(around.replace('|', '¦'))
    await this.press('Backspace')
    await expect.poll(this.saved).toBe(before)
  }
}

export const test = base.extend<{ editor: EditorPage }>({
  editor: async ({ page }, use) => {
    const main = await startFakeMain(groups.allHere)
    const complaints: string[] = []
    page.on('pageerror', (error) => complaints.push(String(error)))
    page.on('console', (message) => message.type() === 'error' && complaints.push(message.text()))
    page.on('request', (request) => {
      const address = request.url()
      const isOwn = address.startsWith(new URL(main.open).origin) || address.startsWith('data:')
      if (!isOwn) complaints.push(`requested ${address}`)
    })
    await use(new EditorPage(page, main))
    await page.close()
    await main.close()
    expect(complaints).toEqual([])
  },
})
