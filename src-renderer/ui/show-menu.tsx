import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { Menu } from './menu.tsx'
import type { MenuItem } from './menu-items.ts'

/** Opens a menu from code outside React, in the pane of the element `near`. */
export function showMenu(
  near: Element,
  at: { readonly x: number; readonly y: number },
  items: readonly MenuItem[],
): void {
  const host = document.createElement('div')
  ;(near.closest('[data-pane]') ?? document.body).append(host)
  const root = createRoot(host)
  const close = (): void => {
    root.unmount()
    host.remove()
  }
  // Rendered at once, so that the next key goes to the menu.
  flushSync(() => root.render(<Menu label={null} at={at} items={items} onClose={close} />))
}
