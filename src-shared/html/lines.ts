/** Where a node stands in the text that a browser shows. */
import { type HtmlElement, type HtmlNode, isElement } from './dom.ts'

const blockNames =
  /^(?:P|DIV|LI|[OUD]L|D[DT]|H[1-6R]|PRE|BLOCKQUOTE|TABLE|T(?:BODY|HEAD|FOOT|[RDH])|(?:FIG)?CAPTION|FIGURE|SECTION|ARTICLE|ASIDE|MAIN|NAV|HEADER|FOOTER|FORM|FIELDSET|DETAILS|SUMMARY|ADDRESS|CENTER|BODY|HTML)$/

export function isBlock(node: HtmlNode): boolean {
  return blockNames.test(node.nodeName)
}

export function endsLine(node: HtmlNode): boolean {
  return node.nodeName === 'BR' || isBlock(node)
}

/** The text without the space around it. A comment has none. */
export function textIn(node: HtmlNode): string {
  return node.nodeType === 8 ? '' : (node.textContent ?? '').trim()
}

/** The nearest text on one side within the line, with the space up to it. Empty at the line's edge. */
export function textBeside(node: HtmlNode, side: 'previousSibling' | 'nextSibling'): string {
  let text = ''
  for (let inner: HtmlNode | null = node; inner && !isBlock(inner); inner = inner.parentNode) {
    for (let other = inner[side]; other; other = other[side]) {
      if (endsLine(other)) return ''
      const more = other.nodeType === 8 ? '' : other.textContent
      text = side === 'nextSibling' ? text + more : more + text
      if (text.trim() !== '') return text
    }
  }
  return ''
}

/** The first text that is more than space. */
export function firstText(node: HtmlNode): HtmlNode | null {
  if (!isElement(node)) return textIn(node) === '' ? null : node
  for (let child = node.firstChild; child; child = child.nextSibling) {
    const text = firstText(child)
    if (text !== null) return text
  }
  return null
}

/** The outermost element within the line that adds nothing to this one. */
export function withWrappers(element: HtmlElement): HtmlElement {
  const parent = element.parentNode
  if (parent === null || isBlock(parent) || parent.querySelector('img,br')) return element
  return textIn(parent) === textIn(element) ? withWrappers(parent) : element
}
