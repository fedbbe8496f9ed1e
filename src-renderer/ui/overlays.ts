import { useEffect, useRef } from 'react'
import { createStore } from './store.ts'

/** How to close each open dialog, menu and panel. The topmost is last. */
export const overlays = createStore<readonly (() => void)[]>([])

/** Likewise for the panels of a note or a page, such as Find. They stay open while the list or another screen covers them. */
export const pagePanels = createStore<readonly (() => void)[]>([])

/** While the component is mounted and `isOpen`, the system's Back closes it. */
export function useClosedByBack(onClose: () => void, isOpen = true, stack = overlays): void {
  const latest = useRef(onClose)
  latest.current = onClose
  useEffect(() => {
    if (!isOpen) return
    const close = (): void => latest.current()
    stack.set([...stack.get(), close])
    return () => stack.set(stack.get().filter((each) => each !== close))
  }, [isOpen, stack])
}
