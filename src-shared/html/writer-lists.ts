/** LibreOffice copies `4.1` and `§ 5` as plain lists. Only the text that it copies beside the HTML has the numbers that it shows. */
import { descendantsOf, type HtmlElement, rename, selectAll } from './dom.ts'
import { markerAttribute } from './lists.ts'
import { prependNumber } from './word-lists.ts'

/** An item is known by so many of its first characters. */
const startLength = 12
/** How many indented lines that are no items may stand between two items. */
export const skippedLinesMax = 50

const withoutSpace = (text: string): string => text.replace(/\s/g, '')

function startOf(paragraph: HtmlElement): string {
  const nodes = descendantsOf(paragraph)
  const end = nodes.findIndex(({ nodeName }) => nodeName === 'BR')
  const texts = nodes.slice(0, end < 0 ? undefined : end).filter(({ nodeType }) => nodeType === 3)
  return withoutSpace(texts.map(({ textContent }) => textContent).join('')).slice(0, startLength)
}

/** What stands before these words in the line. Null if the line has other words. */
function labelIn(line: string, start: string): string | null {
  if (start === '') return /^\S+$/.test(line) ? line : null
  for (const { index } of line.slice(0, 40).matchAll(/\s/g))
    if (withoutSpace(line.slice(index)).startsWith(start)) return line.slice(0, index)
  return withoutSpace(line).startsWith(start) ? '' : null
}

/** An item that the text does not have keeps the number of its list. */
export function takeNumbersFromText(root: HtmlElement, text: string): void {
  const isFromWriter = selectAll(root, 'meta').some((meta) =>
    /^(?:Libre|Open|Collabora ?)Office/.test(meta.getAttribute('content') ?? ''),
  )
  if (!isFromWriter) return
  const lines = (text.match(/^ {4}.*/gm) ?? []).map((line) => line.trim())
  let next = 0
  for (const item of selectAll(root, 'li')) {
    const first = item.children[0] ?? item
    const start = startOf(first)
    const candidates = lines.slice(next, next + (start === '' ? 0 : skippedLinesMax) + 1)
    const found = candidates.findIndex((line) => labelIn(line, start) !== null)
    if (found < 0) continue
    next += found + 1
    const label = labelIn(candidates[found] ?? '', start) ?? ''
    // A level may show no number.
    if (label === '') rename(item, 'div')
    if (!/[\p{L}\p{N}]/u.test(label) || item.parentNode?.nodeName !== 'OL') continue
    if (/^H[1-6]$/.test(first.nodeName)) {
      prependNumber(first, label)
      rename(item, 'div')
    } else item.setAttribute(markerAttribute, label)
  }
}
