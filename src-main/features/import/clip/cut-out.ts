/** Cuts the article out of the page. What Readability chose is completed first, so that nothing is kept in part. */
import {
  ancestorsOf,
  classOf,
  closest,
  descendantsOf,
  type HtmlElement,
  type HtmlNode,
  isElement,
  markdownAttribute,
  remove,
  rename,
  selectAll,
} from '../../../../src-shared/html/dom.ts'
import { isNamedNote } from '../../../../src-shared/html/footnote-marks.ts'
import { noteAttribute, referenceAttribute } from '../../../../src-shared/html/footnotes.ts'
import { endsLine, isBlock, textBeside, textIn } from '../../../../src-shared/html/lines.ts'
import { isPiece } from './readability.ts'

/** The nodes of the article, with the elements around them. */
type Kept = Set<HtmlNode>

const calloutName = /\b(?:notes?|admonition|callout|warning|caution|tip|remark|theorem)\b/i

function keep(kept: Kept, piece: HtmlNode): void {
  for (let node: HtmlNode | null = piece; node && !kept.has(node); node = node.parentNode)
    kept.add(node)
}

/** Frames that Readability did not choose are ads, and a button counts only within a sentence. */
function keepWhole(kept: Kept, node: HtmlNode): void {
  if (/^(IFRAME|EMBED|OBJECT)$/.test(node.nodeName)) return
  if (
    node.nodeName === 'BUTTON' &&
    textBeside(node, 'previousSibling') + textBeside(node, 'nextSibling') === ''
  )
    return
  if (isPiece(node)) keep(kept, node)
  else for (let child = node.firstChild; child; child = child.nextSibling) keepWhole(kept, child)
}

/** The innermost element that holds all that is kept, and is not part of a list, a table or a paragraph. */
function containerOf(root: HtmlElement, kept: Kept): HtmlElement {
  let container = root
  for (let node: HtmlNode | undefined = root; node && isElement(node) && !isPiece(node);) {
    if (/^(BODY|DIV|SECTION|ARTICLE|MAIN|TD)$/.test(node.nodeName)) container = node
    const inner: HtmlNode[] = childrenOf(node).filter((child) => kept.has(child))
    node = inner.length === 1 ? inner[0] : undefined
  }
  return container
}

function childrenOf(element: HtmlElement): HtmlNode[] {
  const children: HtmlNode[] = []
  for (let child = element.firstChild; child; child = child.nextSibling) children.push(child)
  return children
}

function holdsBlocks(node: HtmlNode): boolean {
  return (
    isElement(node) && Array.from(node.children).some((each) => isBlock(each) || holdsBlocks(each))
  )
}

