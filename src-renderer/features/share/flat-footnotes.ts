/** The footnotes of Word and of Pandoc cannot have footnotes, and exist only where the text refers to them. */
import { element } from '../../markdown/element.ts'

const referenceSelector = '[role="doc-noteref"]'

/** A footnote's own footnotes become lettered paragraphs of it. Those that nothing refers to stay at the end, behind a bullet as on paper. */
export function flattenFootnotes(page: HTMLElement): void {
  const list = page.querySelector(':scope > .rendered-footnotes')
  if (list === null) return
  list.remove()
  const items = [...list.children]
  const byAddress = new Map(items.map((item) => [`#${item.id}`, item]))
  const targetOf = (reference: Element): Element | undefined =>
    byAddress.get(reference.getAttribute('href') ?? '')
  const cited = new Set([...page.querySelectorAll(referenceSelector)].map(targetOf))
  const included = new Set<Element>()

  const withOwnFootnotes = (item: Element): HTMLElement => {
    const marks = new Map([[item, '↑']])
    const parts = [copyOf(item)]
    // The loop also visits what it adds.
    for (const part of parts) {
      for (const reference of part.querySelectorAll(referenceSelector)) {
        const target = targetOf(reference)
        if (target === undefined) continue
        if (!marks.has(target)) {
          const mark = letterOf(marks.size - 1)
          marks.set(target, mark)
          included.add(target)
          parts.push(labeled(copyOf(target), mark))
        }
        reference.replaceWith(marks.get(target) ?? '')
      }
    }
    return element('div', '', parts)
  }

  for (const item of items.filter((each) => cited.has(each)))
    page.append(Object.assign(withOwnFootnotes(item), { id: item.id, role: 'doc-footnote' }))
  for (const item of items) {
    if (cited.has(item) || included.has(item)) continue
    const mark = item.classList.contains('is-uncited') ? '•' : item.getAttribute('data-label')
    page.append(labeled(withOwnFootnotes(item), mark ?? ''))
  }
}

function copyOf(item: Element): HTMLElement {
  return element(
    'div',
    '',
    [...item.childNodes].map((node) => node.cloneNode(true)),
  )
}

function labeled(text: HTMLElement, label: string): HTMLElement {
  const start = text.querySelector('p:first-child') ?? text
  start.prepend(element('sup', '', label), ' ')
  return text
}

/** a to z, then aa, bb and so on. */
function letterOf(index: number): string {
  const letters = 'abcdefghijklmnopqrstuvwxyz'
  return letters.charAt(index % letters.length).repeat(Math.floor(index / letters.length) + 1)
}
