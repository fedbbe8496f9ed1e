/**
 * A small DOM for well-formed markup, which is what Evernote and Notion write. A full HTML parser and its DOM take most of an
 * import's time, so they are used only for markup that needs their repairs. Selectors are lists of element names, `.class` or
 * `[class]`, or one of these inside another.
 */
import type { HtmlElement } from '../../../../src-shared/html/dom.ts'

const elementType = 1
const textType = 3
const selectors = new Map<string, readonly string[]>()

class LightDocument {
  /** The names and classes of all elements ever created, so that most searches need no walk. */
  readonly names = new Set<string>()

  createElement(name: string): LightNode {
    const element = new LightNode(this, elementType, name.toUpperCase(), '')
    this.names.add(element.nodeName)
    return element
  }

  createTextNode(text: string): LightNode {
    return new LightNode(this, textType, '#text', text)
  }
}

class LightNode {
  readonly ownerDocument: LightDocument
  readonly nodeType: number
  readonly nodeName: string
  data: string
  parentNode: LightNode | null = null
  firstChild: LightNode | null = null
  lastChild: LightNode | null = null
  previousSibling: LightNode | null = null
  nextSibling: LightNode | null = null
  attributes: Map<string, string> | null = null
  /** As selectors. */
  classes: readonly string[] | null = null
  // Turndown sets these. Declaring them keeps all nodes of one shape.
  isBlock = false
  isCode = false
  isBlank = false
  flankingWhitespace: unknown = null

  constructor(document: LightDocument, type: number, name: string, data: string) {
    this.ownerDocument = document
    this.nodeType = type
    this.nodeName = name
    this.data = data
  }

  get nodeValue(): string {
    return this.data
  }

  get textContent(): string {
    let text = this.data
    for (let child = this.firstChild; child; child = child.nextSibling) text += child.textContent
    return text
  }

  set textContent(text: string | null) {
    if (this.nodeType === textType) this.data = text ?? ''
    else {
      while (this.firstChild) this.removeChild(this.firstChild)
      if (text) this.appendChild(this.ownerDocument.createTextNode(text))
    }
  }

  get childNodes(): LightNode[] {
    const nodes: LightNode[] = []
    for (let child = this.firstChild; child; child = child.nextSibling) nodes.push(child)
    return nodes
  }

  get children(): LightNode[] {
    return this.childNodes.filter(({ nodeType }) => nodeType === elementType)
  }

  get previousElementSibling(): LightNode | null {
    let node = this.previousSibling
    while (node?.nodeType === textType) node = node.previousSibling
    return node
  }

  get nextElementSibling(): LightNode | null {
    let node = this.nextSibling
    while (node?.nodeType === textType) node = node.nextSibling
    return node
  }

  getAttribute(name: string): string | null {
    return this.attributes?.get(name) ?? null
  }

  hasAttribute(name: string): boolean {
    return this.attributes?.has(name) ?? false
  }

  setAttribute(name: string, value: string): void {
    this.attributes ??= new Map()
    this.attributes.set(name, value)
    if (name !== 'class') return
    this.classes = ['[class]', ...value.split(/\s+/).map((each) => `.${each}`)]
    for (const each of this.classes) this.ownerDocument.names.add(each)
  }

  removeAttribute(name: string): void {
    this.attributes?.delete(name)
    if (name === 'class') this.classes = null
  }

  appendChild(child: LightNode): void {
    this.insertBefore(child, null)
  }

  insertBefore(child: LightNode, next: LightNode | null): void {
    if (child === next) return
    child.parentNode?.removeChild(child)
    child.parentNode = this
    this.#link(next ? next.previousSibling : this.lastChild, child)
    this.#link(child, next)
  }

  removeChild(child: LightNode): void {
    this.#link(child.previousSibling, child.nextSibling)
    child.parentNode = child.previousSibling = child.nextSibling = null
  }

