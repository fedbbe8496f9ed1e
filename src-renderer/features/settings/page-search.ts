/** Searches the pages of Settings as they are drawn, so a new row or page is found without being listed anywhere. */
import { searchForm } from '../../../src-shared/links/name-ranking.ts'

/** What is marked as a whole. Any other text is a row by itself. */
const groups = '.setting, fieldset, li'
const blocks = 'label, p, button, summary'
/** What names a setting, as opposed to explaining it. */
const names = 'label, legend, h3, button, summary'

export function wordsOf(query: string): readonly string[] {
  return searchForm(query).split(/\s+/).filter(Boolean)
}

/**
 * Marks the rows that have the words with `data-found`. A word may also stand in the page's title. Returns the ids of the pages
 * that match, the best first: by their title, by a setting's name, then by any text.
 */
export function searchPages(root: HTMLElement, words: readonly string[]): readonly string[] {
  for (const row of root.querySelectorAll('[data-found]')) row.removeAttribute('data-found')
  if (words.length === 0) return []
  const hasAll = (text: string): boolean => words.every((word) => searchForm(text).includes(word))
  const hasAny = (text: string): boolean => words.some((word) => searchForm(text).includes(word))
  const found = [...root.querySelectorAll<HTMLElement>('[data-page]')].flatMap((page) => {
    const { page: id = '', title = '' } = page.dataset
    const rows = [...rowsOf(page)].filter(([, text]) => hasAny(text) && hasAll(`${title} ${text}`))
    for (const [row] of rows) row.setAttribute('data-found', '')
    const isNamed = [...page.querySelectorAll(names)].some((name) => hasAll(name.textContent))
    const rank = [hasAll(title), isNamed, rows.length > 0].indexOf(true)
    return rank < 0 ? [] : [{ id, rank }]
  })
  return found.sort((a, b) => a.rank - b.rank).map(({ id }) => id)
}

function rowsOf(page: HTMLElement): ReadonlyMap<Element, string> {
  const rows = new Map<Element, string>()
  const texts = document.createTreeWalker(page, NodeFilter.SHOW_TEXT)
  while (texts.nextNode()) {
    const { parentElement: parent, textContent } = texts.currentNode
    const row = parent?.closest(groups) ?? parent?.closest(blocks) ?? parent
    if (row) rows.set(row, `${rows.get(row) ?? ''} ${textContent}`)
  }
  return rows
}

/** Scrolls to the first marked row of the page that is shown, and returns it. */
export function revealFound(root: HTMLElement): HTMLElement | null {
  const row = root.querySelector<HTMLElement>('[data-page]:not([inert]) [data-found]')
  row?.closest('details')?.setAttribute('open', '')
  row?.scrollIntoView({ block: 'center' })
  return row
}
