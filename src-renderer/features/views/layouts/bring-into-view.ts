const settleMs = 1_500

let latest = new AbortController()

/**
 * Scrolls a cell or a card into view. After a long jump, the rows around it are loaded and measured only then, which pushes it
 * away; so it is followed for a moment, unless the user scrolls.
 */
export function bringIntoView(item: Element | null): void {
  latest.abort()
  const rows = item?.closest<HTMLElement>('.rows-window')
  if (!item || !rows) return
  const own = new AbortController()
  const { signal } = own
  latest = own
  const scroll = (): void => item.scrollIntoView({ block: 'nearest', inline: 'nearest' })
  scroll()
  let height = rows.offsetHeight
  const sizes = new ResizeObserver(() => {
    if (rows.offsetHeight !== height) scroll()
    height = rows.offsetHeight
  })
  sizes.observe(rows)
  signal.addEventListener('abort', () => sizes.disconnect())
  for (const type of ['wheel', 'pointerdown'])
    addEventListener(type, () => own.abort(), { capture: true, passive: true, signal })
  setTimeout(() => own.abort(), settleMs)
}
