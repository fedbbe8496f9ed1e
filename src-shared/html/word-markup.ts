/** The equations and tracked changes in the HTML that Word copies and saves. */
import {
  classOf,
  descendantsOf,
  type HtmlElement,
  type HtmlNode,
  isElement,
  parseHtml,
  remove,
  rename,
  selectAll,
} from './dom.ts'
import type { OmmlElement } from './omml.ts'
import { convertEquation, type EquationText } from './word-equations.ts'

const commentIn = (node: HtmlNode): string => (node.nodeType === 8 ? (node.textContent ?? '') : '')

function asOmml(element: HtmlElement): OmmlElement {
  const children: (OmmlElement | string)[] = []
  for (let node = element.firstChild; node; node = node.nextSibling) {
    if (isElement(node)) children.push(asOmml(node))
    else if (node.nodeType === 3) children.push(node.textContent?.replace(/[ \r\n]+/g, ' ') ?? '')
  }
  const value = element.getAttribute('m:val')
  return { name: element.nodeName, attributes: value === null ? {} : { 'm:val': value }, children }
}

/** Word mixes styles into the equation's XML, and an HTML parser does not know its empty elements. */
function equationsIn(comment: string): OmmlElement[] {
  const markup = comment
    .replace(/<br\b[^<>]*>/gi, ' ')
    .replace(/<\/?(?!m:|ins\b|del\b)[a-z][^<>]*>/gi, '')
    .replace(/<(m:\w+)((?:"[^"]*"|[^<>"])*)\/>/gi, '<$1$2></$1>')
  return descendantsOf(parseHtml(markup))
    .filter(isElement)
    .filter(({ nodeName }) => nodeName === 'M:OMATH')
    .map(asOmml)
}

/** After an equation, Word puts a picture of it between `<![if !msEquation]>` and `<![endif]>`. */
function removePicture(comment: HtmlNode): void {
  let start = comment.nextSibling
  while (start?.nodeType === 3 && start.textContent?.trim() === '') start = start.nextSibling
  if (start === null || !/^\[if !msEquation\]$/i.test(commentIn(start))) return
  const nodes: HtmlNode[] = []
  let depth = 0
  for (let node: HtmlNode | null = start; node; node = node.nextSibling) {
    nodes.push(node)
    if (/^\[if [^\]]*\]$/.test(commentIn(node))) depth++
    else if (commentIn(node) === '[endif]' && --depth === 0) {
      nodes.forEach(remove)
      return
    }
  }
}

function insertEquation({ text, isTex, change }: EquationText, comment: HtmlNode): void {
  const document = comment.ownerDocument
  const holder = document.createElement(
    { deleted: 'del', inserted: 'mark', none: 'span' }[change ?? 'none'],
  )
  comment.parentNode?.insertBefore(holder, comment)
  if (!isTex) {
    holder.textContent = text
    return
  }
  const math = document.createElement('math')
  const source = document.createElement('annotation')
  if (/<m:oMathPara\b/i.test(commentIn(comment))) math.setAttribute('display', 'block')
  source.setAttribute('encoding', 'application/x-tex')
  source.textContent = text
  math.appendChild(source)
  holder.appendChild(math)
}

/** Word hides each equation in a comment. Returns the characters of those that are no formulas now. */
export function convertWordEquations(root: HtmlElement): string[] {
  const unconverted: string[] = []
  for (const node of descendantsOf(root)) {
    if (!/^\[if gte msEquation/i.test(commentIn(node))) continue
    const texts = equationsIn(commentIn(node)).flatMap(convertEquation)
    if (texts.length === 0) continue
    for (const each of texts) insertEquation(each, node)
    unconverted.push(...texts.filter(({ isTex }) => !isTex).map(({ text }) => text))
    removePicture(node)
    remove(node)
  }
  return unconverted
}

/** Highlights what was inserted, and strikes what was deleted. Returns whether there was any such change. */
export function markTrackedChanges(root: HtmlElement): boolean {
  // Word names the author. Other pages underline with `ins`.
  const changes = selectAll(root, 'ins,del').filter(
    (each) =>
      each.getAttribute('cite')?.startsWith('mailto:') ||
      /^mso(?:Ins|Del)\d*$/.test(classOf(each.parentNode ?? each)),
  )
  for (const each of changes) if (each.nodeName === 'INS') rename(each, 'mark')
  // Word for the web.
  const runs = selectAll(root, '.TrackChangeTextInsertion,.TrackChangeTextDeletion')
  for (const each of runs) rename(each, /TextDeletion\b/.test(classOf(each)) ? 'del' : 'mark')
  return changes.length + runs.length > 0
}
