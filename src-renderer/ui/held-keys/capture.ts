/** Intercepts the user's input while keys are being held back. */

import { inputMethodKeyCode } from '../composing-keys.ts'
import { matches } from '../keys.ts'
import { fromKey, fromPaste, fromText, isPasteKey, type Press } from './held-input.ts'
import { advance, canMoveOn, giveUp, hold, isHolding, isOverdue, keysWaitFor } from './held-keys.ts'
import { isHoldingField } from './holding-field.ts'
import { isReplaying } from './replay.ts'

/** The browser's and the system's own keys, which a script cannot press later. */
const systemKeys = [
  'F5',
  'F11',
  'F12',
  'Alt+F4',
  ...['R', 'Shift+R', 'Q', 'L', '0', '-', '='].map((key) => `CmdOrCtrl+${key}`),
]

const modifierKeys = /^(?:Shift|Control|Alt|AltGraph|Meta|CapsLock)$/

/** What such a key types comes as a composition, soon after it. */
const composingKeys = /^(?:Dead|Process|Unidentified)$/
const compositionStartMs = 50

let leadsElsewhere: (event: KeyboardEvent) => boolean = () => false

/**
 * Sets the test for shortcuts that may bypass the held keys because they do not need the awaited target, such as the one for a new
 * note.
 */
export function letOvertake(isSuch: typeof leadsElsewhere): void {
  leadsElsewhere = isSuch
}

/** Call before anything else listens for keys. */
export function captureWaitingKeys(): void {
  let pasteKey: Press | null = null
  /** On Linux the middle button pastes the last selection, also after it has opened a note in a tab. */
  let isMiddleClick = false
  const noteButton = ({ button }: MouseEvent): void => {
    isMiddleClick = button === 1
    setTimeout(() => {
      isMiddleClick = false
    })
  }
  addEventListener('mouseup', noteButton, { capture: true })

  whileHolding('keydown', (event) => {
    if (systemKeys.some((keys) => matches(keys, event))) return
    if (canMoveOn() && leadsElsewhere(event)) return
    event.stopImmediatePropagation()
    if (event.isComposing || modifierKeys.test(event.key)) return
    // While held keys are being delivered, this brings the field back for the composition.
    if (event.keyCode === inputMethodKeyCode || composingKeys.test(event.key))
      return keysWaitFor(new Promise((resolve) => setTimeout(resolve, compositionStartMs, true)))
    if (event.key === 'Escape' && isOverdue()) {
      event.preventDefault()
      return giveUp()
    }
    const input = fromKey(event)
    // Only the paste event that follows this key can read the clipboard.
    pasteKey = isPasteKey(event) ? input.press : null
    if (pasteKey !== null) return
    event.preventDefault()
    hold(input)
  })
  whileHolding('paste', (event) => {
    event.stopImmediatePropagation()
    event.preventDefault()
    if (isMiddleClick) return
    if (event.clipboardData !== null) hold(fromPaste(event.clipboardData, pasteKey))
    pasteKey = null
  })
  // Text without a key: from an emoji picker, a touch keyboard, or the window that opened this one.
  whileHolding('beforeinput', (event) => {
    if (event.inputType !== 'insertText' || !event.data) return
    event.stopImmediatePropagation()
    event.preventDefault()
    hold(fromText(event.data))
  })
  addEventListener(
    'compositionend',
    ({ target, data }) =>
      isHoldingField(target) && data !== '' && hold({ press: null, text: data }),
    { capture: true },
  )
  // After a click, keys belong to what was clicked.
  whileHolding('pointerdown', ({ target }) => {
    if (!(target instanceof Element && target.closest('.editor[aria-busy="true"]'))) giveUp()
  })
}

function whileHolding<Type extends keyof WindowEventMap>(
  type: Type,
  listener: (event: WindowEventMap[Type]) => void,
): void {
  const listen = (event: WindowEventMap[Type]): void => {
    if (!event.isTrusted || !isHolding() || isReplaying()) return
    // The target may have arrived since the last check.
    advance()
    // If the focus has just moved, this event is still on its way to the old place.
    if (!isHolding() && event.target === document.activeElement) return
    listener(event)
    advance()
  }
  addEventListener(type, listen, { capture: true })
}
