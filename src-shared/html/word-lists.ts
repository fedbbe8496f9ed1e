/** Word writes a list as paragraphs that carry their level in a style, and their number or bullet as text. */
import {
  ancestorsOf,
  closest,
  type HtmlElement,
  type HtmlNode,
  remove,
  rename,
  replace,
  replaceByMarkdown,
  selectAll,
  styleOf,
} from './dom.ts'
import { textIn } from './lines.ts'
import { isListNumber, markerAttribute } from './lists.ts'

interface OpenList {
  readonly level: number
  readonly list: HtmlElement
  item: HtmlElement
}

/** Word's bullets are letters and signs of symbol fonts. */
function isBullet(label: HtmlElement, text: string): boolean {
  const isSymbol = (element: HtmlElement): boolean =>
    /^["']?(?:symbol|w[ie][nb]g?dings)/.test(styleOf(element, 'font-family'))
  if (!/[\p{L}\p{N}]/u.test(text) || /^[oØü]$/.test(text)) return true
  return /^\D$/.test(text) && [label, ...ancestorsOf(label)].some(isSymbol)
}

/** Takes the label out of its paragraph. A number that a tracked change has replaced stays there, struck out. */
function takeLabel(label: HtmlElement, paragraph: HtmlElement): string {
  const document = paragraph.ownerDocument
  const deleted = closest(label, /^DEL$/) ? [label] : selectAll(label, 'del')
  const former = deleted.map(textIn).join('')
  const isFormerShown = !isBullet(label, former)
  const isAllDeleted = deleted.length > 0 && former === textIn(label)
  for (const each of deleted) each.textContent = ''
  const text = textIn(label).replace(/\s+/g, ' ')
  const marker = isAllDeleted && isFormerShown ? '' : isBullet(label, text) ? '-' : text
  remove(label)
  if (isFormerShown) {
    const struck = document.createElement('del')
    struck.textContent = former
    prepend(paragraph, ' ')
    paragraph.insertBefore(struck, paragraph.firstChild)
  }
  return marker
}

function prepend(paragraph: HtmlElement, text: string): void {
  paragraph.insertBefore(paragraph.ownerDocument.createTextNode(text), paragraph.firstChild)
}

/** As text. In a heading, `1.` starts no list and needs no backslash. */
export function prependNumber(paragraph: HtmlElement, number: string): void {
  prepend(paragraph, ' ')
  prepend(paragraph, number)
  if (paragraph.nodeName !== 'P' && isListNumber(number))
    replaceByMarkdown(paragraph.firstChild as HtmlNode, number)
}

/** Only the clipboard has the level on the paragraph. The importer of Word files can only put it on the label. */
function levelOf(label: HtmlElement, paragraph: HtmlElement): number {
  const level = /level(\d)/.exec(styleOf(paragraph, 'mso-list'))?.[1]
  return Number(level ?? label.getAttribute('data-level') ?? 1)
}

export function convertWordLists(root: HtmlElement): void {
  let open: OpenList[] = []
  for (const label of selectAll(root, 'span')) {
    if (styleOf(label, 'mso-list') !== 'ignore') continue
    const paragraph = closest(label, /^(?:P|H[1-6])$/)
    if (paragraph === null || closest(label, /^(?:P|LI|T[DH]|H[1-6])$/) !== paragraph) continue
    const level = levelOf(label, paragraph)
    const marker = takeLabel(label, paragraph)
    const isEmpty = textIn(paragraph) === '' && !paragraph.querySelector('img,input')
    if (marker === '') continue
    if (paragraph.nodeName !== 'P' || (isEmpty && marker !== '-')) {
      if (marker !== '-') prependNumber(paragraph, marker)
      continue
    }
    if (paragraph.previousElementSibling !== open[0]?.list) open = []
    const name = isListNumber(marker) ? 'OL' : 'UL'
    open = open.filter(
      (each) => each.level < level || (each.level === level && each.list.nodeName === name),
    )
    const item = rename(paragraph, 'li')
    item.setAttribute(markerAttribute, marker)
    const inner = open.at(-1)
    if (inner?.level === level) {
      inner.list.appendChild(item)
      inner.item = item
    } else {
      const list = item.ownerDocument.createElement(name.toLowerCase())
      replace(item, list)
      list.appendChild(item)
      inner?.item.appendChild(list)
      open.push({ level, list, item })
    }
  }
}
