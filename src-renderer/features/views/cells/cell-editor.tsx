/**
 * The field in which a cell is edited. It floats over the cell and belongs to a note and a property, not to a row on the screen,
 * so neither scrolling nor a new order can take it away or give its text to another note.
 */

import { type KeyboardEvent, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { useBridge } from '../../../bridge/bridge.ts'
import { propertySuggester } from '../../../editor/properties/property-suggester.ts'
import { SuggestingBox } from '../../../editor/properties/suggestions.tsx'
import { type Draft, itemsOf } from './cell-draft.ts'
import { DraftField } from './draft-field.tsx'
import { floatOver } from './float-over.ts'
import './cell-editor.css'

/** How the editor was left: by Enter or Escape (0), by Tab (1 or -1), or by putting the focus elsewhere (null). */
export type Leaving = -1 | 0 | 1 | null

export interface Editing {
  readonly id: NoteId
  readonly noteName: string
  readonly property: string
  readonly draft: Draft
  /** Why the last write of this draft has failed. */
  readonly error: string | null
  /** The part of the view that shows the cell. */
  readonly within: HTMLElement
  /** Null while the cell is not drawn. */
  anchor(): Element | null
  /** Returns why the draft is no value, or null. */
  save(draft: Draft): string | null
  cancel(): void
  /** Says that an invalid draft was dropped with the editor. */
  report(error: string): void
  close(leaving: Leaving): void
}

export function CellEditor({ editing }: { readonly editing: Editing }) {
  const { id, property, noteName, within } = editing
  const bridge = useBridge()
  const source = useMemo(() => propertySuggester(bridge), [bridge])
  const box = useRef<HTMLDivElement>(null)
  const [error, setError] = useState(editing.error)
  const [items, setItems] = useState(editing.draft.items)
  const field = useRef<HTMLInputElement & HTMLTextAreaElement>(null)
  const isOver = useRef(false)

  const draft = (): Draft => ({ type: editing.draft.type, text: field.current?.value ?? '', items })
  /** Returns whether the edit is over. */
  const save = (isForced: boolean): boolean => {
    if (isOver.current) return false
    // A date that is half typed has no value, and must not clear the old one.
    const problem = field.current?.validity.badInput
      ? t('The date is incomplete.')
      : editing.save(draft())
    if (problem !== null && !isForced) setError(problem)
    else if (problem !== null) editing.report(problem)
    isOver.current = problem === null || isForced
    return isOver.current
  }
  const latest = useRef(save)
  latest.current = save

  useLayoutEffect(() => {
    if (box.current === null) return
    const stop = floatOver(box.current, editing.anchor, editing.within)
    field.current?.focus({ preventScroll: true })
    if (field.current?.type.startsWith('text')) {
      const end = field.current.value.length
      field.current.setSelectionRange(end, end)
    }
    // The view may go while the user types: its note scrolls on, or another one opens.
    return () => {
      stop()
      latest.current(true)
    }
  }, [editing])
  useEffect(() => {
    const leave = (): void => void (latest.current(true) && editing.close(null))
    addEventListener('beforeunload', leave)
    return () => removeEventListener('beforeunload', leave)
  }, [editing])

  const keys = (event: KeyboardEvent): void => {
    const { key, shiftKey, nativeEvent } = event
    // Safari ends a composition before the key that ends it, which then has this code.
    if (nativeEvent.isComposing || nativeEvent.keyCode === 229) return event.stopPropagation()
    const { type, text } = draft()
    if (key === 'Escape') {
      isOver.current = true
      editing.cancel()
      editing.close(0)
    } else if (key === 'Enter' && type === 'list' && text.trim() !== '') {
      setItems(itemsOf(draft()))
      if (field.current !== null) field.current.value = ''
    } else if (key === 'Enter' && !(shiftKey && type === 'text')) {
      if (save(false)) editing.close(0)
    } else if (key === 'Tab') {
      if (save(false)) editing.close(shiftKey ? -1 : 1)
    } else if (key !== 'F2') return
    event.preventDefault()
    event.stopPropagation()
  }
  return createPortal(
    // biome-ignore lint/a11y/useSemanticElements: it is no part of a form
    <div
      ref={box}
      popover="manual"
      className="cell-editor"
      role="group"
      aria-label={t('{property} of “{name}”', { property, name: noteName })}
      onKeyDown={keys}
      onMouseDown={(event) => event.target === field.current || event.preventDefault()}
      onBlur={({ currentTarget, relatedTarget }) => {
        // Another program has the focus, perhaps to copy something from.
        if (currentTarget.contains(relatedTarget) || !document.hasFocus()) return
        if (save(true)) editing.close(null)
      }}
    >
      <p className="cell-editor-owner" aria-hidden>
        {t('{property} of “{name}”', { property, name: noteName })}
      </p>
      <SuggestingBox source={source} note={id} property={property} taken={() => items}>
        <DraftField
          ref={field}
          label={property}
          draft={{ ...editing.draft, items }}
          onItems={setItems}
        />
      </SuggestingBox>
      {error === null ? null : (
        <p className="cell-editor-error" role="alert">
          {error}
        </p>
      )}
    </div>,
    within.closest('[data-pane]') ?? document.body,
  )
}
