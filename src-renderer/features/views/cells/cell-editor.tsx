/**
 * The field in which a cell is edited. It floats over the cell and belongs to a note and a property, not to a row on the screen,
 * so neither scrolling, a new order nor a change of the view spec can take it away or give its text to another note.
 */

import {
  type ClipboardEvent,
  type KeyboardEvent,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { createPortal } from 'react-dom'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { useBridge } from '../../../bridge/bridge.ts'
import { propertySuggester } from '../../../editor/properties/property-suggester.ts'
import { SuggestingBox } from '../../../editor/properties/suggestions.tsx'
import { useClosedByBack } from '../../../ui/overlays.ts'
import { useWorkspace } from '../../../workspace/workspace.ts'
import { type Block, blockIn, isSingle } from './cell-block.ts'
import { type CellDraft, itemsOf } from './cell-draft.ts'
import { CellField } from './cell-field.tsx'
import { floatOver } from './float-over.ts'
import './cell-editor.css'

/** How the editor was left: by Enter or Escape (0), by Tab (1 or -1), or by putting the focus elsewhere (null). */
export type Leaving = -1 | 0 | 1 | null

/** Why a draft was not saved. */
export interface Refusal {
  readonly reason: string
  /** Saves it all the same. Null: that is impossible. */
  readonly insist: (() => void) | null
  /** Null: the field does not tell what was typed. */
  readonly draft: CellDraft | null
}

export interface Editing {
  readonly id: NoteId
  readonly noteName: string
  readonly property: string
  readonly draft: CellDraft
  /** Why the last write of this draft has failed. */
  readonly error: string | null
  /** The part of the view that shows the cell. */
  readonly within: HTMLElement
  /** Null while the cell is not drawn. */
  anchor(): Element | null
  /** Keeps the view's rows in place, until the returned function is called. */
  hold(): () => void
  /** Keeps what is typed so far. `leave` ends the edit when the window or the note is left. */
  type(draft: CellDraft, shownIn: NoteId | null | undefined, leave: () => void): void
  save(draft: CellDraft): Refusal | null
  cancel(): void
  /** Fills this cell and its neighbors. Absent: it has none. */
  paste?(block: Block): void
  /** Leaves an invalid draft in the cell when the editor goes, and says so. */
  report(refusal: Refusal): void
  close(leaving: Leaving): void
}

export function CellEditor({ editing }: { readonly editing: Editing }) {
  const { id, property, noteName, within } = editing
  const bridge = useBridge()
  const suggestions = useMemo(() => propertySuggester(bridge), [bridge])
  const { session } = useWorkspace().editors
  const [pane] = useState(() => within.closest('[data-pane]') ?? document.body)
  const box = useRef<HTMLDivElement>(null)
  const [error, setError] = useState(editing.error)
  const [items, setItems] = useState(editing.draft.items)
  const field = useRef<HTMLInputElement & HTMLTextAreaElement>(null)
  const isOver = useRef(false)

  /** Of the text that is in the field now. */
  const refused = useRef<Refusal | null>(null)

  const timeField = () => box.current?.querySelector<HTMLInputElement>('[type="time"]')
  const draft = (): CellDraft => {
    const text = field.current?.value ?? ''
    const time = timeField()?.value
    return { type: editing.draft.type, text: text && time ? `${text}T${time}` : text, items }
  }
  /** A date or a time that is half typed has no value, and must not clear the old one. */
  const incomplete = (): Refusal | null => {
    const date = field.current
    const time = timeField()
    if (date?.validity.badInput || (time?.value && !date?.value))
      return { reason: t('The date is incomplete.'), insist: null, draft: null }
    if (!time?.validity.badInput) return null
    return { reason: t('The time is incomplete.'), insist: null, draft: null }
  }
  /** Returns whether the edit is over. */
  const save = (isForced: boolean): boolean => {
    if (isOver.current) return false
    const problem = incomplete() ?? editing.save(draft())
    refused.current = problem
    if (problem !== null && isForced) editing.report(problem)
    else if (problem?.insist)
      setError(t('{reason} Press Enter again to save it anyway.', { reason: problem.reason }))
    else if (problem !== null) setError(problem.reason)
    isOver.current = problem === null || isForced
    return isOver.current
  }
  const latest = useRef(save)
  latest.current = save
  useClosedByBack(() => save(true) && editing.close(0))

  useLayoutEffect(() => {
    if (box.current === null) return
    const note = session.get()
    const anchor = (): Element | null => {
      if (editing.within.isConnected) return editing.anchor()
      // Without its view, the editor stays for as long as the user stays in it.
      const isLeft = session.get() !== note || !box.current?.contains(document.activeElement)
      if (isLeft && latest.current(true)) editing.close(null)
      return null
    }
    const stop = floatOver(box.current, anchor, editing.within)
    const release = editing.hold()
    field.current?.focus({ preventScroll: true })
    if (field.current?.type.startsWith('text')) {
      const end = field.current.value.length
      field.current.setSelectionRange(end, end)
    }
    return () => {
      stop()
      latest.current(true)
      release()
    }
  }, [editing, session])
  const keep = (): void => {
    const leave = (): void => void (latest.current(true) && editing.close(null))
    if (!isOver.current && incomplete() === null) editing.type(draft(), session.get()?.id, leave)
  }
  const keepItems = useEffectEvent(keep)
  useEffect(() => {
    if (items !== editing.draft.items) keepItems()
  }, [items, editing])
  useEffect(
    () =>
      bridge.subscribe('notes', ({ gone }) => {
        if (!gone.includes(id)) return
        isOver.current = true
        editing.close(0)
      }),
    [bridge, id, editing],
  )

  const keys = (event: KeyboardEvent): void => {
    const { key, shiftKey } = event
    const { type, text } = draft()
    if (key === 'Escape') {
      isOver.current = true
      editing.cancel()
      editing.close(0)
    } else if (key === 'Enter' && type === 'list' && text.trim() !== '') {
      setItems(itemsOf(draft()))
      if (field.current !== null) field.current.value = ''
    } else if (key === 'Enter' && !(shiftKey && type === 'text')) {
      const insist = refused.current?.insist
      if (insist && !event.repeat) {
        isOver.current = true
        insist()
        editing.close(0)
      } else if (save(false)) editing.close(0)
    } else if (
      key === 'Tab' &&
      type === 'datetime' &&
      shiftKey !== (event.target === field.current)
    ) {
      const other = shiftKey ? field.current : timeField()
      other?.focus()
    } else if (key === 'Tab') {
      if (save(false)) editing.close(shiftKey ? -1 : 1)
    } else if (key !== 'F2') return
    event.preventDefault()
    event.stopPropagation()
  }
  /** A click opens the editor, so this is where a spreadsheet's cells are usually pasted. */
  const paste = (event: ClipboardEvent): void => {
    const { type, text } = draft()
    const block = blockIn(event.clipboardData, type === 'text' || type === 'list')
    if (block === null) return
    const isUntouched = text === editing.draft.text && items === editing.draft.items
    const pasted = block.map((row) => row.join('\t')).join('\n')
    if (!isSingle(block) && isUntouched && editing.paste !== undefined) {
      isOver.current = true
      editing.close(0)
      editing.paste(block)
    } else if (type === 'list' && text === '' && pasted.trim().includes('\n')) {
      const lines = pasted.split('\n').map((line) => line.trim())
      setItems([...new Set([...items, ...lines.filter(Boolean)])])
    } else if (field.current?.type === 'textarea') {
      // Unlike setting the value, this can be undone.
      document.execCommand('insertText', false, pasted.replace(/\n$/, ''))
    } else return
    event.preventDefault()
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
      onPaste={paste}
      onInput={() => {
        refused.current = null
        setError(null)
        keep()
      }}
      onMouseDown={(event) =>
        (event.target as Element).matches('input, textarea') || event.preventDefault()
      }
      onBlur={({ currentTarget, relatedTarget }) => {
        // Another program has the focus, perhaps to copy something from.
        if (currentTarget.contains(relatedTarget) || !document.hasFocus()) return
        if (save(true)) editing.close(null)
      }}
    >
      <p className="cell-editor-owner truncated" aria-hidden>
        {t('{property} of “{name}”', { property, name: noteName })}
      </p>
      <SuggestingBox suggestions={suggestions} note={id} property={property} taken={() => items}>
        <CellField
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
    pane,
  )
}
