/** Writes lists so that each item shows the number that it had. A number that Markdown has no list for becomes text. */
import { alphabetic, roman } from './counting.ts'
import { closest, type HtmlElement, remove, selectAll, styleOf } from './dom.ts'
import { escapeMarkdown } from './escape.ts'

/** On a list item: what stands before it, such as `7.` or `a)`. Without it, the item has a bullet. */
export const markerAttribute = 'data-quire-marker'
/** On a list item: `true` or `false`. Makes it a task. */
export const checkedAttribute = 'data-checked'

/** Follows the marker of a numbered item until the end, which tells the item from a line of code. */
const numberedMark = '\ufdd4'

/** Whether Markdown has a list with this marker. It would drop the zero of `01.`. */
export function isListNumber(marker: string): boolean {
  return /^(?:0|[1-9]\d{0,8})[.)]$/.test(marker)
}

const types: Readonly<Record<string, string>> = {
  a: 'lower-alpha',
  A: 'upper-alpha',
  i: 'lower-roman',
  I: 'upper-roman',
}

function countingOf(element: HtmlElement): string {
  const style = styleOf(element, 'list-style-type') || styleOf(element, 'list-style')
  const type = element.getAttribute('type') ?? ''
  return style || (Object.hasOwn(types, type) ? (types[type] as string) : '')
}

function numberAs(counting: string, number: number): string {
  if (counting.includes('leading-zero')) return String(number).padStart(2, '0')
  const [, size, letters] = /(lower|upper)-(alpha|latin|roman)/.exec(counting) ?? []
  if (letters === undefined || number < 1) return String(number)
  const written = letters === 'roman' ? roman(number) : alphabetic(number)
  return size === 'upper' ? written.toUpperCase() : written
}

function numberIn(element: HtmlElement, attribute: string): number | null {
  const number = Number.parseInt(element.getAttribute(attribute) ?? '', 10)
  return Number.isSafeInteger(number) ? number : null
}

export function normalizeLists(root: HtmlElement): void {
  for (const list of selectAll(root, 'ul,ol')) {
    // Many editors write a nested list beside its item instead of inside it.
    const item = list.previousElementSibling
    if (item?.nodeName === 'LI') item.appendChild(list)
  }
  for (const list of selectAll(root, 'ul,ol')) {
    const items = Array.from(list.children).filter((item) => item.nodeName === 'LI')
    const step = list.hasAttribute('reversed') ? -1 : 1
    let number = numberIn(list, 'start') ?? (step < 0 ? items.length : 1)
    for (const item of items) {
      number = numberIn(item, 'value') ?? number
      if (list.nodeName === 'OL' && !item.hasAttribute(markerAttribute)) {
        const counting = countingOf(item) || countingOf(list)
        item.setAttribute(markerAttribute, `${numberAs(counting, number)}.`)
      }
      number += step
      const checked = item.getAttribute('aria-checked')
      if (checked === null) continue
      item.setAttribute(checkedAttribute, checked)
      // Google Docs adds a picture of the box.
      const picture = item.querySelector('img')
      if (picture?.getAttribute('aria-roledescription') === 'checkbox') remove(picture)
    }
  }
}

/** Puts the label before the first words of the Markdown, or else above it. */
function labeled(label: string, markdown: string): string {
  const text = escapeMarkdown(label)
  if (/^(?:```|\$\$\n|\| |- |> |\d+[.)] )/.test(markdown)) return `${text}\n\n${markdown}`
  return markdown.replace(/^(?:#{1,6} )?/, (heading) => `${heading}${text} `).trimEnd()
}

function markedItem(marker: string, markdown: string): string {
  const text = markdown
    .replace(/\n\n(?=(?:-|1[.)]) )/, (gap) => (markdown.includes('```') ? gap : '\n'))
    .replace(/\n(?=.)/g, `\n${' '.repeat(marker.length + 1)}`)
  return `\n${marker} ${marker === '-' ? '' : numberedMark}${text}\n`
}

export function listItem(content: string, item: HtmlElement): string {
  const marker = item.getAttribute(markerAttribute) ?? '-'
  const checked = item.getAttribute(checkedAttribute)
  const box = checked === null ? '' : checked === 'true' ? '[x] ' : '[ ] '
  const countsUp = isListNumber(marker) && !item.parentNode?.hasAttribute('reversed')
  if (marker === '-' || countsUp) return markedItem(marker, box + content.trim())
  const text = labeled(marker, content.trim())
  return box === '' ? `\n\n${text}\n\n` : markedItem('-', box + text)
}

export function list(content: string, element: HtmlElement): string {
  // Text needs an empty line, or it would continue the item above.
  const endsItem = closest(element, /^LI$/) && !element.nextSibling && !content.startsWith('\n\n')
  return endsItem ? `\n${content.trim()}\n` : `\n\n${content}\n\n`
}

/**
 * Markdown reads only the first number of a list, and an empty line does not end one. So a comment goes before each item that does not
 * count on from the item above. A list that starts with another number than 1 also needs an empty line after a paragraph.
 */
export function separateLists(markdown: string): string {
  if (!markdown.includes(numberedMark)) return markdown
  /** The open lists from the outermost, each with the number that Markdown would show next. */
  const open: { column: number; next: number; delimiter: string }[] = []
  const written: string[] = []
  for (const marked of markdown.split('\n')) {
    const line = marked.replaceAll(numberedMark, '')
    const margin = /^[ >]*/.exec(line)?.[0] ?? ''
    if (line !== margin) {
      while ((open.at(-1)?.column ?? -1) > margin.length) open.pop()
      const above = open.at(-1)?.column === margin.length ? open.pop() : undefined
      const markers = marked === line ? '' : (/^(?:[ >]|- |\d+[.)] )*/.exec(line)?.[0] ?? '')
      for (const { 1: digits, 2: delimiter = '', index } of markers.matchAll(/(\d+)([.)])/g)) {
        const number = Number(digits)
        open.push({ column: index, next: number + 1, delimiter })
        if (index > margin.length) continue
        const gap = /[^ >]/.test(written.at(-1) ?? '') ? [margin.trimEnd()] : []
        if (above === undefined && number !== 1) written.push(...gap)
        else if (above?.delimiter === delimiter && above.next !== number)
          written.push(...gap, `${margin}<!-- -->`, margin.trimEnd())
      }
    }
    written.push(line)
  }
  return written.join('\n')
}
