import { type RefObject, useLayoutEffect } from 'react'

/** A task with a new date is drawn anew in its group. The focus goes with it, or to the page if it has left the list. */
export function useRowFocus(page: RefObject<HTMLElement | null>): void {
  const focused = document.activeElement
  const row = page.current?.contains(focused) ? focused?.closest<HTMLElement>('.task') : null
  useLayoutEffect(() => {
    if (!row || document.activeElement !== document.body) return
    const find = (selector: string) =>
      page.current?.parentElement?.querySelector<HTMLElement>(selector)
    const next = find(`[data-entry="${row.dataset.entry}"] input`) ?? find('[data-page-focus]')
    next?.focus({ preventScroll: true })
  })
}
