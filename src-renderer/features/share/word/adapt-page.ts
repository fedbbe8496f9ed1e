/** Changes a flattened page into the HTML from which the library makes the right Word paragraphs. */
import { element } from '../../../markdown/element.ts'
import type { AddRemark } from '../remarks.ts'
import { xmlText } from '../xml-text.ts'
import { wordTex } from './equations.ts'

/** What a note's paragraph may contain, and Word's may not. */
const blockSelector = 'div, pre, table, .page-figure'

/** What the library leaves out of an equation: colors, and the lines of an array. */
const lostSelector =
  '[mathcolor], [mathbackground], [rowlines], [columnlines*="d"], menclose > mtable'

/** Does all that needs no pictures and no measures. */
export function adaptPage(page: HTMLElement, remark: AddRemark): void {
  const all = (selector: string) => page.querySelectorAll<HTMLElement>(selector)
  markTitle(page)
  for (const box of all('input')) box.replaceWith(box.hasAttribute('checked') ? '☒ ' : '☐ ')
  for (const name of all('.page-view-name b')) name.after(' ')
  for (const formula of all('.rendered-formula:has(math)')) {
    formula.querySelector('math')?.removeAttribute('display')
    formula.replaceWith(element('div', 'word-equation', [...formula.childNodes]))
  }
  for (const tex of all('annotation')) {
    if (tex.closest('math')?.querySelector(lostSelector)) remark('equation', tex.textContent ?? '')
    tex.textContent = wordTex(tex.textContent ?? '')
  }
  for (const each of all('[dir="auto"]')) each.dir = each.matches(':dir(rtl)') ? 'rtl' : 'ltr'
  for (const block of all(blockSelector)) removeBreaksAround(block)
  // A parser of HTML ends a paragraph at the first block in it, and leaves empty ones behind.
  for (const paragraph of all('p')) {
    if (paragraph.querySelector(blockSelector) === null) continue
    const { dir, childNodes } = paragraph
    paragraph.replaceWith(Object.assign(element('div', '', [...childNodes]), { dir }))
  }
}

function markTitle(page: HTMLElement): void {
  const heading = page.firstElementChild
  const line = element('div', '', [...(heading?.childNodes ?? [])])
  line.dir = 'auto'
  line.id = 'word-title'
  if (heading?.id) line.prepend(Object.assign(element('span'), { id: heading.id }))
  heading?.replaceWith(line)
}

/** A line break beside a block would be an empty paragraph. */
function removeBreaksAround(block: Element): void {
  for (const side of ['previousSibling', 'nextSibling'] as const) {
    let node = block[side]
    while (node instanceof Text && node.data.trim() === '') node = node[side]
    if (node?.nodeName === 'BR') node.remove()
  }
}

/** The library replaces its own placeholders wherever they stand, unless a run ends within them. */
const placeholder = /\{(?=default-bullet-numbering-|docx-html-list-|[\da-f]{40}\.)/

/** Makes sure that every text arrives as text. */
export function protectTexts(page: HTMLElement, remark: AddRemark): void {
  const texts = document.createTreeWalker(page, NodeFilter.SHOW_TEXT)
  while (texts.nextNode() !== null) {
    const node = texts.currentNode as Text
    const given = node.data
    const written = xmlText(given)
    if (written !== given) {
      const at = written.split('').findIndex((unit, index) => unit !== given[index])
      remark('characters', written.slice(written.lastIndexOf(' ', at - 1) + 1))
      node.data = written
    }
    const brace = written.search(placeholder)
    if (brace < 0 || node.parentElement?.closest('math')) continue
    node.splitText(brace).deleteData(0, 1)
    node.after(Object.assign(element('span', '', '{'), { lang: 'zxx' }))
  }
}
