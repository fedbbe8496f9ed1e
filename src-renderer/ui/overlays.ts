import { useEffect, useRef } from 'react'
import { createStore } from './store.ts'

/** How to close each open dialog, menu and panel. The topmost is last. */
export const overlays = createStore<readonly (() => void)[]>([])

/** While the component is mounted and `isOpen`, the system's Back closes it. */
export function useClosedByBack(onClose: () => void, isOpen = true): void {
  const latest = useRef(onClose)
  latest.current = onClose
  useEffect(() => {
    if (!isOpen) return
    const close = (): void => latest.current()
    overlays.set([...overlays.get(), close])
    return () => overlays.set(overlays.get().filter((each) => each !== close))
  }, [isOpen])
}
