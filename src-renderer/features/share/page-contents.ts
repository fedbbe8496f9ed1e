/** A page's table of contents. */
import { t } from '../../../src-shared/i18n/translate.ts'
import { element } from '../../markdown/element.ts'

/** Lists the headings of three levels below the title and its properties. A page without such headings gets no list. */
export function addContents(page: HTMLElement): void {
  const [title, ...headings] = Array.from(page.querySelectorAll('h1, h2, h3')).filter(
    (each) => !each.closest('.canvas-sheet, .rendered-footnotes'),
  )
  if (title === undefined || headings.length === 0) return
  const top = element('ul')
  const open: { readonly level: string; readonly item: HTMLElement }[] = []
  for (const [index, heading] of headings.entries()) {
    heading.id ||= `heading-${index + 1}`
    const link = element('a', 'md-link', wordsOf(heading))
    link.setAttribute('href', `#${heading.id}`)
    const level = heading.tagName
    open.length = open.findLastIndex((each) => each.level < level) + 1
    const parent = open.at(-1)?.item
    const list = parent && (parent.querySelector('ul') ?? parent.appendChild(element('ul')))
    open.push({ level, item: (list ?? top).appendChild(element('li', '', link)) })
  }
  const name = element('p', '', element('strong', '', t('Contents')))
  const contents = element('nav', 'page-contents', name, top)
  contents.setAttribute('aria-label', t('Contents'))
  const next = title.nextElementSibling
  const above = next?.classList.contains('page-properties') ? next : title
  above.after(contents)
}

function wordsOf(heading: Element): string {
  const copy = heading.cloneNode(true) as Element
  for (const each of Array.from(copy.querySelectorAll('.rendered-footnote, .katex-mathml')))
    each.remove()
  return copy.textContent?.trim() || t('Untitled')
}
