/** Joins the footnotes of a page and of all that it embeds into one list, numbered in reading order. */

import { element } from '../../markdown/element.ts'

export interface PageFootnotes {
  /** Binds the references of one rendered text to its own definitions. Call it for embedded texts first. */
  add(rendered: HTMLElement): void
  /** Numbers and links them, and puts the list at the end of the page. */
  join(page: HTMLElement): void
}

const referenceSelector = '.rendered-footnote > a'

function referencesIn(root: Element): readonly Element[] {
  return Array.from(root.querySelectorAll(referenceSelector))
}

/** The items that references lead to, by address. A label that is defined twice gets one item, with both texts. */
function citedItems(list: Element): ReadonlyMap<string, Element> {
  const byAddress = new Map<string, Element>()
  let first: Element | undefined
  for (const item of Array.from(list.children)) {
    if (item.id !== '') {
      first = item
      byAddress.set(`#${item.id}`, item)
    } else if (item.classList.contains('is-repeated')) {
      first?.append(...Array.from(item.childNodes))
      item.remove()
    }
  }
  return byAddress
}

export function pageFootnotes(): PageFootnotes {
  const targets = new Map<Element, Element>()
  const lists = new Set<Element>()

  const add = (rendered: HTMLElement): void => {
    const list = rendered.lastElementChild
    if (!list?.classList.contains('rendered-footnotes')) return
    lists.add(list)
    const byAddress = citedItems(list)
    for (const reference of referencesIn(rendered)) {
      const item = byAddress.get(reference.getAttribute('href') ?? '')
      if (item !== undefined && !targets.has(reference)) targets.set(reference, item)
    }
  }

  const join = (page: HTMLElement): void => {
    const shown = Array.from(page.querySelectorAll('.rendered-footnotes')).filter((list) =>
      lists.has(list),
    )
    const items = shown.flatMap((list) => Array.from(list.children))
    for (const list of shown) list.remove()
    const numbers = new Map<Element, number>()
    // The loop also visits what it adds, so the footnotes of footnotes follow those of the text.
    const numberFrom = (root: Element): void => {
      const texts = [root]
      for (const text of texts) {
        for (const reference of referencesIn(text)) {
          const item = targets.get(reference)
          if (item === undefined) continue
          if (!numbers.has(item)) texts.push(item)
          const number = numbers.get(item) ?? numbers.size + 1
          numbers.set(item, number)
          link(reference, item, number)
        }
      }
    }
    for (const root of [page, ...items]) if (!numbers.has(root)) numberFrom(root)
    const uncited = items.filter((item) => !numbers.has(item))
    for (const item of uncited) {
      item.className = 'is-uncited'
      item.removeAttribute('data-label')
    }
    if (items.length > 0)
      page.append(element('ol', 'rendered-footnotes', [...numbers.keys(), ...uncited]))
  }

  return { add, join }
}

function link(reference: Element, item: Element, number: number): void {
  item.id = `footnote-${number}`
  item.setAttribute('role', 'doc-footnote')
  item.setAttribute('data-label', String(number))
  reference.setAttribute('role', 'doc-noteref')
  reference.setAttribute('href', `#${item.id}`)
  reference.textContent = String(number)
}
