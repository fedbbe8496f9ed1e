import TurndownService from 'turndown'
import {
  closest,
  type HtmlElement,
  markdownAttribute,
  parseHtml,
  remove,
  rowsOf,
  selectAll,
  styleOf,
} from './dom.ts'
import { emphasis } from './emphasis.ts'
import {
  type Alignment,
  escapeMarkdown,
  linkDestination,
  linkLabel,
  markdownTable,
} from './escape.ts'
import { noteAttribute, referenceAttribute } from './footnotes.ts'
import { asComment, commentElement, markHiddenText, writeCommentSigns } from './hidden-text.ts'
import { checkedAttribute, list, listItem, separateLists } from './lists.ts'
import { cellsAttribute, normalize, taskLineMark } from './normalize.ts'
import { takeNumbersFromText } from './writer-lists.ts'

/** The most columns or rows that one cell may span. */
export const spanMax = 100

// Turndown merges adjacent line feeds. This noncharacter keeps those of `<br>` apart until the end.
const lineBreak = '\ufdd0'
const withoutBreaks = (text: string): string => text.replaceAll(lineBreak, '')
const oneLine = (text: string): string => withoutBreaks(text).replace(/\s+/g, ' ').trim()
// Marks the start of a link until the end, because an exclamation mark before it would make it a picture.
const linkStart = '\ufdd2'
// Surrounds a footnote's reference until the end, because the signs beside it could make it a link.
const referenceEdge = '\ufdd3'

/** Without an empty line, Markdown would read the next line as a part of the task. */
const taskBeforeText = /^((?:> )*)- \[[ x]\] \ufdd7.*\n(?![> ]*(?:$|- \[[ x]\] ))/gm

type Replacement = (content: string, element: HtmlElement) => string

