/** Takes from code what highlighters add to it: line numbers, buttons and toolbars. */
import {
  ancestorsOf,
  classOf,
  closest,
  type HtmlElement,
  type HtmlNode,
  hasClass,
  isElement,
  isStyledAsBlock,
  remove,
  rename,
  replace,
  rowsOf,
  selectAll,
  styleOf,
  textWithLines,
} from './dom.ts'
import { endsLine, textBeside, textIn } from './lines.ts'

const gutterName =
  /\b(?:ln|lntd?|lnr|gutter|select-none|blob-num)\b|line[-_]?(?:nos?\b|nr|num)|numbering/i
const numbersOnly = /^(?:\d[\d\s.:|]*)?$/
/** A toolbar names the language or the file, and has a few buttons. */
export const toolbarLengthMax = 40

function isGutter(element: HtmlElement): boolean {
  const isMarked =
    gutterName.test(classOf(element)) ||
    /^none/.test(styleOf(element, 'user-select') || styleOf(element, '-webkit-user-select'))
  return isMarked && numbersOnly.test(textIn(element))
}

function countsUp(numbers: readonly string[]): boolean {
  return numbers.length > 1 && numbers.every((each, at) => Number(each) === Number(numbers[0]) + at)
}

/** The second cell of a row whose first has only line numbers. */
function codeCellOf(row: HtmlElement): HtmlElement | null {
  const [numbers, code, ...others] = Array.from(row.children)
  if (numbers === undefined || code === undefined || others.length > 0) return null
  if (!code.querySelector('pre,code') && !/\bcode\b/.test(classOf(code))) return null
  const column = numbers.querySelector('pre') ? textWithLines(numbers).trim().split('\n') : []
  return isGutter(numbers) || countsUp(column) ? code : null
}

function unwrapNumberedTable(table: HtmlElement): void {
  const rows = rowsOf(table)
  if (rows.length === 0 || !rows.every(codeCellOf)) return
  const cells = rows.flatMap((row) => codeCellOf(row) ?? [])
  if (cells.length === 1 && cells[0]?.querySelector('pre')) replace(table, rename(cells[0], 'div'))
  else {
    const block = table.ownerDocument.createElement('pre')
    block.textContent = cells.map((cell) => textWithLines(cell)).join('\n')
    replace(table, block)
  }
}

/** The first text of each line that has one. A number and the block beside it are one line. */
function lineStarts(block: HtmlElement): HtmlNode[] {
  const starts: HtmlNode[] = []
  let isAtStart = true
  const visit = (node: HtmlNode): void => {
    for (let child = node.firstChild; child; child = child.nextSibling) visit(child)
    if (isElement(node)) isAtStart ||= endsLine(node) || isStyledAsBlock(node)
    if (node.nodeType !== 3) return
    for (const [at, line] of (node.textContent ?? '').split('\n').entries()) {
      isAtStart ||= at > 0
      if (line.trim() === '') continue
      if (isAtStart) starts.push(node)
      isAtStart = false
    }
  }
  visit(block)
  return starts
}

/** Numbers that only a linked style sheet sets apart: they begin every line, count up, and would run into the code. */
function unnamedNumbers(block: HtmlElement): HtmlElement[] {
  const numbers: HtmlElement[] = []
  for (const { parentNode: number } of lineStarts(block)) {
    if (number === null || !/^\d+$/.test(textIn(number))) return []
    // A highlighted literal, as in `1px`.
    if (/\b(?:token|hljs-number|m[if]?)\b/.test(classOf(number))) return []
    numbers.push(number)
  }
  const runsOn = (number: HtmlElement): boolean =>
    /\d$/.test(number.textContent ?? '') &&
    !endsLine(number) &&
    /^[\p{L}\p{N}]/u.test(number.nextSibling?.textContent ?? '')
  return countsUp(numbers.map(textIn)) && numbers.some(runsOn) ? numbers : []
}

function removeButton(button: HtmlElement, block: HtmlElement): void {
  const around = ancestorsOf(button)
  const toolbar = around
    .slice(0, Math.max(0, around.indexOf(block)))
    .findLast(
      (each) =>
        /header|toolbar|select-none/i.test(classOf(each)) &&
        !each.querySelector('code') &&
        textIn(each).replace(/\s/g, '').length <= toolbarLengthMax,
    )
  // A word of the code may be a button too, which opens its explanation.
  const isControl =
    /copy|clipboard/i.test(`${classOf(button)} ${textIn(button)}`) ||
    textBeside(button, 'previousSibling') === '' ||
    textBeside(button, 'nextSibling') === ''
  if (toolbar !== undefined || isControl) remove(toolbar ?? button)
}

/** Some highlighters give a gutter's name to the lines themselves, and a line may be just a number. */
function guttersIn(block: HtmlElement): HtmlElement[] {
  const { length } = textIn(block)
  const isLine = (part: HtmlElement): boolean =>
    hasClass(part, 'line') || hasClass(part, 'code-line') || textIn(part).length === length
  return selectAll(block, 'span,div,a,i,ul').filter(
    (part) => isGutter(part) && textIn(part) !== '' && !isLine(part),
  )
}

function cleanBlock(block: HtmlElement): void {
  for (const button of selectAll(block, 'button')) removeButton(button, block)
  for (const part of guttersIn(block)) {
    const row = part.parentNode
    remove(part)
    // Without its number, an empty line would have no height.
    if (
      row?.textContent === '' &&
      row.nodeName === 'DIV' &&
      !row.querySelector('br') &&
      !isGutter(row)
    )
      row.appendChild(block.ownerDocument.createElement('br'))
  }
  for (const number of unnamedNumbers(block)) remove(number)
  if (textWithLines(block).includes('\n')) return
  const lines = selectAll(block, 'span').filter(
    (span) => hasClass(span, 'line') || span.hasAttribute('data-line'),
  )
  for (const line of lines.slice(0, -1)) line.appendChild(block.ownerDocument.createTextNode('\n'))
}

/** Code that is a block by its class alone. */
function isNamedBlock(element: HtmlElement): boolean {
  if (element.querySelector('pre,p,div,img,a') && element.nodeName !== 'CODE') return false
  if (closest(element, /^(?:PRE|P)$/) || element.querySelector('pre')) return false
  return element.nodeName === 'CODE' || element.hasAttribute('data-lang')
}

export function cleanListings(root: HtmlElement): void {
  for (const table of selectAll(root, 'table')) unwrapNumberedTable(table)
  for (const named of selectAll(root, '.block,.code-block').filter(isNamedBlock)) {
    const block = root.ownerDocument.createElement('pre')
    replace(named, block)
    block.appendChild(named)
    block.setAttribute('data-lang', named.getAttribute('data-lang') ?? '')
  }
  for (const block of selectAll(root, 'pre,code')) {
    if (block.nodeName === 'PRE') {
      const before = block.previousElementSibling
      if (
        before !== null &&
        textIn(before) !== '' &&
        !before.querySelector('code') &&
        isGutter(before)
      )
        remove(before)
    }
    if (block.children.length > 0 && !closest(block, /^PRE$/)) cleanBlock(block)
  }
}
