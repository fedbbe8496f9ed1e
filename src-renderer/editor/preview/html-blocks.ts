import type { EditorView } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import type { Read } from '../../../src-shared/markdown/span.ts'
import { offerItems } from '../../bridge/context-items.ts'
import { picturesIn } from '../../markdown/file-links.ts'
import { renderHtmlBlock } from '../../markdown/html.ts'
import { sanitizeHtml } from '../../markdown/sanitize.ts'
import { fileWidget } from '../media/embedded-files.ts'
import type { Construct } from './construct.ts'
import { addressItems } from './link-items.ts'
import { linkPorts } from './link-ports.ts'
import { drawFile } from './media.ts'
import { RenderedWidget, type Renderer } from './rendered-widget.ts'
import { element } from './widgets.ts'

const html: Renderer = {
  className: 'md-html md-block rendered',
  usualHeight: 30,
  render: async (box, source, view) => {
    const content = await sanitizeHtml(source)
    for (const link of content.querySelectorAll<HTMLElement>('a[data-href]')) activate(link, view)
    await Promise.all([...content.querySelectorAll('img')].map((each) => showPicture(each, view)))
    // Markdown after an empty line is a block of its own, so there is nothing to fold.
    if (!/<\/details/i.test(source)) content.querySelector('details')?.setAttribute('open', '')
    const isEmpty = content.textContent?.trim() === '' && !content.querySelector('hr, br, img')
    box.replaceChildren(isEmpty ? element('code', 'md-html-source', source) : content)
    for (const each of box.querySelectorAll('details')) each.ontoggle = () => view.requestMeasure()
  },
}

function activate(link: HTMLElement, view: EditorView): void {
  const address = link.dataset.href ?? ''
  const open = () => view.state.facet(linkPorts).openAddress(address)
  Object.assign(link, { className: 'md-link', role: 'link', tabIndex: 0, title: address })
  link.addEventListener('click', open)
  link.addEventListener('contextmenu', (event) => offerItems(event, addressItems(address, open)))
  link.addEventListener('keydown', ({ key }) => key === 'Enter' && open())
}

/** A picture goes the way of all pictures: from this device, or from the web when the user asks. */
async function showPicture(picture: HTMLImageElement, view: EditorView): Promise<void> {
  const width = Number.parseInt(picture.getAttribute('width') ?? '', 10) || null
  const found = { link: picture.dataset.src ?? '', alt: picture.alt, width }
  picture.replaceWith((await fileWidget(view, found))?.toDOM(view) ?? picture.alt)
}

/** Without the marks of enclosing quotes. */
function htmlOf(node: SyntaxNode, read: Read): string {
  let source = ''
  let at = node.from
  for (const mark of node.getChildren('QuoteMark')) {
    source += read(at, mark.from)
    at = mark.to
  }
  return source + read(at, node.to)
}

/** Such a block is drawn like Markdown's pictures, which can be resized. */
function isOnlyPictures(source: string): boolean {
  return source.replace(/<img\b[^<>\n]*>/gi, '').trim() === ''
}

export const htmlBlocks: Construct = {
  nodes: ['HTMLBlock'],
  block: (node, draw) => {
    const source = htmlOf(node, draw.text)
    if (isOnlyPictures(source) || draw.isRevealed(node.from, node.to)) return
    draw.replace(node, new RenderedWidget({ renderer: html, source, cursorOffset: 0 }))
  },
  inline: (node, draw) => {
    const source = draw.text(node.from, node.to)
    if (draw.mode !== 'source' && isOnlyPictures(htmlOf(node, draw.text))) {
      for (const found of picturesIn(source, node.from)) drawFile(found, draw)
    } else if (draw.isRevealed(node.from, node.to)) draw.lines(node.from, node.to, 'md-source-line')
  },
  html: (rendering, node) => renderHtmlBlock(rendering, htmlOf(node, rendering.read)),
}
