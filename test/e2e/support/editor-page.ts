/** An editor on a real device, for tests of how text is drawn. Every test also checks that the console stayed clean. */
import { expect, type Locator, type Page } from '@playwright/test'
import { test as base } from './device-fixture.ts'
import { showNote } from './shared-window.ts'
import type { TestDevice } from './test-device.ts'

export function svgPicture(width: number, height: number): string {
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}"><circle cx="50%" cy="50%" r="30%" fill="none" stroke="black"/></svg>`
}

export class EditorPage {
  readonly page: Page
  readonly device: TestDevice
  readonly content: Locator
  id = ''

  constructor(page: Page, device: TestDevice) {
    this.page = page
    this.device = device
    this.content = page.locator('.cm-content')
  }

  async open(body: string, files: Readonly<Record<string, string>> = {}): Promise<void> {
    this.id = await this.device.add({ title: 'Sample', body })
    for (const [path, content] of Object.entries(files)) await this.device.attach(path, content)
    await showNote(this.page, this.device, this.id)
    await expect(this.content).toBeVisible()
    await this.page.evaluate(() => document.fonts.ready)
  }

  /** The text that the device holds. */
  readonly saved = (): Promise<string> => this.device.text(this.id)

  line(text: string | RegExp): Locator {
    return this.page.locator('.cm-line').filter({ hasText: text })
  }

  /** Waits until the line with these words reads so on the screen. */
  async expectLine(text: string, visible: string): Promise<void> {
    await expect(this.line(text)).toHaveText(visible, { useInnerText: true })
  }

  /** Where the words are drawn. They must lie in one text node. */
  boxOf(text: string): Promise<{ x: number; y: number; width: number; height: number }> {
    return this.content.evaluate((content, text) => {
      const walker = document.createTreeWalker(content, NodeFilter.SHOW_TEXT)
      for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
        const at = node.textContent?.indexOf(text) ?? -1
        if (at < 0) continue
        const range = document.createRange()
        range.setStart(node, at)
        range.setEnd(node, at + text.length)
        return range.getBoundingClientRect().toJSON()
      }
      throw new Error(`“${text}” is not on the screen`)
    }, text)
  }

  async pointAt(text: string): Promise<void> {
    const { x, y, width, height } = await this.boxOf(text)
    await this.page.mouse.move(x + width / 2, y + height / 2)
  }

  /** Clicks in the middle of the words. */
  async click(text: string): Promise<void> {
    await this.pointAt(text)
    await this.page.mouse.down()
    await this.page.mouse.up()
  }

  async press(...keys: readonly string[]): Promise<void> {
    for (const key of keys) await this.page.keyboard.press(key)
  }

  /** Focuses the text, with the cursor at its start or its end. */
  async enter(where: 'Home' | 'End'): Promise<void> {
    await this.content.press(`ControlOrMeta+${where}`)
  }

  /** Types a bar, to show where the cursor is, and takes it back. */
  async expectCursor(around: string): Promise<void> {
    const before = await this.saved()
    await this.page.keyboard.type('¦')
    await expect.poll(this.saved).toContain(around.replace('|', '¦'))
    await this.press('Backspace')
    await expect.poll(this.saved).toBe(before)
  }
}

export const test = base.extend<{ editor: EditorPage }>({
  editor: async ({ page, device, consoleErrors }, use) => {
    const foreignRequests: string[] = []
    page.on('request', (request) => {
      const address = request.url()
      const isLocal = address.startsWith(new URL(device.open).origin) || address.startsWith('data:')
      if (!isLocal) foreignRequests.push(address)
    })
    await use(new EditorPage(page, device))
    expect(consoleErrors).toEqual([])
    expect(foreignRequests).toEqual([])
  },
})
