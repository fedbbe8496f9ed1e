/** Keeps the words that a page or a Word document hides, as comments. */
import {
  ancestorsOf,
  classOf,
  descendantsOf,
  type HtmlElement,
  type HtmlNode,
  isElement,
  styleOf,
} from './dom.ts'
import { noteAttribute } from './footnotes.ts'
import { isBlock, textIn, withWrappers } from './lines.ts'

export const commentElement = 'quire-comment'
const hiddenAttribute = 'data-quire-hidden'
/** On the root. It spares most pages a second walk. */
const markedAttribute = 'data-quire-has-hidden'

// These noncharacters stand for a comment's signs until the text beside them is known.
const opening = '\ufdd8'
const closing = '\ufdd9'

const isHiddenByWord = (element: HtmlElement): boolean => styleOf(element, 'mso-hide') === 'all'

function isHiddenByPage(element: HtmlElement): boolean {
  // Word shows these on paper, such as the page numbers in a table of contents.
  if (styleOf(element, 'mso-hide') === 'screen') return false
  const isHidden =
    (element.hasAttribute('hidden') && element.getAttribute('hidden') !== 'until-found') ||
    /^none/.test(styleOf(element, 'display')) ||
    /^hidden/.test(styleOf(element, 'visibility'))
  // A page hides the source of a formula that it draws.
  return isHidden && !/katex|mwe-math|MathJax/.test(classOf(element))
}

/** Call it before the conversion. A saved page is left to `word`, because its scripts reveal much of what it hides. */
export function markHiddenText(root: HtmlElement, by: 'word' | 'any'): void {
  for (const element of descendantsOf(root).filter(isElement)) {
    if (!isHiddenByWord(element) && !(by === 'any' && isHiddenByPage(element))) continue
    element.setAttribute(hiddenAttribute, '')
    root.setAttribute(markedAttribute, '')
  }
}

function enclose(nodes: readonly HtmlNode[]): HtmlElement | null {
  const [first] = nodes
  const hasContent = (node: HtmlNode): boolean =>
    textIn(node) !== '' ||
    node.nodeName === 'IMG' ||
    (isElement(node) && Boolean(node.querySelector('img')))
  if (first === undefined || !nodes.some(hasContent)) return null
  const comment = first.ownerDocument.createElement(commentElement)
  first.parentNode?.insertBefore(comment, first)
  for (const node of nodes) comment.appendChild(node)
  return comment
}

/** Each line gets a comment of its own, so that lists and tables keep their form. */
function encloseLines(block: HtmlElement): void {
  if (block.hasAttribute(noteAttribute)) return
  const lines: HtmlNode[][] = [[]]
  for (let node = block.firstChild; node; node = node.nextSibling) {
    if (isElement(node) && isBlock(node) && node.nodeName !== 'PRE') {
      encloseLines(node)
      lines.push([])
    } else lines.at(-1)?.push(node)
  }
  for (const line of lines) enclose(line)
}

/** Puts what `markHiddenText` has marked into comment elements. */
export function encloseHiddenText(root: HtmlElement): void {
  if (!root.hasAttribute(markedAttribute)) return
  for (const element of descendantsOf(root).filter(isElement).reverse()) {
    if (!element.hasAttribute(hiddenAttribute)) continue
    const ancestors = ancestorsOf(element)
    if (ancestors.some((each) => each.hasAttribute(hiddenAttribute))) continue
    // A footnote is hidden only until a click.
    if (isBlock(element) && element.parentNode?.hasAttribute(noteAttribute)) continue
    // In code, the signs would be text.
    const code = ancestors.findLast(({ nodeName }) => /^(?:PRE|CODE|SAMP)$/.test(nodeName))
    if (code !== undefined) {
      code.parentNode?.insertBefore(element, code.nextSibling)
      enclose([element])
    } else if (isBlock(element) && element.nodeName !== 'PRE') encloseLines(element)
    else enclose([withWrappers(element)])
  }
}

/** `line` is Markdown. */
export function asComment(line: string): string {
  return line && `${opening}${line.replace(/(?<=(?<!\\)%)%/g, '\\%')}${closing}`
}

/** Joins neighboring comments, and keeps their signs apart from a percent sign or an address before them. */
export function writeCommentSigns(markdown: string): string {
  if (!markdown.includes(opening)) return markdown
  return markdown
    .replace(/\ufdd9( *)\ufdd8/g, '$1')
    .replace(/(?<!\\)%\ufdd8/g, `\\%${opening}`)
    .replace(/\ufdd8(?<=(?::\/\/|www\.)\S{1,2000}\ufdd8)/g, ' $&')
    .replaceAll(opening, '%% ')
    .replaceAll(closing, ' %%')
}
