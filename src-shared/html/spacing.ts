/**
 * Makes explicit the line breaks and gaps that a page creates with CSS, so that text which a browser showed apart does not run
 * together.
 */
import {
  type HtmlElement,
  type HtmlNode,
  inlineStyle,
  isElement,
  isStyledAsBlock,
  markdownAttribute,
  remove,
  selectAll,
  styleOf,
} from './dom.ts'

/** Longer style sheets are not read. UTF-16 units. */
const sheetLengthMax = 200_000
const layoutProperty = /^\s*(?:white-space|display|mso-list|(?:-webkit-)?user-select)/i
const cellProperty = /^\s*(?:font-weight|font-style|text-decoration)/i

/** Copies rules for a plain class into the elements: those for layout, and those by which Excel formats a cell. */
export function inlineClassRules(root: HtmlElement): void {
  // In pasted HTML a style sheet is a template.
  const sheets = selectAll(root, 'style,template').map((sheet) => sheet.innerHTML)
  const css = sheets.join('').slice(0, sheetLengthMax)
  const rules = new Map<string, string[]>()
  let depth = 0
  for (const part of css.replace(/\/\*[^*]*\*\/|&lt;!--|<!--/g, '').split('}')) {
    const [selectors = '', ...blocks] = part.split('{')
    const isTopLevel = depth === 0 && blocks.length === 1
    depth = Math.max(0, depth + blocks.length - 1)
    for (const selector of isTopLevel ? selectors.split(',') : []) {
      const name = /^\w*\.[\w-]+$/.exec(selector.trim())?.[0].toLowerCase()
      if (name) rules.set(name, [...(rules.get(name) ?? []), ...(blocks[0] ?? '').split(';')])
    }
  }
  if (rules.size === 0) return
  for (const element of selectAll(root, '[class]')) {
    const tag = element.nodeName.toLowerCase()
    const found = (element.getAttribute('class') ?? '')
      .toLowerCase()
      .split(/\s+/)
      .flatMap((name) => [...(rules.get(`.${name}`) ?? []), ...(rules.get(`${tag}.${name}`) ?? [])])
      .filter((each) => layoutProperty.test(each) || (tag === 'td' && cellProperty.test(each)))
    if (found.length === 0) continue
    element.setAttribute('data-style', [...found, inlineStyle(element) ?? ''].join(';'))
    element.removeAttribute('style')
  }
}

const inlineNames = /^(?:SPAN|A|B|STRONG|I|EM|U|S|FONT|SMALL|LABEL|TIME|CODE|BUTTON|CITE|\w+-.*)$/

function keepsLines(element: HtmlElement, inherited: boolean): boolean {
  const value = styleOf(element, 'white-space-collapse') || styleOf(element, 'white-space')
  if (value === '' || value === 'inherit') return inherited || element.nodeName === 'TEXTAREA'
  return /^(?:pre|break-spaces)/.test(value)
}

/** Whether a browser shows the line breaks of the element's source, by its own style or an inherited one. */
export function showsLineBreaks(element: HtmlElement): boolean {
  const parent = element.parentNode
  return keepsLines(element, parent !== null && isElement(parent) && showsLineBreaks(parent))
}

function breakLines(text: HtmlNode): void {
  const { ownerDocument: document, parentNode: parent } = text
  const lines = (text.textContent ?? '').split('\n')
  if (lines.length === 1 || /^(?:TABLE|TBODY|THEAD|TR|UL|OL)$/.test(parent?.nodeName ?? '')) return
  lines.forEach((line, index) => {
    if (index > 0) parent?.insertBefore(document.createElement('br'), text)
    parent?.insertBefore(document.createTextNode(line), text)
  })
  remove(text)
}

function hasGap(element: HtmlElement, side: 'left' | 'right'): boolean {
  if (/^(?:BUTTON|TEXTAREA)$/.test(element.nodeName)) return true
  if (styleOf(element, 'display') === 'table-cell') return true
  if (/^(?:left|right)/.test(styleOf(element, 'float'))) return true
  if (styleOf(element, 'display') === 'inline-block' && /^[1-9]/.test(styleOf(element, 'width')))
    return true
  return ['margin', 'padding'].some((property) => {
    const [all, right = all, , left = right] = styleOf(element, property).split(/\s+/)
    const length = styleOf(element, `${property}-${side}`) || (side === 'left' ? left : right)
    return Number.parseFloat(length ?? '') > 0
  })
}

type Gap = 'none' | 'space' | 'line'

export function keepApart(root: HtmlElement): void {
  /** The last character on the line so far, and what parts it from the next. */
  let last = ''
  let gap: Gap = 'none'
  const widen = (to: Gap): void => {
    if (gap !== 'line' && to !== 'none') gap = to
  }
  /** `start` is the outermost node that begins with this text: a gap belongs outside a link or emphasis. */
  const write = (text: string, start: HtmlNode): void => {
    if (text.trim() === '') {
      if (text !== '' && gap !== 'line') last &&= ' '
      return
    }
    const { ownerDocument: document, parentNode: parent } = start
    if (gap === 'line' && last !== '') parent?.insertBefore(document.createElement('br'), start)
    else if (gap === 'space' && /[^\s([“"']/.test(last) && /^[^\s.,;:!?)\]”"']/.test(text))
      parent?.insertBefore(document.createTextNode(' '), start)
    last = text.slice(-1)
    gap = 'none'
  }
  const visit = (parent: HtmlElement, isKept: boolean, outer: HtmlNode | null): void => {
    const isBox = /flex|grid/.test(styleOf(parent, 'display'))
    const isColumn = isBox && styleOf(parent, 'flex-direction').startsWith('column')
    for (let node = parent.firstChild, next = node; node; node = next) {
      next = node.nextSibling
      const start = node === parent.firstChild ? (outer ?? node) : node
      if (!isElement(node)) {
        if (node.nodeType !== 3) continue
        write(node.textContent ?? '', start)
        if (isKept) breakLines(node)
        continue
      }
      const isInline = inlineNames.test(node.nodeName) || node.hasAttribute(markdownAttribute)
      const endsLine = /^(?:BR|DIV|P|LI|T[DHR]|H[1-6]|D[DT]|[OU]L|TABLE|BLOCKQUOTE)$/.test(
        node.nodeName,
      )
      const isLine =
        /^(?:DETAILS|LEGEND|DIALOG)$/.test(node.nodeName) ||
        (isInline && (isColumn || (!isBox && isStyledAsBlock(node))))
      const element = node
      const edge = (side: 'left' | 'right'): void => {
        if (endsLine) {
          last = ''
          gap = 'none'
        } else if (isLine) widen('line')
        else if (isBox || hasGap(element, side)) widen('space')
      }
      edge('left')
      visit(node, keepsLines(node, isKept), endsLine ? null : start)
      edge('right')
    }
  }
  visit(root, keepsLines(root, false), null)
}
