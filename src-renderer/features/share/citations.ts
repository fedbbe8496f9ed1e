/** On paper, nothing shows that the link of a quote is not among the quoted words. So it becomes a citation in parentheses. */

import { runsOf } from '../../../src-shared/basics/collections.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { numberIn, pageLabel } from '../../markdown/link-label.ts'

interface Citation {
  readonly anchor: HTMLElement
  readonly path: string
  readonly page: number
  /** The text of its paragraph on each side. */
  readonly before: string
  readonly after: string
}

/** Only these links, and the space before one that moves, change: the quoted words stay as they are. */
export function citeQuotes(links: ReadonlyMap<HTMLElement, MarkdownLink>): void {
  const cited: Citation[] = []
  for (const [anchor, link] of links) {
    if (link.isEmbed || pageLabel(link) === undefined) continue
    if (!anchor.closest('blockquote') || anchor.closest('.rendered-callout-title')) continue
    cited.push({
      anchor,
      path: link.path,
      page: numberIn(link.heading ?? '', 'page') ?? 0,
      before: textBeside(anchor, 'previousSibling'),
      after: textBeside(anchor, 'nextSibling'),
    })
  }
  for (const citations of runsOf(cited, continues)) {
    const last = citations.at(-1)
    if (last === undefined || isInParentheses(last)) continue
    const { anchor } = last
    if (citations.length > 1)
      anchor.textContent = joinLabels(citations.map((each) => each.anchor.textContent ?? ''))
    for (const earlier of citations.slice(0, -1)) removeWithSpace(earlier.anchor)
    anchor.before('(')
    anchor.after(')')
  }
}

function textBeside(anchor: Element, side: 'previousSibling' | 'nextSibling'): string {
  const block = anchor.closest('p, li, td, th, blockquote')
  const parts: string[] = []
  for (let inner: Node | null = anchor; inner && inner !== block; inner = inner.parentNode) {
    for (let node = inner[side]; node !== null; node = node[side])
      parts.push(node.textContent ?? '')
  }
  return (side === 'nextSibling' ? parts : parts.reverse()).join('')
}

function isInParentheses({ anchor, before, after }: Citation): boolean {
  if (/^[(（].*[)）]$/.test(anchor.textContent ?? '')) return true
  const withoutPairs = (text: string): string => text.replace(/[(（][^(（)）]*[)）]/g, '')
  return /[(（][^)）]*$/.test(withoutPairs(before)) && /^[^(（]*[)）]/.test(withoutPairs(after))
}

/** Whether both are links of one passage: in one line, to one page and the next. */
function continues(earlier: Citation, later: Citation): boolean {
  if (earlier.path !== later.path || earlier.page + 1 !== later.page) return false
  if (isInParentheses(later) || /^\s*[)）]/.test(earlier.after)) return false
  let node = earlier.anchor.nextSibling
  while (node !== null && node !== later.anchor && node.nodeName !== 'BR') node = node.nextSibling
  return node === later.anchor
}

function removeWithSpace(anchor: Element): void {
  const { previousSibling: before, nextSibling: after } = anchor
  if (before?.nodeType === Node.TEXT_NODE && /^[\s.,;:]/.test(after?.textContent ?? ''))
    before.textContent = before.textContent?.trimEnd() ?? ''
  anchor.remove()
}

/** A range of pages, if the labels differ only in their last number. */
function joinLabels(labels: readonly string[]): string {
  const distinct = [...new Set(labels)]
  const parts = distinct.map((label) => /^(.*?)(\d+)(\D*)$/.exec(label) ?? [])
  const [, start = '', from, end] = parts[0] ?? []
  const isRange = distinct.length > 1 && parts.every((each) => each[1] === start && each[3] === end)
  if (!isRange) return distinct.join('; ')
  return `${start.replace(/\bp(?=\.\s*$)/, 'pp')}${from}–${parts.at(-1)?.[2]}${end}`
}
