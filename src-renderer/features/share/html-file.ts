/** A shared page as HTML: one file that needs nothing else, and what a website's pages have in common with it. */
import canvas from '../../markdown/canvas.css?inline'
import { element } from '../../markdown/element.ts'
import markdown from '../../markdown/markdown.css?inline'
import tokens from '../../styles/tokens.css?inline'
import { makeAccessible, renamed } from './accessible-page.ts'
import file from './file.css?inline'
import page from './page.css?inline'
import views from './page-views.css?inline'
import { inlinePictures, leaveOut } from './pictures.ts'
import type { Writing } from './shared-notes.ts'

/** All that a page needs to look as it does in the window. */
export const pageStyles = tokens + markdown + page + views + canvas

export const fileStyles = pageStyles + file

/** It runs nothing and loads nothing. */
export async function htmlFile(page: HTMLElement, { shared, remark, job }: Writing): Promise<Blob> {
  for (const image of await inlinePictures(page, shared.pictures, job.signal))
    leaveOut(image, shared.pictures, remark)
  const head = `<style>${fileStyles}</style>`
  const html = htmlText(shared.title, { sources: 'data:', head }, [element('main', '', page)])
  return new Blob([html], { type: 'text/html' })
}

interface Head {
  /** Where pictures and style sheets may come from, as a content security policy says it. */
  readonly sources: string
  readonly head: string
}

/** It takes the body's elements apart. */
export function htmlText(title: string, { sources, head }: Head, body: readonly Element[]): string {
  const policy = `default-src 'none'; img-src ${sources}; style-src 'unsafe-inline' ${sources}`
  for (const part of body) adaptForBrowsers(part)
  return [
    '<!doctype html>',
    `<html lang="${document.documentElement.lang}">`,
    '<head>',
    '<meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    '<meta name="referrer" content="no-referrer">',
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    element('title', '', title).outerHTML,
    head,
    '</head>',
    `<body>${body.map((part) => part.outerHTML).join('')}</body>`,
    '</html>',
    '',
  ].join('\n')
}

function adaptForBrowsers(root: Element): void {
  const all = (selector: string) => root.querySelectorAll<HTMLElement>(selector)
  // KaTeX draws with its own fonts, but writes MathML too, which browsers draw with theirs.
  for (const drawn of all('.katex-html')) drawn.remove()
  // A canvas has a fixed size, so on a phone it scrolls as a table does.
  for (const sheet of all('.canvas-sheet')) {
    const box = root.ownerDocument.createElement('div')
    box.className = 'rendered-table'
    sheet.replaceWith(box)
    box.append(sheet)
  }
  // A browser ends a paragraph at the first block in it.
  for (const paragraph of all('p:has(div, pre, table, ul, ol)'))
    paragraph.replaceWith(renamed(paragraph, 'div', 'page-paragraph'))
  makeAccessible(root)
}
