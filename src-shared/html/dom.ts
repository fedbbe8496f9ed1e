import TurndownService from 'turndown'

/** The part of the DOM that both the browser and Turndown's parser for Node implement. */
export interface HtmlNode {
  readonly nodeType: number
  readonly nodeName: string
  readonly parentNode: HtmlElement | null
  readonly firstChild: HtmlNode | null
  readonly previousSibling: HtmlNode | null
  readonly nextSibling: HtmlNode | null
  readonly ownerDocument: HtmlDocument
  textContent: string | null
}

export interface HtmlElement extends HtmlNode {
  readonly children: ArrayLike<HtmlElement>
  readonly previousElementSibling: HtmlElement | null
  readonly nextElementSibling: HtmlElement | null
  innerHTML: string
  getAttribute(name: string): string | null
  hasAttribute(name: string): boolean
  setAttribute(name: string, value: string): void
  removeAttribute(name: string): void
  querySelector(selector: string): HtmlElement | null | undefined
  querySelectorAll(selector: string): ArrayLike<HtmlElement>
  appendChild(child: HtmlNode): unknown
  insertBefore(child: HtmlNode, before: HtmlNode | null): unknown
  removeChild(child: HtmlNode): unknown
}

interface HtmlDocument {
  readonly implementation: { createHTMLDocument(title: string): HtmlDocument }
  readonly documentElement: HtmlElement
  createElement(name: string): HtmlElement
  createTextNode(text: string): HtmlNode
}

let inertDocument: HtmlDocument | undefined

/** Turndown chooses the parser for the platform but does not export it, so it is taken from a parsed node. */
function borrowDocument(): HtmlDocument {
  let found: HtmlDocument | undefined
  const replacement = (_: string, node: unknown): string => {
    found = (node as HtmlNode).ownerDocument
    return ''
  }
  new TurndownService().addRule('document', { filter: 'p', replacement }).turndown('<p>.</p>')
  return found as HtmlDocument
}

/** The `html` element of a page or a fragment. The document is inert: it runs no script and loads nothing. */
export function parseHtml(html: string): HtmlElement {
  inertDocument ??= borrowDocument()
  const root = inertDocument.implementation.createHTMLDocument('').documentElement
  root.innerHTML = html
  return root
}

export function selectAll(root: HtmlElement, selector: string): HtmlElement[] {
  return Array.from(root.querySelectorAll(selector))
}

export function isElement(node: HtmlNode): node is HtmlElement {
  return node.nodeType === 1
}

/** In the order of the page. */
export function descendantsOf(parent: HtmlNode, found: HtmlNode[] = []): HtmlNode[] {
  for (let node = parent.firstChild; node; node = node.nextSibling) {
    found.push(node)
    descendantsOf(node, found)
  }
  return found
}

/** The nearest first. */
export function ancestorsOf(node: HtmlNode): HtmlElement[] {
  const ancestors: HtmlElement[] = []
  for (let up = node.parentNode; up?.nodeType === 1; up = up.parentNode) ancestors.push(up)
  return ancestors
}

export function rowsOf(table: HtmlElement): HtmlElement[] {
  return Array.from(table.children).flatMap((child) => {
    if (child.nodeName === 'TR') return [child]
    return Array.from(child.children).filter((row) => row.nodeName === 'TR')
  })
}

export function classOf(element: HtmlElement): string {
  return element.getAttribute('class') ?? ''
}

export function hasClass(element: HtmlElement, name: string): boolean {
  return classOf(element).split(/\s+/).includes(name)
}

/** Pasted HTML has its styles under another name: in the window, parsing a style violates the content security policy. */
export function inlineStyle(element: HtmlElement): string | null {
  return element.getAttribute('style') ?? element.getAttribute('data-style')
}

/** A property of the element's own `style` attribute in lower case, or the empty string. */
export function styleOf(element: HtmlElement, property: string): string {
  const style = inlineStyle(element)
  if (!style) return ''
  for (const declaration of style.toLowerCase().split(';').reverse()) {
    const colon = declaration.indexOf(':')
    if (declaration.slice(0, colon).trim() === property) return declaration.slice(colon + 1).trim()
  }
  return ''
}

