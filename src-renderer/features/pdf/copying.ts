/** Copies a selection of several pages. Only the pages near the view have their text in the window, so it is read from the PDF. */

import { normalizeUnicode, type PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs'
import { t } from '../../../src-shared/i18n/translate.ts'
import { copyText } from '../../bridge/clipboard.ts'
import type { PdfPorts } from './pdf-ports.ts'

/** The selected text of a page, or the number of a page that is selected whole. */
type Part = string | number

export function copyAcrossPages(
  scroller: HTMLElement,
  pdf: PDFDocumentProxy,
  notify: PdfPorts['notify'],
  signal: AbortSignal,
): void {
  /** A later copy wins over one that is still being read. */
  let copies = 0
  const copy = async (parts: readonly Part[]): Promise<void> => {
    const mine = copies
    const texts: string[] = []
    for (const part of parts) {
      texts.push(typeof part === 'string' ? part : await textOfPage(pdf, part))
      if (mine !== copies) return
    }
    const text: string = normalizeUnicode(texts.join('\n')).replaceAll('\0', '')
    if (text.trim() === '') return notify(t('These pages have no text to copy.'))
    await copyText(text)
    const count = parts.length
    notify(t('Copied the text of {count, plural, one {# page} other {# pages}}.', { count }))
  }
  const onCopy = (event: ClipboardEvent): void => {
    copies += 1
    // pdf.js copies the whole PDF whenever a selection has this element, even one of the note around an embed.
    scroller.querySelector('#hiddenCopyElement')?.remove()
    const parts = selectedParts(scroller)
    if (parts.length < 2 && typeof parts[0] !== 'number') return
    event.preventDefault()
    event.stopPropagation()
    scroller.classList.add('is-copying')
    copy(parts)
      .catch(() => notify(t('Couldn’t copy the text. Try again.')))
      .finally(() => scroller.classList.remove('is-copying'))
  }
  document.addEventListener('copy', onCopy, { capture: true, signal })
}

/** Null unless the user has selected something in these pages. */
export function selectedRange(scroller: HTMLElement): Range | null {
  const selection = getSelection()
  if (selection === null || selection.isCollapsed) return null
  const { anchorNode, focusNode } = selection
  if (![anchorNode, focusNode, document.activeElement].some((node) => scroller.contains(node)))
    return null
  // Firefox splits a selection around what cannot be selected.
  const range = selection.getRangeAt(0).cloneRange()
  const last = selection.getRangeAt(selection.rangeCount - 1)
  range.setEnd(last.endContainer, last.endOffset)
  return range
}

export function pagesIn(scroller: HTMLElement, range: Range): readonly HTMLElement[] {
  const pages = [...scroller.querySelectorAll<HTMLElement>('.page')]
  return pages.filter((page) => range.intersectsNode(page))
}

function selectedParts(scroller: HTMLElement): readonly Part[] {
  const range = selectedRange(scroller)
  return range === null ? [] : pagesIn(scroller, range).map((page) => partOf(page, range))
}

/** A page whose text has left the window since the selection began on it counts whole. */
function partOf(page: HTMLElement, range: Range): Part {
  const layer = page.querySelector('.textLayer')
  const [starts, ends] = [range.startContainer, range.endContainer].map((node) =>
    layer?.contains(node),
  )
  if (layer === null || !(starts || ends)) return Number(page.dataset.pageNumber)
  const part = new Range()
  part.selectNodeContents(layer)
  if (starts) part.setStart(range.startContainer, range.startOffset)
  if (ends) part.setEnd(range.endContainer, range.endOffset)
  const content = part.cloneContents()
  for (const lineEnd of content.querySelectorAll('br')) lineEnd.replaceWith('\n')
  return content.textContent ?? ''
}

async function textOfPage(pdf: PDFDocumentProxy, number: number): Promise<string> {
  const { items } = await (await pdf.getPage(number)).getTextContent()
  return items.map((item) => ('str' in item ? item.str + (item.hasEOL ? '\n' : '') : '')).join('')
}
