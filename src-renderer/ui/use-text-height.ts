import { type RefObject, useLayoutEffect } from 'react'

/** Makes a text area with `field-sizing: content` as tall as its text in Safari before 26.2, which lacks that property. */
export function useTextHeight(ref: RefObject<HTMLElement | null>, isWanted = true): void {
  // After every render, which may have replaced the field or its value.
  useLayoutEffect(() => {
    const field = ref.current
    if (!isWanted || !(field instanceof HTMLTextAreaElement)) return
    if (CSS.supports('field-sizing', 'content')) return
    const fit = (): void => {
      field.style.height = ''
      const hidden = field.scrollHeight - field.clientHeight
      if (hidden > 0) field.style.height = `${field.offsetHeight + hidden}px`
    }
    // An observer that resizes its own element at once is reported as a loop.
    const observer = new ResizeObserver(() => requestAnimationFrame(fit))
    observer.observe(field)
    field.addEventListener('input', fit)
    return () => {
      observer.disconnect()
      field.removeEventListener('input', fit)
    }
  })
}
