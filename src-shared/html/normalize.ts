/** Rewrites what browsers, word processors and editors express by styles and classes as plain elements. */

import { cleanListings } from './code-listings.ts'
import {
  closest,
  descendantsOf,
  type HtmlElement,
  inlineStyle,
  isStyledAsBlock,
  markdownAttribute,
  moveChildren,
  remove,
  rename,
  replace,
  replaceByMarkdown,
  rowsOf,
  selectAll,
  styleOf,
  textWithLines,
  unwrap,
} from './dom.ts'
import { fenceCode } from './escape.ts'
import { convertFootnotes, noteAttribute, referenceAttribute } from './footnotes.ts'
import { convertFormulas } from './formulas.ts'
import { encloseHiddenText } from './hidden-text.ts'
import { checkedAttribute, normalizeLists } from './lists.ts'
import { inlineClassRules, keepApart, showsLineBreaks } from './spacing.ts'
import { convertWordLists } from './word-lists.ts'
import { convertWordEquations, markTrackedChanges } from './word-markup.ts'

/** A noncharacter after the box of a task that is a line, and no item of a list. Its task ends with that line. */
export const taskLineMark = '\ufdd7'

/** On a table: it is wanted as cells for another table, so it has no head and is never layout. */
export const cellsAttribute = 'data-quire-cells'

const blocks = 'p,div,ul,ol,table,pre,blockquote,h1,h2,h3,h4,h5,h6'

/** The names of the elements that Markdown writes alike. */
const emphases = [/^(B|STRONG)$/, /^(I|EM)$/, /^(S|DEL|STRIKE)$/, /^MARK$/, /^CODE$/]
const emphasisOf = ({ nodeName }: HtmlElement): RegExp | undefined =>
  emphases.find((names) => names.test(nodeName))

