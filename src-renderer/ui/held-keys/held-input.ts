/** Key presses, texts and pastes as plain data, so that they can be queued. */
import { isApple, isTypedWithAltGr, matches } from '../keys.ts'

export type Press = Pick<
  KeyboardEvent,
  'key' | 'code' | 'keyCode' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey' | 'repeat'
>

export interface HeldInput {
  /** Null: it came from an input method or a menu. */
  readonly press: Press | null
  /** What it types; '' for a key that types nothing. */
  readonly text: string
  readonly pasted?: DataTransfer
}

export function fromKey(event: Press, apple = isApple()): HeldInput {
  const { key, code, keyCode, ctrlKey, metaKey, altKey, shiftKey, repeat } = event
  const press = { key, code, keyCode, ctrlKey, metaKey, altKey, shiftKey, repeat }
  const isPlain = !ctrlKey && (!altKey || apple)
  const isAltGr = !apple && ctrlKey && altKey && isTypedWithAltGr(press, apple)
  const isCharacter = [...key].length === 1 && !metaKey && (isPlain || isAltGr)
  return { press, text: isCharacter ? key : '' }
}

/** A single character stands for its key, which may be a command for Vim. */
export function fromText(text: string): HeldInput {
  const isKey = [...text].length === 1
  return isKey ? fromKey(new KeyboardEvent('keydown', { key: text })) : { press: null, text }
}

/** The clipboard can be read only during its event, so it is copied. */
export function fromPaste(clipboard: DataTransfer, press: Press | null): HeldInput {
  const pasted = new DataTransfer()
  for (const type of clipboard.types) {
    if (type !== 'Files') pasted.setData(type, clipboard.getData(type))
  }
  for (const file of clipboard.files) pasted.items.add(file)
  return { press, text: clipboard.getData('text/plain'), pasted }
}

export function isPasteKey(press: Press): boolean {
  return ['CmdOrCtrl+V', 'CmdOrCtrl+Shift+V', 'Shift+Insert'].some((keys) => matches(keys, press))
}

/** What the inputs would leave in a plain text field, if no key moved its cursor. */
export function textOf(inputs: readonly HeldInput[]): string {
  return inputs.reduce((typed, { press, text }) => {
    if (press?.key === 'Enter') return `${typed}\n`
    if (press?.key !== 'Backspace') return typed + text
    return typed.replace(press.ctrlKey || press.altKey ? /\S*\s*$/ : /.$/su, '')
  }, '')
}
