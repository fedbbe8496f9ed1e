import { keysWaitUntil } from './held-keys.ts'

/** How often an element is looked for. A count, because a busy machine may let any time pass before a render. */
export const focusTriesMax = 60

/** Focuses an element once it is rendered. For elements that need no data from the device. */
export function focusSoon(find: () => HTMLElement | null | undefined): void {
  let tries = 0
  keysWaitUntil(
    () => {
      const element = find()
      element?.focus()
      tries += 1
      return document.activeElement === element || tries >= focusTriesMax ? 'over' : 'waiting'
    },
    { yields: true },
  )
}
