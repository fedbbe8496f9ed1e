/** Makes a page fit for screen readers and keyboards, however its notes are written. It looks the same afterwards. */
import { t } from '../../../src-shared/i18n/translate.ts'

export function makeAccessible(root: Element): void {
  const all = (selector: string) => root.querySelectorAll<HTMLElement>(selector)
  const isEmpty = (each: Element): boolean => (each.textContent ?? '').trim() === ''
  for (const image of all('a[href] img[alt=""], :is(h1, h2, h3, h4, h5, h6) img[alt=""]'))
    if (isEmpty(image.closest('a, h1, h2, h3, h4, h5, h6') ?? image))
      image.setAttribute('alt', t('Image'))
  for (const link of all('a[href]:not(:has(img))')) if (isEmpty(link)) link.remove()
  for (const cell of all('th')) if (isEmpty(cell)) cell.replaceWith(renamed(cell, 'td'))
  for (const item of all('li[role]')) item.removeAttribute('role')
  for (const box of all(
    '.rendered-table, .page-view-rows, .rendered-formula, .rendered-html:has(table)',
  ))
    box.tabIndex = 0
  let above = 0
  for (const heading of all('h1, h2, h3, h4, h5, h6')) {
    const level = Number(heading.tagName.slice(1))
    above = Math.min(level, above + 1)
    if (above < level) heading.ariaLevel = String(above)
  }
}

/** Another element with the same content. It is of the same document, so no picture starts to load. */
export function renamed(old: Element, tag: string, className = ''): HTMLElement {
  const made = old.ownerDocument.createElement(tag)
  if (className !== '') made.className = className
  made.append(...old.childNodes)
  return made
}
