/** A page of the manual as DOM. */
import { pictures } from 'virtual:manual'
import { t } from '../../../src-shared/i18n/translate.ts'
import { matchesOf } from '../../../src-shared/notes/search-matches.ts'
import { renderMarkdown } from '../../editor/preview/render-markdown.ts'
import { element } from '../../markdown/element.ts'
import { safeLink } from '../../markdown/safe-link.ts'
import { type ManualPage, type Place, placeOf } from './pages.ts'

export interface PagePorts {
  readonly pages: readonly ManualPage[]
  go(place: Place): void
  openLink(url: URL): void
}

export function renderPage(page: ManualPage, { pages, go, openLink }: PagePorts): HTMLElement {
  const outside = new Map<HTMLElement, string>()
  const { element: rendered } = renderMarkdown(page.text, {
    isWrapped: true,
    link: (anchor, { path, heading }) => {
      const file = path || page.file
      const place = placeOf(pages, heading === null ? file : `${file}#${heading}`)
      if (place === null) outside.set(anchor, `docs/${path}`.replace('docs/../', ''))
      else makeLink(anchor, () => go(place))
    },
    address: (anchor, address) => {
      const url = safeLink(address)
      anchor.title = address
      if (url !== null) makeLink(anchor, () => openLink(url))
    },
    embed: ({ destination, alt }) => {
      const picture = pictures.get(destination)
      return picture === undefined ? null : Object.assign(element('img'), picture, { alt })
    },
  })
  // The app does not have the pages for developers.
  for (const [anchor, path] of outside)
    anchor.replaceWith(...anchor.childNodes, ' ', t('({path} in the source code)', { path }))
  // It may scroll sideways, which needs the keyboard too.
  for (const table of rendered.querySelectorAll<HTMLElement>('.rendered-table')) table.tabIndex = 0
  return rendered
}

/** With an `href`, a browser would offer to open the window itself in a new tab. */
function makeLink(anchor: HTMLElement, follow: () => void): void {
  anchor.role = 'link'
  anchor.tabIndex = 0
  anchor.classList.add('md-clickable')
  anchor.addEventListener('click', follow)
  anchor.addEventListener('keydown', ({ key }) => key === 'Enter' && follow())
}

const headings = 'h1, h2, h3, h4, h5, h6'

export function headingAt(rendered: HTMLElement, index: number): HTMLElement | undefined {
  return rendered.querySelectorAll<HTMLElement>(headings)[index]
}

/** Marks the words of a search in a heading's section. Returns the first paragraph, item or row that has the most of them. */
export function markSection(heading: Element, patterns: readonly RegExp[]): Element {
  const countIn = ({ textContent }: Element): number =>
    patterns.filter((pattern) => pattern.test(textContent ?? '')).length
  let best = heading
  let block = heading.nextElementSibling
  for (; block !== null && !block.matches(headings); block = block.nextElementSibling) {
    markWords(block, patterns)
    const parts = [...block.querySelectorAll('li, tr')]
    for (const part of parts.length > 0 ? parts : [block])
      if (countIn(part) > countIn(best)) best = part
  }
  return best
}

function markWords(parent: Node, patterns: readonly RegExp[]): void {
  for (const node of [...parent.childNodes]) {
    if (!(node instanceof Text)) {
      markWords(node, patterns)
      continue
    }
    for (const { from, to } of matchesOf(patterns, node.data).toReversed()) {
      const range = new Range()
      range.setStart(node, from)
      range.setEnd(node, to)
      range.surroundContents(element('mark'))
    }
  }
}