function footnote(content: string, note: HtmlElement): string {
  const text = withoutBreaks(content)
    .trim()
    .replace(/\n(?=.)/g, '\n    ')
  const gap = /^(?:```|\$\$|\| |- |\d+[.)] )/.test(text) ? '\n    ' : ' '
  return `\n\n[^${note.getAttribute(noteAttribute)}]:${gap}${text}\n\n`
}

function link(content: string, element: HtmlElement): string {
  const href = element.getAttribute('href')?.trim() ?? ''
  if (href === '' || /^(javascript|vbscript):/i.test(href)) return content
  const label = linkLabel(oneLine(content.replace(/^#{1,6} /gm, '')))
  if (label === '') return ''
  if (label === href && /^https?:\/\//.test(href)) return href
  return `${linkStart}[${label}](${linkDestination(href)})`
}

function image(_: string, element: HtmlElement): string {
  const src = element.getAttribute('src') || element.getAttribute('data-src') || ''
  const alt = linkLabel(escapeMarkdown(element.getAttribute('alt') ?? ''))
  return src.trim() === '' ? alt : `![${alt}](${linkDestination(src)})`
}

function convertMedia(content: string, element: HtmlElement): string {
  const src =
    element.getAttribute('src') ?? element.querySelector('source')?.getAttribute('src') ?? ''
  if (src === '') return content
  const label = element.getAttribute('title') || (src.startsWith('data:') ? 'Media' : src)
  return `${linkStart}[${linkLabel(escapeMarkdown(label))}](${linkDestination(src)})`
}

const cellTexts = new WeakMap<HtmlElement, string>()

function cell(content: string, element: HtmlElement): string {
  const text = withoutBreaks(content)
    .replace(/^#{1,6} (.*)/gm, '**$1**')
    .replace(/^ *- \[([ x])\] /gm, (_, mark) => (mark === 'x' ? '☑ ' : '☐ '))
    .replace(/^ *- /gm, '• ')
    .replace(/^\\(?=[-+=>])/, '')
  cellTexts.set(element, text)
  return content
}

function table(_: string, element: HtmlElement): string {
  const rows = rowsOf(element)
  const grid: string[][] = rows.map(() => [])
  const alignments: Alignment[] = []
  const span = (cell: HtmlElement, name: string): number =>
    Math.min(spanMax, Math.max(1, Number.parseInt(cell.getAttribute(name) ?? '', 10) || 1))
  rows.forEach((row, top) => {
    let left = 0
    for (const cell of Array.from(row.children)) {
      while (grid[top]?.[left] !== undefined) left++
      const width = span(cell, 'colspan')
      for (const covered of grid.slice(top, top + span(cell, 'rowspan')))
        for (let column = left; column < left + width; column++) covered[column] = ''
      ;(grid[top] as string[])[left] = cellTexts.get(cell) ?? ''
      const align = styleOf(cell, 'text-align') || cell.getAttribute('align')?.toLowerCase()
      if (top <= 1) alignments[left] = align === 'right' || align === 'center' ? align : ''
      left += width
    }
  })
  const caption = oneLine(cellTexts.get(element.querySelector('caption') ?? element) ?? '')
  const filled = grid.filter((row) => row.length > 0)
  return `\n\n${caption}${caption && '\n\n'}${filled.length > 0 ? markdownTable(filled, alignments) : ''}\n\n`
}

const rules: Readonly<Record<string, Replacement>> = {
  br: () => `${lineBreak}\n`,
  // Editors write each line as a `div`, and an empty line as a `div` with a `br`.
  div: (content) => `\n${content}\n`,
  'h1 h2 h3 h4 h5 h6': (content, { nodeName }) =>
    oneLine(content) && `\n\n${'#'.repeat(Number(nodeName[1]))} ${oneLine(content)}\n\n`,
  'b strong': emphasis('b', '**'),
  'i em': emphasis('i', '*'),
  's del strike': emphasis('del', '~~'),
  mark: emphasis('mark', '=='),
  'u ins': emphasis('u'),
  sub: emphasis('sub'),
  sup: emphasis('sup'),
  'summary dt': (content) => `\n\n${content}\n\n`,
  'ul ol': list,
  li: (content, item) => listItem(withoutBreaks(content), item),
  blockquote: (content) => `\n\n${withoutBreaks(content).trim().replace(/^/gm, '> ')}\n\n`,
  a: link,
  img: image,
  'iframe video audio embed': convertMedia,
  'td th caption': cell,
  table,
  [commentElement]: (content) => asComment(oneLine(content)),
}

let service: TurndownService | undefined

function createService(): TurndownService {
  const created = new TurndownService({
    hr: '---',
    blankReplacement: (_, node) => {
      const element = node as unknown as HtmlElement & { isBlock: boolean }
      if (element.nodeName === 'LI')
        return element.hasAttribute(checkedAttribute) ? listItem('', element) : ''
      return element.isBlock ? '\n\n' : ''
    },
  })
  created.escape = escapeMarkdown
  const add = (name: string, filter: (element: HtmlElement) => boolean, write: Replacement) =>
    created.addRule(name, {
      filter: (node) => filter(node as unknown as HtmlElement),
      replacement: (content, node) => write(content, node as unknown as HtmlElement),
    })
  // Code with any text has become Markdown by now. Turndown's own rules would drop a picture in the rest.
  add(
    'listing',
    ({ nodeName }) => nodeName === 'PRE',
    (content) => `\n\n${content}\n\n`,
  )
  add(
    'listed code',
    ({ nodeName, parentNode }) => nodeName === 'CODE' && parentNode?.nodeName === 'PRE',
    (content) => content,
  )
  const byName = new Map<string, Replacement>()
  for (const [names, write] of Object.entries(rules))
    for (const name of names.split(' ')) byName.set(name.toUpperCase(), write)
  add(
    'elements',
    (element) => byName.has(element.nodeName),
    (content, element) => byName.get(element.nodeName)?.(content, element) ?? content,
  )
  add('footnote', (element) => element.hasAttribute(noteAttribute), footnote)
  add(
    'reference',
    (element) => element.hasAttribute(referenceAttribute),
    (_, element) =>
      `${referenceEdge}[^${element.getAttribute(referenceAttribute)}]${referenceEdge}`,
  )
  add(
    'markdown',
    (element) => element.hasAttribute(markdownAttribute),
    (_, element) => {
      const markdown = element.getAttribute(markdownAttribute) ?? ''
      if (element.nodeName === 'DIV') return `\n${markdown}\n`
      // The empty lines of code must outlast the merging of empty lines.
      return element.nodeName === 'P'
        ? `\n\n${markdown.replace(/\n(?=\n)/g, '\n\ufdd1')}\n\n`
        : markdown
    },
  )
  return created
}

/** Most of a note from an editor is lines without markup. Converting each run of them at once halves the time. */
function joinPlainLines(root: HtmlElement): void {
  const runs = new Map<HtmlElement, string[]>()
  for (const div of selectAll(root, 'div')) {
    const child = div.firstChild
    if (child === null || child.nextSibling !== null || closest(div, /^CODE$/)) continue
    const text = child.nodeType === 3 ? (child.textContent ?? '') : ''
    if (child.nodeName !== 'BR' && text.trim() === '') continue
    const line =
      escapeMarkdown(text.replace(/[ \r\n\t]{2,}|[\r\n\t]/g, ' ').replace(/^ | $/g, '')) ||
      lineBreak
    const run = runs.get(div.previousSibling as HtmlElement)
    if (run === undefined) runs.set(div, [line])
    else {
      run.push(line)
      remove(div)
    }
  }
  for (const [div, lines] of runs) {
    div.setAttribute(markdownAttribute, lines.join('\n'))
    div.textContent = '.'
  }
}

/** Converts an element of `parseHtml`, and changes it on the way. Its footnotes get labels that the text of `note` does not use. */
export function elementToMarkdown(root: HtmlElement, note = ''): string {
  normalize(root, note.toLowerCase().match(/(?<=\[\^)[\w-]+(?=\])/g) ?? [])
  joinPlainLines(root)
  service ??= createService()
  return separateLists(writeCommentSigns(withoutBreaks(service.turndown(root as never))))
    .replace(/^\u00a0+$/gm, '')
    .replace(/\n{3,}/g, '\n\n')
    .replace(taskBeforeText, (task, quotes: string) => `${task}${quotes.trimEnd()}\n`)
    .replaceAll(taskLineMark, '')
    .replace(/(- \[[ x]\] ) +/g, '$1')
    .replaceAll('\ufdd1', '')
    .replaceAll(`!${linkStart}`, '\\!')
    .replaceAll(linkStart, '')
    .replace(/(?<!\\)[[^]\ufdd3|\ufdd3\(/g, '\\$&')
    .replaceAll(referenceEdge, '')
    .trim()
}

/** The words alone, for HTML that is nested too deeply to convert. */
export function htmlToText(html: string): string {
  const flat = html
    .replace(/<(script|style)\b[\s\S]*?(<\/\1>|$)/gi, '')
    .replace(/<\/?(p|div|br|li|t[rdh]|d[dt]|h[1-6])\b[^<>]*>/gi, '\n')
    .replace(/<[^<>]*>/g, '')
  return (parseHtml(flat).textContent ?? '').replace(/\n\s+/g, '\n').trim()
}

/** The cells as Markdown, if the HTML is one table of several cells and nothing else, as a spreadsheet's is. */
export function htmlToCells(html: string): readonly (readonly string[])[] | null {
  try {
    const root = parseHtml(html)
    const [only, ...others] = selectAll(root, 'table')
    if (only === undefined || others.length > 0 || selectAll(only, 'td,th').length < 2) return null
    only.setAttribute(cellsAttribute, '')
    markHiddenText(root, 'any')
    const lines = elementToMarkdown(root).split('\n')
    if (!lines.every((line) => line.startsWith('| '))) return null
    return lines.filter((_, at) => at !== 1).map((line) => line.slice(2, -2).split(' | '))
  } catch (error) {
    if (error instanceof RangeError) return null
    throw error
  }
}

/** `plainText` is what the clipboard has beside the HTML. */
export function htmlToMarkdown(html: string, note = '', plainText = ''): string {
  try {
    const root = parseHtml(html)
    takeNumbersFromText(root, plainText)
    markHiddenText(root, 'any')
    return elementToMarkdown(root, note)
  } catch (error) {
    if (error instanceof RangeError) return escapeMarkdown(htmlToText(html))
    throw error
  }
}
