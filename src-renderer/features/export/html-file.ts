import { element } from '../../editor/preview/widgets.ts'
import canvas from '../../markdown/canvas.css?inline'
import markdown from '../../markdown/markdown.css?inline'
import tokens from '../../styles/tokens.css?inline'
import page from './page.css?inline'
import views from './page-views.css?inline'

/** All that a page needs to look as it does in the window. */
export const pageStyles = tokens + markdown + page + views + canvas

const policy = "default-src 'none'; img-src data:; style-src 'unsafe-inline'"
const body =
  'body{max-width:70ch;margin:0 auto;padding:48px 24px;background:var(--paper);color:var(--ink);font:18px/1.6 var(--face-text)}'

/** The page as a file that needs nothing else, runs nothing and loads nothing. It takes the page apart. */
export function htmlFile(title: string, content: HTMLElement): string {
  // KaTeX draws with its own fonts, but writes MathML too, which browsers draw with theirs.
  for (const drawn of content.querySelectorAll('.katex-html')) drawn.remove()
  // A browser ends a paragraph at the first block in it.
  for (const paragraph of content.querySelectorAll(
    'p:has(.page-embed, .page-view, .canvas-sheet)',
  )) {
    paragraph.replaceWith(element('div', 'page-paragraph', [...paragraph.childNodes]))
  }
  return [
    '<!doctype html>',
    '<html>',
    '<head>',
    '<meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    element('title', '', title).outerHTML,
    `<style>${pageStyles}${body}</style>`,
    '</head>',
    `<body>${element('main', '', content).outerHTML}</body>`,
    '</html>',
    '',
  ].join('\n')
}
