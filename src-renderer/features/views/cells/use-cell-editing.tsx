import { flushSync } from 'react-dom'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Cell, ViewColumn, ViewRow } from '../../../../src-shared/ipc/views.ts'
import { useNotices } from '../../../ui/announce.ts'
import { useStore } from '../../../ui/store.ts'
import { openEditor } from '../overlays.tsx'
import type { View } from '../use-view.ts'
import { changeOf, type Draft, draftOf, pastedDraft } from './cell-draft.ts'
import { CellEditor, type Editing, type Leaving, type Refusal } from './cell-editor.tsx'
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

let editors = 0

export function useCellEditing({ hold }: View, writes: CellWrites): CellEditing {
  const notices = useNotices()
  const unsaved = useStore(writes)

  const editable: CellEditing['editable'] = (row, column, stored) => {
    const { property } = column
    if (property === null || row.target.kind !== 'note') return null
    const { id } = row.target
    const key = cellKey(id, property)
    const waiting = writes.get().get(key)
    const cell = waiting?.error === null ? waiting.shown : stored
    const before = draftOf(cell, column)
    if (before === null) return null
    const save = (draft: Draft, isInsisted = false): Refusal | null => {
      const made = changeOf(cell, column, draft, isInsisted)
      if (!made.ok) {
        const mayInsist = changeOf(cell, column, draft, true).ok
        return { reason: made.error, insist: mayInsist ? () => void save(draft, true) : null }
      }
      writes.discard(key)
      const done = t('Changed “{property}” in “{name}”.', { property, name: row.name })
      const typed =
        draft.type === 'checkbox'
          ? { draft: null }
          : { draft, seen: [...before.items, before.text] }
      if (made.value !== null) void writes.write({ ...made.value, ...typed, id, property, done })
      return null
    }
    const report = ({ reason, insist }: Refusal): void =>
      notices.notify(
        t('Couldn’t change “{property}”. {reason}', { property, reason }),
        insist && { label: t('Save anyway'), run: insist },
      )
    return {
      isCheckbox: before.type === 'checkbox',
      toggle: () => save({ ...before, text: String(cell !== true) }),
      replace: (text) => {
        const refusal = save(pastedDraft(before, text))
        if (refusal !== null) report(refusal)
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
          hold,
          noteName: row.name,
          draft: isReplacing && isText ? { ...kept, text: '' } : kept,
          error: waiting?.error ?? null,
          cancel: () => writes.discard(key),
          close: (leaving) => {
            if (openEditor.get() === editor) openEditor.set(null)
            left(leaving)
          },
        }
        const editor = <CellEditor key={++editors} editing={editing} />
        // At once, so that the key that is being pressed goes into the field.
        flushSync(() => openEditor.set(editor))
      },
    }
  }
  return { unsaved, editable }
}
