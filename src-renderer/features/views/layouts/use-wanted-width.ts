import { type RefObject, useLayoutEffect, useRef } from 'react'

/**
 * Tells the view's element in a note how wide the layout would like to be, in CSS pixels. That never shrinks, so that the toolbar
 * stays in place while a search or a filter is typed.
 */
export function useWantedWidth(layout: RefObject<HTMLElement | null>, px: number): void {
  const widest = useRef(0)
  useLayoutEffect(() => {
    widest.current = Math.max(widest.current, px)
    const host = layout.current?.closest<HTMLElement>('quire-view')
    host?.style.setProperty('--wanted-width', `${widest.current}px`)
    return () => void host?.style.removeProperty('--wanted-width')
  }, [layout, px])
}
