import { type RefObject, useEffect, useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ContextItem } from '../../../../src-shared/ipc/desktop.ts'
import { Button } from '../../../ui/button.tsx'
import { selectedRange } from '../copying.ts'

interface SelectionBarProps {
  readonly scroller: RefObject<HTMLElement | null>
  readonly actions: readonly ContextItem[]
}

/** Below the end of the selected text, once the pointer has let go of it. A context menu hides it until the next click or key. */
export function SelectionBar({ scroller, actions }: SelectionBarProps) {
  const [place, setPlace] = useState<{ left: number; top: number } | null>(null)
  useEffect(() => {
    const pages = scroller.current
    if (pages === null) return
    const ending = new AbortController()
    const { signal } = ending
    let isSelecting = false
    let hasMenu = false
    const update = (): void => setPlace(isSelecting || hasMenu ? null : placeIn(pages))
    const onPointer = (event: Event): void => {
      const { type, pointerType } = event as PointerEvent
      isSelecting = type === 'pointerdown'
      // A long press also counts as a request for the menu, but it selects.
      if (type !== 'pointerup') hasMenu = type === 'contextmenu' && pointerType === 'mouse'
      update()
    }
    pages.addEventListener('pointerdown', onPointer, { signal })
    pages.addEventListener('scroll', update, { signal })
    for (const type of ['pointerup', 'pointercancel', 'contextmenu', 'keydown'])
      document.addEventListener(type, onPointer, { signal })
    document.addEventListener('selectionchange', update, { signal })
    return () => ending.abort()
  }, [scroller])
  if (place === null) return null
  return (
    <div className="pdf-selection-track" style={{ top: `clamp(4px, ${place.top}px, 100% - 60px)` }}>
      <span style={{ flexBasis: place.left }} />
      <div
        className="pdf-selection-bar"
        role="toolbar"
        aria-label={t('Selected text')}
        onMouseDown={(event) => event.preventDefault()}
      >
        {actions.map(({ id, label, run }) => (
          <Button key={id} variant="quiet" onClick={run}>
            {label}
          </Button>
        ))}
      </div>
    </div>
  )
}

/** From the selection's end to the bar's corner, in CSS pixels. */
const offset = { left: -100, top: 8 }

function placeIn(pages: HTMLElement): { left: number; top: number } | null {
  const range = selectedRange(pages)
  if (range === null || !pages.contains(range.commonAncestorContainer)) return null
  const frame = pages.getBoundingClientRect()
  // The larger boxes are those of whole pages and layers.
  const end = [...range.getClientRects()].findLast(
    ({ width, height }) => width > 0 && Math.min(width, height) < frame.height / 4,
  )
  if (end === undefined) return null
  const left = Math.max(0, end.right - frame.left + offset.left)
  return { left, top: end.bottom - frame.top + offset.top }
}
