/** A shared page as one Markdown file, which Pandoc reads in its own dialect and as CommonMark. Its pictures stand at its end. */
import { type HtmlElement, type HtmlNode, replaceByMarkdown } from '../../../src-shared/html/dom.ts'
import { linkLabel } from '../../../src-shared/html/escape.ts'
import { noteAttribute, referenceAttribute } from '../../../src-shared/html/footnotes.ts'
import { elementToMarkdown } from '../../../src-shared/html/to-markdown.ts'
import { element } from '../../markdown/element.ts'
import { flattenPage } from './flat-page.ts'
import { escapedWords, escapeSigns } from './markdown-signs.ts'
import { addressOf, inlinePictures, leaveOut } from './pictures.ts'
import type { Writing } from './shared-notes.ts'

export async function markdownFile(
  page: HTMLElement,
  { shared, remark, job }: Writing,
): Promise<Blob> {
  const all = (selector: string) => page.querySelectorAll<HTMLElement>(selector)
  await flattenPage(page, shared.pictures, remark, job.signal)
  for (const image of await inlinePictures(page, shared.pictures, job.signal))
    leaveOut(image, shared.pictures, remark)
  escapeSigns(page as unknown as HtmlElement)
  // The dialects disagree on how a bar is escaped in a cell's formula or code, and on highlights.
  for (const tex of all('table annotation'))
    tex.textContent = (tex.textContent ?? '')
      .replaceAll('\\|', '\\Vert ')
      .replaceAll('|', '\\vert ')
  for (const code of all('table code')) {
    const text = code.textContent ?? ''
    if (!text.includes('|')) continue
    const escaped = text.replace(/[!-/:-@[-`{-~]/g, (sign) => `&#${sign.charCodeAt(0)};`)
    write(code, `<code>${escaped}</code>`)
  }
  for (const mark of all('mark')) {
    write(mark.insertBefore(new Text(), mark.firstChild), '<mark>')
    write(mark.appendChild(new Text()), '</mark>')
    mark.replaceWith(...mark.childNodes)
  }

  const labels = new Map<string, string>()
  for (const image of all('img')) {
    const label = labels.get(addressOf(image)) ?? `image-${labels.size + 1}`
    labels.set(addressOf(image), label)
    write(image, `![${linkLabel(escapedWords(image.getAttribute('alt') ?? ''))}][${label}]`)
  }
  for (const reference of all('[role="doc-noteref"]')) {
    const mark = reference.closest('sup') ?? reference
    mark.replaceWith(marked('span', referenceAttribute, reference.getAttribute('href'), ['.']))
  }
  for (const text of all('[role="doc-footnote"]'))
    text.replaceWith(marked('aside', noteAttribute, text.id, [...text.childNodes]))
  for (const place of [page, ...all('[id]')]) {
    if (place.id === '') continue
    const heading = place.matches('div')
      ? place.querySelector('h1, h2, h3, h4, h5, h6, p, li')
      : place
    write((heading ?? place).appendChild(new Text()), `<span id="${place.id}"></span>`)
  }
  // Without two spaces, other programs join the lines of a paragraph. In a cell, Pandoc ignores the break.
  for (const lineBreak of all('br')) {
    const spaces = new Text()
    lineBreak.before(spaces)
    write(spaces, lineBreak.closest('table') ? '&#32;' : '  ')
  }
  // The converter takes a `div` for a line, which would run into the next.
  for (const line of all('div'))
    if (line.querySelector('div, p, pre, table, ul, ol') === null)
      line.replaceWith(element('p', '', [...line.childNodes]))

  const pictures = Array.from(labels, ([address, label]) => `\n[${label}]: ${address}\n`)
  return new Blob([elementToMarkdown(page as unknown as HtmlElement), '\n', ...pictures], {
    type: 'text/markdown',
  })
}

function write(node: Node, markdown: string): void {
  replaceByMarkdown(node as unknown as HtmlNode, markdown)
}

/** `id` ends with the footnote's number. */
function marked(
  tag: 'span' | 'aside',
  attribute: string,
  id: string | null,
  content: readonly (Node | string)[],
): HTMLElement {
  const made = element(tag, '', content)
  made.setAttribute(attribute, id?.replace(/\D+/, '') ?? '')
  return made
}