function languageOf(element: HtmlElement): string {
  const around = [element.querySelector('code'), element, element.parentNode]
  for (const candidate of around) {
    if (candidate?.nodeType !== 1) continue
    const named = /\b(?:language|lang|highlight-source)-([\w+#-]+)/.exec(
      candidate.getAttribute('class') ?? '',
    )
    const language =
      candidate.getAttribute('data-language') ?? named?.[1] ?? candidate.getAttribute('data-lang')
    if (language) return language
  }
  return ''
}

/** The text of an element that a browser shows as a block of code; else null. */
function codeIn(element: HtmlElement): string | null {
  if (element.nodeName === 'PRE') return textWithLines(element)
  if (element.nodeName === 'DIV') {
    const isCode =
      styleOf(element, 'white-space') === 'pre' && /mono/.test(styleOf(element, 'font-family'))
    return isCode ? textWithLines(element) : null
  }
  const keepsSpaces = showsLineBreaks(element) || element.querySelector('pre') != null
  const code = textWithLines(element, keepsSpaces)
  // Inline code cannot hold a line break.
  return code.trim().includes('\n') || (keepsSpaces && isStyledAsBlock(element)) ? code : null
}

function convertCode(root: HtmlElement): void {
  for (const element of selectAll(root, 'pre,div,code,samp')) {
    const code = codeIn(element)
    if (code === null || code.trim() === '') continue
    if (closest(element, /^TABLE$/) !== null) {
      const lines = code.split('\n').filter((line) => line.trim() !== '')
      const spans = lines.map((line) => (line.includes('`') ? `\`\` ${line} \`\`` : `\`${line}\``))
      replaceByMarkdown(element, spans.join('\n'), 'block')
    } else replaceByMarkdown(element, fenceCode(code, languageOf(element)), 'block')
  }
}

/** A table that holds tables, or has one column and no head, only arranges the page. */
function unwrapLayoutTables(root: HtmlElement): void {
  for (const table of selectAll(root, 'table')) {
    if (table.hasAttribute(cellsAttribute)) continue
    const rows = rowsOf(table)
    const isColumn = rows.every((row) => row.children.length <= 1) && !table.querySelector('th')
    const isLayout = table.getAttribute('role') === 'presentation' || table.querySelector('table')
    if (!isColumn && !isLayout) continue
    for (const row of rows) {
      for (const cell of Array.from(row.children)) rename(cell, 'div')
      rename(row, 'div')
    }
    rename(table, 'section')
  }
}

/** A head is bold by itself. */
function isInHead(cell: HtmlElement): boolean {
  const table = closest(cell, /^TABLE$/)
  const isFirst = cell.parentNode?.previousElementSibling === null
  return (
    isFirst && table?.hasAttribute(cellsAttribute) === false && rowsOf(table)[0] === cell.parentNode
  )
}

function convertStyles(root: HtmlElement): void {
  for (const element of selectAll(root, 'span,font,b,strong,td')) {
    if (element.nodeName === 'TD' && isInHead(element)) continue
    const weight = styleOf(element, 'font-weight')
    const isBoldElement = element.nodeName === 'B' || element.nodeName === 'STRONG'
    if (isBoldElement && /^(normal|[1-4]00)/.test(weight)) {
      unwrap(element)
      continue
    }
    if (inlineStyle(element) === null || element.querySelector(blocks)) continue
    const decoration =
      styleOf(element, 'text-decoration') + styleOf(element, 'text-decoration-line')
    const wrappers = [
      /^(bold|[6-9]00)/.test(weight) && !closest(element, /^(H[1-6]|TH)$/) && 'b',
      styleOf(element, 'font-style') === 'italic' && 'i',
      decoration.includes('line-through') && 's',
      decoration.includes('underline') && !closest(element, /^A$/) && 'u',
      styleOf(element, 'vertical-align') === 'super' && 'sup',
      styleOf(element, 'vertical-align') === 'sub' && 'sub',
    ]
    for (const name of wrappers) {
      if (!name) continue
      const wrapper = element.ownerDocument.createElement(name)
      moveChildren(element, wrapper)
      element.appendChild(wrapper)
    }
  }
}

/** Within backticks, the signs of emphasis and links would be shown as code. So emphasis goes, and a link comes outside. */
function flattenInlineCode(root: HtmlElement): void {
  for (const code of selectAll(root, 'code')) {
    for (const styled of selectAll(code, 'b,strong,i,em,u,mark,span'))
      if (!styled.hasAttribute(markdownAttribute)) unwrap(styled)
    if (!code.querySelector('a,sup,sub,s,del')) continue
    for (const text of descendantsOf(code)) {
      if (text.nodeType !== 3) continue
      const part = code.ownerDocument.createElement('code')
      replace(text, part)
      part.appendChild(text)
    }
    unwrap(code)
  }
}

/** Word processors put each run of text in a span, which shows nothing once its styles are elements. */
function exposeEmphasis(root: HtmlElement): void {
  const meanings = ['href', markdownAttribute, noteAttribute, referenceAttribute]
  for (const element of selectAll(root, 'span,font,a,wbr').reverse()) {
    if (meanings.some((name) => element.hasAttribute(name))) continue
    const hasEmphasis = Array.from(element.children).some(emphasisOf)
    if (hasEmphasis || element.firstChild === null) unwrap(element)
  }
}

/** `**a****b**` and `****a****` are not bold, and two spans of code in a row would show their backticks. */
function mergeEmphasis(root: HtmlElement): void {
  // In the order of the page, because joining two elements makes neighbors of those inside them.
  for (const element of selectAll(root, 'b,strong,i,em,s,del,strike,mark,code')) {
    const names = emphasisOf(element) as RegExp
    const before = element.previousElementSibling
    if (closest(element, names)) unwrap(element)
    else if (before?.nextSibling === element && names.test(before.nodeName)) {
      moveChildren(element, before)
      remove(element)
    }
  }
}

function convertCheckboxes(root: HtmlElement): void {
  for (const box of selectAll(root, 'input')) {
    if (box.getAttribute('type')?.toLowerCase() !== 'checkbox') continue
    const isChecked = box.hasAttribute('checked')
    const item = closest(box, /^(LI|TD|TH)$/)
    if (item?.nodeName === 'LI' && !item.hasAttribute(checkedAttribute)) {
      item.setAttribute(checkedAttribute, String(isChecked))
      remove(box)
    } else if (item === null && startsLine(box))
      replaceByMarkdown(box, `- [${isChecked ? 'x' : ' '}] ${taskLineMark}`)
    else replace(box, box.ownerDocument.createTextNode(isChecked ? '☑ ' : '☐ '))
  }
}

function startsLine(element: HtmlElement): boolean {
  const parent = element.parentNode
  if (parent === null) return true
  for (let node = element.previousSibling; node; node = node.previousSibling) {
    if (/^(BR|DIV|P|UL|OL|H[1-6]|HR|TABLE)$/.test(node.nodeName)) return true
    if (node.textContent?.trim()) return false
  }
  return /^(SPAN|FONT|LABEL)$/.test(parent.nodeName) ? startsLine(parent) : true
}

export function normalize(root: HtmlElement, takenLabels: Iterable<string>): void {
  convertWordEquations(root)
  markTrackedChanges(root)
  // A comment would stand between two elements that are neighbors on the page.
  for (const node of descendantsOf(root)) if (node.nodeType === 8) remove(node)
  convertFormulas(root)
  inlineClassRules(root)
  const invisible = 'head,title,script,style,template,noscript,svg,select,colgroup,xml'
  for (const element of selectAll(root, invisible)) remove(element)
  cleanListings(root)
  convertWordLists(root)
  convertFootnotes(root, takenLabels)
  encloseHiddenText(root)
  unwrapLayoutTables(root)
  convertCode(root)
  keepApart(root)
  convertStyles(root)
  flattenInlineCode(root)
  exposeEmphasis(root)
  mergeEmphasis(root)
  convertCheckboxes(root)
  normalizeLists(root)
}