export function isStyledAsBlock(element: HtmlElement): boolean {
  const blocks = /^(?:block|flex|grid|list-item|flow-root|table|table-row)\b(?!-)/
  return blocks.test(styleOf(element, 'display'))
}

export function closest(node: HtmlNode, names: RegExp): HtmlElement | null {
  let parent = node.parentNode
  while (parent && !names.test(parent.nodeName)) parent = parent.parentNode
  return parent
}

export function remove(node: HtmlNode): void {
  node.parentNode?.removeChild(node)
}

export function replace(node: HtmlNode, by: HtmlNode): void {
  node.parentNode?.insertBefore(by, node)
  remove(node)
}

export function moveChildren(from: HtmlElement, to: HtmlElement): void {
  while (from.firstChild) to.appendChild(from.firstChild)
}

/** Replaces the element by one of another name that has its children and none of its attributes. */
export function rename(element: HtmlElement, name: string): HtmlElement {
  const renamed = element.ownerDocument.createElement(name)
  moveChildren(element, renamed)
  replace(element, renamed)
  return renamed
}

export function unwrap(element: HtmlElement): void {
  while (element.firstChild && element.parentNode)
    element.parentNode.insertBefore(element.firstChild, element)
  remove(element)
}

export const markdownAttribute = 'data-quire-markdown'

/** Replaces the node by Markdown that the conversion copies as it is. */
export function replaceByMarkdown(
  node: HtmlNode,
  markdown: string,
  display: 'inline' | 'block' = 'inline',
): void {
  const container = node.ownerDocument.createElement(display === 'block' ? 'p' : 'span')
  container.setAttribute(markdownAttribute, markdown)
  // Turndown skips elements without text.
  container.textContent = '.'
  replace(node, container)
}

const marksInCode: Readonly<Record<string, string>> = { SUP: '^', SUB: '_' }
const lineElements = /^(DIV|P|LI|TR|H[1-6]|PRE)$/

function isLine(node: HtmlNode | null): boolean {
  if (node?.nodeType !== 1) return false
  return lineElements.test(node.nodeName) || isStyledAsBlock(node as HtmlElement)
}

/** The text with its line breaks, as code is shown. Without `keepsSpaces`, only elements break a line. */
export function textWithLines(element: HtmlElement, keepsSpaces = true): string {
  const lines = ['']
  const breakLine = (): void => {
    const last = lines.at(-1) ?? ''
    if (last !== '' && !last.endsWith('\n')) lines.push('')
  }
  const visit = (parent: HtmlNode): void => {
    for (let node = parent.firstChild; node; node = node.nextSibling) {
      if (node.nodeType === 3) {
        const source = node.textContent ?? ''
        const text = keepsSpaces ? source : collapseSpaces(source, lines.at(-1) === '')
        const neighbor = node.nextSibling ?? node.previousSibling
        const isBetweenBlocks = /^\s*\n\s*$/.test(source) && isLine(neighbor)
        if (!isBetweenBlocks) lines[lines.length - 1] += text
      } else if (node.nodeName === 'BR') lines.push('')
      else if (isLine(node)) {
        breakLine()
        visit(node)
        breakLine()
      } else {
        // Code has no raised digits and no cells, and 2⁸ is not 28.
        lines[lines.length - 1] += marksInCode[node.nodeName] ?? ''
        if (node.nodeName === 'TD' && lines.at(-1) !== '') lines[lines.length - 1] += '\t'
        visit(node)
      }
    }
  }
  visit(element)
  return lines.join('\n').replaceAll('\u00a0', ' ').replace(/\n$/, '')
}

function collapseSpaces(text: string, startsLine: boolean): string {
  return text.replace(/[ \t\r\n]+/g, (_, at: number) => (startsLine && at === 0 ? '' : ' '))
}
