/** Keeps what is typed while a note is on its way. Invariant: the note gets exactly that text, and loses only its selection. */
import type { EditorState, Transaction } from '@codemirror/state'
import { t } from '../../../src-shared/i18n/translate.ts'
import { lineEndOf } from '../../editor/changes.ts'
import { isCompleteLine } from '../../editor/fresh-line.ts'

export interface TypedAhead {
  focus(): void
  hasFocus(): boolean
  /** Stops taking keys and returns the text; '' from the second call on. */
  take(): string
}

/** A hidden field takes the focus, so that Backspace, pasting and input methods work too. */
export function keepTyping(): TypedAhead {
  const field = document.createElement('textarea')
  field.className = 'visually-hidden'
  field.style.cssText = 'position: fixed; top: 0'
  field.setAttribute('aria-label', t('Today'))
  document.body.append(field)
  field.focus()
  return {
    focus: () => field.focus(),
    hasFocus: () => document.activeElement === field,
    take: () => {
      const text = field.value
      field.value = ''
      field.remove()
      return text
    },
  }
}

/** Types the text at the cursor, or at the end, where a complete line is followed by a new one. */
export function typedInto(state: EditorState, text: string, isAtEnd: boolean): Transaction {
  const { doc, selection } = state
  const { from, to } = isAtEnd ? { from: doc.length, to: doc.length } : selection.main
  const startsLine = isAtEnd && /^\S/.test(text) && isCompleteLine(doc.line(doc.lines).text)
  const insert = (startsLine ? `\n${text}` : text).replaceAll('\n', lineEndOf(doc.line(1)))
  return state.update({
    changes: { from, to, insert },
    selection: { anchor: from + insert.length },
    scrollIntoView: true,
    userEvent: 'input.type',
  })
}
