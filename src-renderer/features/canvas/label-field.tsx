import { type KeyboardEvent, useEffect, useRef } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { difference, textOf } from '../../session/difference.ts'
import { useTextHeight } from '../../ui/use-text-height.ts'
import type { Part } from './board.ts'
import { useOpenCanvas } from './board-context.ts'
import { focusPart } from './parts.ts'
import { useTypedText } from './use-typed-text.ts'

/** Edits the label of a group or a connection. */
export function LabelField({ of, id }: Part) {
  const { board } = useOpenCanvas()
  const { readStored, connect } = useTypedText({ of, id }, 'label', t('Label'))
  const field = useRef<HTMLTextAreaElement>(null)
  useEffect(() => {
    const area = field.current
    if (area === null) return
    let isComposing = false
    area.value = readStored()
    area.setSelectionRange(area.value.length, area.value.length)
    const typed = connect({
      read: () => area.value,
      show: (text) => showKeepingSelection(area, text),
      hasOpenComposition: () => isComposing,
    })
    const onComposition = ({ type }: CompositionEvent): void => {
      isComposing = type === 'compositionstart'
      typed.follow()
    }
    area.focus({ preventScroll: true })
    const listening = new AbortController()
    area.addEventListener('input', typed.write, listening)
    area.addEventListener('compositionstart', onComposition, listening)
    area.addEventListener('compositionend', onComposition, listening)
    return () => {
      listening.abort()
      typed.stop()
    }
  }, [readStored, connect])
  useTextHeight(field, true)
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    if (event.key !== 'Escape' && event.key !== 'Enter') return
    event.preventDefault()
    event.stopPropagation()
    focusPart(event.currentTarget, { of, id })
  }
  const onBlur = (): void => {
    // A switch to another program does not end the edit.
    if (document.activeElement === field.current) return
    if (board.state.get().edited?.id === id) board.state.merge({ edited: null })
  }
  return (
    <textarea
      ref={field}
      className="canvas-field nodrag nopan nowheel"
      aria-label={t('Label')}
      dir="auto"
      rows={1}
      onKeyDown={onKeyDown}
      onBlur={onBlur}
    />
  )
}

function showKeepingSelection(area: HTMLTextAreaElement, text: string): void {
  const { value, selectionStart, selectionEnd, selectionDirection } = area
  const changes = difference(textOf(value), textOf(text))
  const start = changes.mapPos(selectionStart, selectionStart < selectionEnd ? 1 : -1)
  area.value = text
  area.setSelectionRange(start, changes.mapPos(selectionEnd), selectionDirection)
}
