import type { Locator, Page } from '@playwright/test'

export const sheet = (page: Page, number: number): Locator =>
  page.locator(`[role="group"][aria-label="Page ${number}"]`)

/** The letters of a page whose middle lies under a highlight, found by their places on the screen alone. */
export function highlightedText(page: Locator, marks = '.pdf-highlight'): Promise<string> {
  return page.evaluate((sheet, marks) => {
    const boxes = [...sheet.querySelectorAll(`${marks} > div`)].map((box) =>
      box.getBoundingClientRect(),
    )
    const layer = sheet.querySelector('.textLayer')
    if (layer === null) return ''
    const texts = document.createTreeWalker(layer, NodeFilter.SHOW_TEXT)
    let found = ''
    while (texts.nextNode()) {
      const node = texts.currentNode as Text
      for (let at = 0; at < node.length; at++) {
        const range = new Range()
        range.setStart(node, at)
        range.setEnd(node, at + 1)
        const { x, y, width, height } = range.getBoundingClientRect()
        const midX = x + width / 2
        const midY = y + height / 2
        if (boxes.some((b) => midX > b.left && midX < b.right && midY > b.top && midY < b.bottom))
          found += node.data[at]
      }
    }
    return found.normalize('NFKC').replace(/\s/g, '')
  }, marks)
}

/** Selects from the start of one element to the end of another. */
export async function selectBetween(first: Locator, last: Locator): Promise<void> {
  const end = await last.elementHandle()
  await first.evaluate((start, end) => {
    start.closest<HTMLElement>('.pdf-scroller').focus({ preventScroll: true })
    getSelection().setBaseAndExtent(start, 0, end, end.childNodes.length)
  }, end)
}
