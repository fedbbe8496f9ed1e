import { type ReactNode, useEffect, useState } from 'react'
import { flushSync } from 'react-dom'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Cell, ViewColumn, ViewRow } from '../../../../src-shared/ipc/views.ts'
import { useNotices } from '../../../ui/announce.ts'
import { useStore } from '../../../ui/store.ts'
import type { View } from '../use-view.ts'
import { changeOf, type Draft, draftOf, pastedDraft } from './cell-draft.ts'
import { CellEditor, type Editing, type Leaving } from './cell-editor.tsx'
import { rowKey } from './cell-text.ts'
import { type CellWrites, cellKey, type Unsaved, type UnsavedCells } from './cell-writes.ts'

export interface EditorPlace extends Pick<Editing, 'within' | 'anchor'> {
  /** Called when the editor has gone. */
  left(leaving: Leaving): void
}

/** What can be done to one property of one note. */
export interface EditableCell {
  readonly isCheckbox: boolean
  /** `isReplacing`: the key that is being pressed begins a new text. */
  edit(place: EditorPlace, isReplacing?: boolean): void
  toggle(): void
  /** An empty text clears the cell. */
  replace(text: string): void
}

export interface CellEditing {
  readonly unsaved: UnsavedCells
  /** To be rendered outside the element that handles the layout's keys. */
  readonly editor: ReactNode
  /** Null if the cell is derived, belongs to an attachment, or has a nested value. */
  editable(row: ViewRow, column: ViewColumn, cell: Cell): EditableCell | null
}

export function unsavedIn(
  unsaved: UnsavedCells,
  row: ViewRow,
  { property }: ViewColumn,
): Unsaved | undefined {
  return property === null ? undefined : unsaved.get(cellKey(rowKey(row), property))
}

export function useCellEditing({ hold }: View, writes: CellWrites): CellEditing {
  const notices = useNotices()
  const unsaved = useStore(writes)
  const [open, setOpen] = useState<{ readonly key: string; readonly editing: Editing } | null>(null)
  // The rows do not move under the user's hands.
  useEffect(() => (open === null ? undefined : hold()), [open, hold])

  const editable: CellEditing['editable'] = (row, column, stored) => {
    const { property } = column
    if (property === null || row.target.kind !== 'note') return null
    const { id } = row.target
    const key = cellKey(id, property)
    const waiting = writes.get().get(key)
    const cell = waiting?.error === null ? waiting.shown : stored
    const before = draftOf(cell, column)
    if (before === null) return null
    const save = (draft: Draft): string | null => {
      const made = changeOf(cell, column, draft)
      if (!made.ok) return made.error
      writes.discard(key)
      const done = t('Changed “{property}” in “{name}”.', { property, name: row.name })
      const typed = draft.type === 'checkbox' ? null : draft
      if (made.value !== null)
        void writes.write({ ...made.value, id, property, done, draft: typed })
      return null
    }
    const report = (reason: string): void =>
      notices.notify(t('Couldn’t change “{property}”. {reason}', { property, reason }))
    return {
      isCheckbox: before.type === 'checkbox',
      toggle: () => save({ ...before, text: String(cell !== true) }),
      replace: (text) => {
        const error = save(pastedDraft(before, text))
        if (error !== null) report(error)
      },
      edit: ({ within, anchor, left }, isReplacing = false) => {
        const kept = (waiting?.error && waiting.draft) || before
        const isText = kept.type === 'text' || kept.type === 'number'
        const editing: Editing = {
          id,
          property,
          within,
          anchor,
          save,
          report,
          noteName: row.name,
          draft: isReplacing && isText ? { ...kept, text: '' } : kept,
          error: waiting?.error ?? null,
          cancel: () => writes.discard(key),
          close: (leaving) => {
            setOpen((now) => (now?.editing === editing ? null : now))
            left(leaving)
          },
        }
        // At once, so that the key that is being pressed goes into the field.
        flushSync(() => setOpen({ key, editing }))
      },
    }
  }
  const editor = open && <CellEditor key={open.key} editing={open.editing} />
  return { unsaved, editor, editable }
}
