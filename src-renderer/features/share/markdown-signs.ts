/**
 * Invariant: a CommonMark reader, Pandoc in its own dialect and Quire each get the text that the preview showed. No sign of it becomes
 * markup, and no number or letter at the start of a line becomes a list's, which the reader would count anew.
 *
 * The converter judges each text node alone, but an escape, an entity or a former link cuts a line into several nodes. So the signs are
 * escaped here, by the whole line.
 */
import {
  type HtmlElement,
  type HtmlNode,
  isElement,
  remove,
  replaceByMarkdown,
  selectAll,
  unwrap,
} from '../../../src-shared/html/dom.ts'
import { endsLine, textBeside } from '../../../src-shared/html/lines.ts'

/** What follows or precedes these does not matter. Pandoc has TeX, raised and lowered words, citations, attributes and line blocks. */
const alwaysMarkup = /[\\`*_[\]<&#~^@${|]/g
const signs = new RegExp(`${alwaysMarkup.source}|[-+>:=%.)]`, 'g')
/** Pandoc also counts `a)`, `iv.` and `(1)`. */
const listNumber = /^\(?(?:\d{1,9}|[a-z]|[ivxlcdm]{1,15})$/i
const verbatimElements = /^(?:code|pre|math)$/i

/** For words that never start a line, such as a picture's description. */
export function escapedWords(text: string): string {
  return text
    .replace(alwaysMarkup, '\\$&')
    .replace(/([-=%])\1+/g, (run) => run.replace(/./g, '\\$&'))
}

export function escapeSigns(page: HtmlElement): void {
  const glued = selectAll(page, 'b,strong,i,em').filter(isGlued)
  for (const texts of linesOf(page)) {
    const line = texts.map(({ node }) => node.textContent).join('')
    const start = line.length - line.trimStart().length
    let offset = 0
    for (const { node, isInCell } of texts) {
      const text = node.textContent ?? ''
      const places = Array.from(text.matchAll(signs), ({ index }) => index)
      const marked = places.filter((at) => isMarkup(line, start, offset + at))
      if (marked.length > 0) escapeAt(node, marked, isInCell)
      offset += text.length
    }
  }
  for (const emphasis of glued) writeAsTags(emphasis)
}

/** The stars of `**(a)**b` are text. A note has that where `b` was a link. */
function isGlued(emphasis: HtmlElement): boolean {
  const text = emphasis.textContent ?? ''
  const edges = [
    text.charAt(0) + textBeside(emphasis, 'previousSibling').slice(-1),
    text.slice(-1) + textBeside(emphasis, 'nextSibling').charAt(0),
  ]
  return edges.some((edge) => /^[\p{P}\p{S}][^\s\p{P}\p{S}]/u.test(edge))
}

function writeAsTags(emphasis: HtmlElement): void {
  const name = emphasis.nodeName.toLowerCase()
  const add = (tag: string, before: HtmlNode | null): void => {
    const place = emphasis.ownerDocument.createTextNode('')
    emphasis.insertBefore(place, before)
    replaceByMarkdown(place, tag)
  }
  add(`<${name}>`, emphasis.firstChild)
  add(`</${name}>`, null)
  unwrap(emphasis)
}

/** `start` is the place of the line's first character that is not a space. */
function isMarkup(line: string, start: number, at: number): boolean {
  const sign = line.charAt(at)
  if ('.)'.includes(sign))
    return line.charAt(at + 1).trim() === '' && listNumber.test(line.slice(start, at))
  if ('+>:'.includes(sign)) return at === start
  // Two of them are a dash to Pandoc, or a highlight or a comment to Quire.
  if ('-=%'.includes(sign)) return at === start || line[at - 1] === sign || line[at + 1] === sign
  return true
}

interface LinePart {
  readonly node: HtmlNode
  readonly isInCell: boolean
}

/** The text nodes of each line, without code and formulas. */
function linesOf(page: HtmlElement): readonly (readonly LinePart[])[] {
  const lines: LinePart[][] = [[]]
  const visit = (parent: HtmlNode, isInCell: boolean): void => {
    for (let node = parent.firstChild; node; node = node.nextSibling) {
      if (node.nodeType === 3) lines.at(-1)?.push({ node, isInCell })
      if (!isElement(node)) continue
      const isLine = endsLine(node)
      const isVerbatim = verbatimElements.test(node.nodeName)
      if (isLine || isVerbatim) lines.push([])
      if (!isVerbatim) visit(node, isInCell || /^T[DH]$/.test(node.nodeName))
      if (isLine) lines.push([])
    }
  }
  visit(page, false)
  return lines
}

function escapeAt(node: HtmlNode, places: readonly number[], isInCell: boolean): void {
  const text = node.textContent ?? ''
  const insert = (part: string): HtmlNode => {
    const made = node.ownerDocument.createTextNode(part)
    node.parentNode?.insertBefore(made, node)
    return made
  }
  let from = 0
  for (const at of places) {
    if (at > from) insert(text.slice(from, at))
    const sign = text.charAt(at)
    // A table escapes its own bars.
    replaceByMarkdown(insert(sign), sign === '|' && isInCell ? sign : `\\${sign}`)
    from = at + 1
  }
  if (from < text.length) insert(text.slice(from))
  remove(node)
}