  #link(left: LightNode | null, right: LightNode | null): void {
    if (left) left.nextSibling = right
    else this.firstChild = right
    if (right) right.previousSibling = left
    else this.lastChild = left
  }

  querySelectorAll(selector: string): LightNode[] {
    const [, outer, inner] = /^([^ ,]+) ([^ ,]+)$/.exec(selector) ?? []
    if (outer !== undefined && inner !== undefined)
      return [
        ...new Set(this.querySelectorAll(outer).flatMap((each) => each.querySelectorAll(inner))),
      ]
    const names =
      selectors.get(selector) ??
      selector.split(',').map((name) => (/^\w/.test(name) ? name.toUpperCase() : name))
    if (!selectors.has(selector)) {
      if (!names.every((name) => /^(\.?[\w-]+|\[class\])$/.test(name)))
        throw new Error(`not a list of names: ${selector}`)
      selectors.set(selector, names)
    }
    const present = names.filter((name) => this.ownerDocument.names.has(name))
    return present.length === 0 ? [] : this.#collect(present, [])
  }

  #collect(names: readonly string[], found: LightNode[]): LightNode[] {
    for (let child = this.firstChild; child; child = child.nextSibling) {
      if (child.nodeType !== elementType) continue
      if (names.includes(child.nodeName) || child.classes?.some((each) => names.includes(each)))
        found.push(child)
      child.#collect(names, found)
    }
    return found
  }

  querySelector(selector: string): LightNode | undefined {
    return this.querySelectorAll(selector)[0]
  }

  getElementsByTagName(name: string): LightNode[] {
    return this.querySelectorAll(name)
  }

  /** Turndown copies its input to leave it unchanged. Here nothing uses it afterwards. */
  cloneNode(): LightNode {
    return this
  }
}

const voidNames = /^(AREA|BASE|BR|COL|EMBED|HR|IMG|INPUT|LINK|META|SOURCE|TRACK|WBR)$/
const rawTextNames = /^(SCRIPT|STYLE)$/
const token =
  /([^<]+)|<\/([\w-]+)\s*>|<([a-z][\w-]*)((?:\s+[\w:.-]+(?:="[^"]*"|='[^']*')?)*)\s*(\/?)>|<!--[\s\S]*?-->|<!doctype[^>]*>/iy
const attribute = /([\w:.-]+)(?:="([^"]*)"|='([^']*)')?/g
const entities = new Map([
  ['amp', '&'],
  ['lt', '<'],
  ['gt', '>'],
  ['quot', '"'],
  ['apos', "'"],
  ['nbsp', '\u00a0'],
])

/** Null if the markup is not well-formed, or uses other entities than the most common. */
export function parseWellFormed(markup: string): HtmlElement | null {
  const html = markup.includes('\r') ? markup.replace(/\r\n?/g, '\n') : markup
  const document = new LightDocument()
  const root = document.createElement('html')
  let open = root
  let isUnderstood = true
  const decodeEntities = (text: string): string =>
    !text.includes('&')
      ? text
      : text.replace(/&(#?\w+);/g, (whole, name: string) => {
          const code = name.startsWith('#') ? Number(`0${name.slice(1)}`) : 0
          const isPlain =
            (code >= 9 && code < 0x7f) ||
            (code >= 0xa0 && code < 0xd800) ||
            (code >= 0xe000 && code <= 0x10ffff)
          isUnderstood &&= isPlain || entities.has(name)
          return isPlain ? String.fromCodePoint(code) : (entities.get(name) ?? whole)
        })
  for (let at = 0; at < html.length && isUnderstood;) {
    token.lastIndex = at
    const found = token.exec(html)
    if (found === null) return null
    at = token.lastIndex
    const [, text, closed, name, attributes, slash] = found
    if (text !== undefined) {
      const isFirstInPre = open.nodeName === 'PRE' && open.firstChild === null
      open.appendChild(
        document.createTextNode(decodeEntities(isFirstInPre ? text.replace(/^\n/, '') : text)),
      )
    } else if (closed !== undefined) {
      if (closed.toUpperCase() !== open.nodeName || open.parentNode === null) return null
      open = open.parentNode
    } else if (name !== undefined) {
      const element = document.createElement(name)
      if (attributes)
        for (const [, key = '', double, single] of attributes.matchAll(attribute))
          element.setAttribute(key.toLowerCase(), decodeEntities(double ?? single ?? ''))
      open.appendChild(element)
      if (!slash && !voidNames.test(element.nodeName)) open = element
      if (open === element && rawTextNames.test(element.nodeName))
        at = html.indexOf(`</${name}`, at)
      if (at < 0) return null
      // It may hold a formula, or say how formulas are written.
      if (open.nodeName === 'SCRIPT') open.textContent = html.slice(token.lastIndex, at)
    }
  }
  return open === root && isUnderstood ? (root as unknown as HtmlElement) : null
}
