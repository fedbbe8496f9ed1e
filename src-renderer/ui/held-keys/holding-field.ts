/** The field that has the focus while keys wait. Dead keys and input methods need one, and it shows what has been typed. */

import { t } from '../../../src-shared/i18n/translate.ts'
import { returnFocus } from '../return-focus.ts'
import { isTouch } from '../touch.ts'
import './holding-field.css'

let field: HTMLTextAreaElement | null = null
/** What had the focus before the field. */
let lender: Element | null = null
let hasComposition = false

export function isHoldingField(target: EventTarget | null): boolean {
  return field !== null && target === field
}

/** The focused element, or the one from which the field has borrowed the focus. */
export function focusedElement(): Element | null {
  return isHoldingField(document.activeElement) ? lender : document.activeElement
}

/** Moving the focus now would cut a dead key or an input method's word in two. */
export function isComposing(): boolean {
  return hasComposition && isHoldingField(document.activeElement)
}

/** Whether something has taken the focus from the field. */
export function hasLostFocus(): boolean {
  const { activeElement, body } = document
  return field?.isConnected === true && activeElement !== field && activeElement !== body
}

export function showField(text: string): void {
  field ??= createField()
  if (!isComposing() && field.value !== text) {
    field.value = text
    field.scrollTop = field.scrollHeight
  }
  if (document.activeElement === field) return
  hasComposition = false
  lender = document.activeElement
  // A touch screen must not raise its keyboard for a page that takes no text.
  const isQuiet = isTouch() && !lender?.matches(':read-write')
  field.inputMode = isQuiet ? 'none' : 'text'
  // Outside an open dialog nothing can have the focus.
  const parent = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body
  // First, so that Tab starts at the top if the field goes without a successor.
  parent.prepend(field)
  field.focus({ preventScroll: true })
}

/** Gives the focus back, unless something else has taken it. */
export function removeField(): void {
  if (isHoldingField(document.activeElement)) returnFocus(lender)
  field?.remove()
  field = null
  lender = null
}

function createField(): HTMLTextAreaElement {
  const created = document.createElement('textarea')
  created.className = 'held-keys'
  created.ariaLabel = t('Typed text')
  // The style sheet tells an empty field by its placeholder.
  created.placeholder = ' '
  created.spellcheck = false
  created.addEventListener('compositionstart', () => {
    hasComposition = true
  })
  created.addEventListener('compositionend', () => {
    hasComposition = false
  })
  return created
}