/** Whether a block that was left out between parts of the article is one too. `before` is the last part. */
function continuesArticle(block: HtmlElement, before: HtmlElement): boolean {
  const isSentence = /[.。]["”)]?$/.test(textIn(block))
  const isUnnamed = classOf(block) === '' && !block.hasAttribute('id')
  if (/^[OU]L$/.test(block.nodeName))
    return /[:：]$/.test(textIn(before)) || (isUnnamed && isSentence)
  const isAlike = block.nodeName === before.nodeName && classOf(block) === classOf(before)
  if (/^(P|H[2-6])$/.test(block.nodeName)) return isAlike || classOf(block) === ''
  // A paragraph with many links.
  const paragraph = holdsBlocks(block) ? block.querySelector('p') : block
  const isParagraph = block.nodeName === 'DIV' && !!paragraph && textIn(paragraph) === textIn(block)
  return isParagraph && isSentence && (isAlike || isUnnamed)
}

function fillGaps(element: HtmlElement, kept: Kept): void {
  const children = Array.from(element.children)
  const last = children.findLastIndex((child) => kept.has(child))
  let before: HtmlElement | undefined
  for (const [at, child] of children.entries()) {
    if (kept.has(child)) before = child
    else if (before !== undefined) {
      const isCallout = calloutName.test(`${classOf(child)} ${child.getAttribute('role')}`)
      if (isCallout || isNamedNote(child) || (at < last && continuesArticle(child, before)))
        keepWhole(kept, child)
      else if (at < last)
        for (const block of selectAll(child, `pre,p[${markdownAttribute}]`)) keepWhole(kept, block)
    }
  }
}

/** Keeps all of each paragraph, list and line that has a kept piece. */
function complete(element: HtmlElement, kept: Kept): void {
  if (
    /^(P|[OUD]L|LI|H[1-6]|FIGCAPTION)$/.test(element.nodeName) &&
    !element.querySelector('article')
  ) {
    keepWhole(kept, element)
    return
  }
  fillGaps(element, kept)
  const lines: HtmlNode[][] = [[]]
  for (const child of childrenOf(element)) {
    if (endsLine(child) || holdsBlocks(child)) {
      lines.push([])
      if (isElement(child) && kept.has(child)) complete(child, kept)
    } else lines.at(-1)?.push(child)
  }
  for (const line of lines) {
    if (!line.some((node) => kept.has(node) && textIn(node) !== '')) continue
    for (const node of line) keepWhole(kept, node)
  }
  if (
    element.nodeName === 'TABLE' &&
    element.querySelector('th') &&
    !element.querySelector('table')
  )
    keepWhole(kept, element)
}

/** Where an `article` is a row of like sections, Readability may choose just one of them. */
function keepOtherSections(container: HtmlElement, kept: Kept): void {
  const article = closest(container, /^ARTICLE$/)
  const name = classOf(container)
  if (article === null || name === '' || container.nodeName === 'ARTICLE') return
  const pathOf = (element: HtmlElement): string => ancestorsOf(element).map(classOf).join()
  const others = selectAll(article, container.nodeName).filter(
    (each) => classOf(each) === name && !kept.has(each) && pathOf(each) === pathOf(container),
  )
  for (const other of others)
    for (const block of Array.from(other.children))
      if (/^(P|[OU]L|PRE|H[2-6]|BLOCKQUOTE|FIGURE|TABLE)$/.test(block.nodeName))
        keepWhole(kept, block)
}

function keepFootnotes(root: HtmlElement, container: HtmlElement, kept: Kept): void {
  const all = selectAll(root, `[${noteAttribute}]`)
  const byLabel = new Map(all.map((note) => [note.getAttribute(noteAttribute), note]))
  // The set grows on the way, since a note may refer to another.
  const parts = new Set([container])
  for (const part of parts) {
    for (const reference of selectAll(part, `[${referenceAttribute}]`)) {
      const note = byLabel.get(reference.getAttribute(referenceAttribute))
      if (note === undefined || !kept.has(reference) || parts.has(note)) continue
      if (!ancestorsOf(note).includes(container)) container.appendChild(note)
      keepWhole(kept, note)
      parts.add(note)
    }
  }
  // Their neighbors in a list of notes.
  const lists = new Set(all.filter((note) => kept.has(note)).map((note) => note.parentNode))
  for (const list of lists) if (list?.nodeName === 'OL') keepWhole(kept, list)
}

function prune(element: HtmlElement, kept: Kept): void {
  for (const child of childrenOf(element)) {
    if (kept.has(child)) {
      if (isElement(child) && !isPiece(child)) prune(child, kept)
    } else if (/^T[DH]$/.test(child.nodeName)) child.textContent = ''
    else if (child.nodeName === 'INPUT' && !closest(child, /^(LI|TD)$/)) remove(child)
    else if (isPiece(child)) remove(child)
    // An empty block still parts the texts around it.
    else if (isBlock(child)) rename(child as HtmlElement, 'p').textContent = ''
    else if (descendantsOf(child).some(isPiece)) remove(child)
  }
}

/** Changes the page. Returns an element that holds the article and nothing else. */
export function cutOut(root: HtmlElement, chosen: readonly HtmlNode[]): HtmlElement {
  for (const unseen of selectAll(root, '[hidden],head,script,style,noscript,svg,select')) {
    for (const note of selectAll(unseen, `[${noteAttribute}]`)) root.appendChild(note)
    remove(unseen)
  }
  const kept: Kept = new Set()
  for (const piece of chosen) keep(kept, piece)
  keepOtherSections(containerOf(root, kept), kept)
  const container = containerOf(root, kept)
  complete(container, kept)
  keepFootnotes(root, container, kept)
  prune(container, kept)
  for (const heading of selectAll(container, 'h1')) rename(heading, 'h2')
  // On a web page, a `div` of text is a paragraph.
  for (const div of selectAll(container, 'div')) {
    if (holdsBlocks(div) || closest(div, /^(PRE|CODE)$/)) continue
    const paragraph = root.ownerDocument.createElement('section')
    div.parentNode?.insertBefore(paragraph, div)
    paragraph.appendChild(div)
  }
  return container
}
