/** A position in a note. `block` is given without its `^`; offsets count UTF-16 units. `startsLine`: see editor/fresh-line.ts. */
export type Target =
  | { readonly heading: string }
  | { readonly block: string }
  | { readonly offset: number; readonly length?: number; readonly startsLine?: boolean }

/** `beside`: in the other pane, which is created if needed. */
export type Where = 'here' | 'tab' | 'beside'

export interface OpenOptions {
  readonly at?: Target | undefined
  readonly where?: Where | undefined
  /** Default true: the cursor goes into the text. */
  readonly focus?: boolean | undefined
}

interface Modifiers extends Pick<MouseEvent, 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey'> {
  readonly button?: number
}

export const middleButton = 1

/** Where a click or Enter opens a note. `usual` is the place without a modifier. */
export function whereFor(modifiers: Modifiers, usual: Where = 'here'): Where {
  const { ctrlKey, metaKey, altKey, shiftKey, button } = modifiers
  const isMain = ctrlKey || metaKey
  if (shiftKey || (isMain && altKey)) return 'beside'
  return isMain || button === middleButton ? 'tab' : usual
}

/** Where a link in a note's text opens. */
export function whereForLink(event: MouseEvent | KeyboardEvent | undefined): Where {
  if (event?.ctrlKey || event?.metaKey) return 'beside'
  return event instanceof MouseEvent && event.button === middleButton ? 'tab' : 'here'
}
