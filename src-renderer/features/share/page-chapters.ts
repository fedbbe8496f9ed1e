/** A whole note that is embedded on a line of its own is a chapter: its title is a heading, and begins a sheet of paper. */

import { frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import { withoutTitleLine } from '../../editor/title/title-display.ts'
import { element } from '../../markdown/element.ts'

export interface WholeNote {
  readonly text: string
  readonly title: string
}

const isBreak = (node: Node): boolean => node.nodeName === 'BR'
const isHeading = (node: Node | undefined): node is Element => /^H\d$/.test(node?.nodeName ?? '')
const hasClass = (node: Node, name: string): boolean =>
  node.nodeType === Node.ELEMENT_NODE && (node as Element).classList.contains(name)

function isBlank(node: Node): boolean {
  if (node.nodeType === Node.TEXT_NODE) return node.textContent?.trim() === ''
  // The footnotes will go to the end of the page.
  if (hasClass(node, 'rendered-footnotes')) return true
  return isBreak(node) || (node.nodeName === 'P' && Array.from(node.childNodes).every(isBlank))
}

/** The level-1 heading that a note's page begins with. A first line that is the title does not stand there twice. */
export function titleHeading(page: HTMLElement, title: string): Element {
  const first = page.firstElementChild ?? undefined
  const isTitle = (nodes: readonly Node[]): boolean =>
    nodes
      .map((node) => node.textContent)
      .join('')
      .trim() === title
  if (first?.tagName === 'P' && isTitle(linesOf(first)[0] ?? [])) return headingOfLine(first)
  if (!isHeading(first) || first.textContent?.trim() === '') return headingOf(title)
  // One of several such headings is a section's, and cannot stand for the title.
  const isOnlyOne = Array.from(page.children).findLast((each) => each.tagName === 'H1') === first
  if (!isOnlyOne && !isTitle([first])) return headingOf(title)
  first.remove()
  return headingOf(...Array.from(first.childNodes))
}

function headingOf(...content: readonly (Node | string)[]): HTMLElement {
  return Object.assign(element('h1', '', content), { dir: 'auto' })
}

/** Call it when the page has its title. `notes` has the embeds of whole notes. */
export function markChapters(page: HTMLElement, notes: ReadonlyMap<Node, WholeNote>): void {
  const headings = new Set<Node>()
  /** In reading order, with the blocks of each embed that stands alone in its place. */
  const blocksOf = (root: Node): readonly Node[] =>
    Array.from(root.childNodes)
      .flatMap((block) => (block.nodeName === 'P' ? linesOf(block) : [[block]]))
      .flatMap((line) => {
        const [only, ...others] = line.filter((node) => !isBlank(node))
        if (only === undefined || hasClass(only, 'page-properties')) return []
        if (others.length > 0 || !hasClass(only, 'page-embed')) return [only]
        const note = notes.get(only)
        const heading = note && chapterHeading(only as Element, note)
        if (heading) {
          headings.add(heading)
          // It ends its line by itself, and an empty one after it could get a sheet of its own.
          line.find(isBreak)?.remove()
        }
        return blocksOf(only)
      })
  const blocks = blocksOf(page)
  for (const [index, block] of blocks.entries()) {
    if (!headings.has(block)) continue
    // Headings right above a chapter go with it. So the page's title never stands alone.
    let start = index
    while (isHeading(blocks[start - 1])) start -= 1
    const first = blocks[start]
    if (start > 0 && isHeading(first)) first.classList.add('page-start')
  }
}

/** Each line has the break that ends it. */
function linesOf(paragraph: Node): readonly (readonly ChildNode[])[] {
  const lines: ChildNode[][] = [[]]
  for (const node of Array.from(paragraph.childNodes)) {
    lines.at(-1)?.push(node)
    if (isBreak(node)) lines.push([])
  }
  return lines
}

/**
 * The level-1 heading that the note begins with. It is made of its first line if that is its title, or of its name if no line is. Null
 * for a snippet: a title line alone, or a single block without one.
 */
function chapterHeading(embed: Element, { text, title }: WholeNote): Element | null {
  const first = embed.firstElementChild
  if (first === null) return null
  const hasMore = Array.from(embed.children).some((each) => each !== first && !isBlank(each))
  if (first.tagName === 'H1') return hasMore ? first : null
  const body = text.slice(frontMatterOf(text)?.end ?? 0)
  if (withoutTitleLine(body, title) === body) {
    const hasOwnName = title !== '' && title !== derivedTitle(body)
    return hasMore && hasOwnName ? headingOfName(first, title) : null
  }
  if (first.tagName !== 'P') return null
  return hasMore || !linesOf(first).slice(1).flat().every(isBlank) ? headingOfLine(first) : null
}

function headingOfName(firstBlock: Element, name: string): HTMLElement {
  const heading = headingOf(name)
  firstBlock.before(heading)
  return heading
}

/** Turns the first line of a paragraph into a level-1 heading. */
function headingOfLine(paragraph: Element): HTMLElement {
  const [line = []] = linesOf(paragraph)
  const heading = headingOf(...line)
  line.find(isBreak)?.remove()
  paragraph.before(heading)
  if (isBlank(paragraph)) paragraph.remove()
  return heading
}
