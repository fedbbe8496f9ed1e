/** The keys with which an input method composes a word, such as the Enter that picks a character and the Escape that drops it. */

export const inputMethodKeyCode = 229
const endingKeys = /^(?:Enter|Escape|Tab|Backspace|Arrow\w+)$/

type Key = Pick<KeyboardEvent, 'isComposing' | 'key' | 'keyCode'>

/**
 * Safari ends a composition before it sends the key that has ended it, so only the code tells. The code alone is not enough:
 * Android's keyboards send it with most keys, as `Unidentified`.
 */
function hasEndedComposition({ isComposing, key, keyCode }: Key): boolean {
  return !isComposing && keyCode === inputMethodKeyCode && endingKeys.test(key)
}

export function isComposingKey(event: Key): boolean {
  return event.isComposing || hasEndedComposition(event)
}

/**
 * Keeps such keys from every handler on and around a field, so that none has to ask. The editor follows compositions by itself, and
 * is spared only Safari's late key. So a handler that hears the editor, or captures on the window, asks `isComposingKey`.
 */
export function hideComposingKeys(): void {
  const hide = (event: KeyboardEvent): void => {
    const isInField = event.target instanceof Element && event.target.matches('input, textarea')
    if (isInField ? isComposingKey(event) : hasEndedComposition(event)) event.stopPropagation()
  }
  addEventListener('keydown', hide, { capture: true })
}
