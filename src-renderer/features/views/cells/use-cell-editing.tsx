import { flushSync } from 'react-dom'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Cell, ViewColumn, ViewRow } from '../../../../src-shared/ipc/views.ts'
import { useFieldDrafts } from '../../../session/drafts/field-draft.ts'
import { useNotices } from '../../../ui/announce.ts'
import { useStore } from '../../../ui/store.ts'
import { openEditor } from '../overlays.tsx'
import type { View } from '../use-view.ts'
import { type CellDraft, changeOf, draftOf, pastedDraft, storedForm } from './cell-draft.ts'
import { CellEditor, type Editing, type Leaving, type Refusal } from './cell-editor.tsx'
import { rowKey } from './cell-text.ts'
import {
  type CellWrites,
  cellKey,
  shortenQuote,
  type Unsaved,
  type UnsavedCells,
  type Write,
} from './cell-writes.ts'

interface EditorHost extends Pick<Editing, 'within' | 'anchor' | 'paste'> {
  /** Called when the editor has gone. */
  onLeave(leaving: Leaving): void
}

/** What can be done to one property of one note. */
export interface EditableCell {
  readonly isCheckbox: boolean
  /** Whether its value can have several lines or items. */
  readonly takesLines: boolean
  /** `isReplacing`: the key that is being pressed begins a new text. */
  edit(place: EditorHost, isReplacing?: boolean): void
  toggle(): void
  /** An empty text clears the cell. `to` gets the write instead of the device. False: the text was refused. */
  replace(text: string, to?: (write: Write) => void): boolean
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
  const drafts = useFieldDrafts()
  const unsaved = useStore(writes)

  const editable: CellEditing['editable'] = (row, column, stored) => {
    const { property } = column
    if (property === null || row.target?.kind !== 'note') return null
    const { id } = row.target
    const key = cellKey(id, property)
    const waiting = writes.get().get(key)
    const cell = waiting?.error === null ? waiting.shown : stored
    const before = draftOf(cell, column)
    if (before === null) return null
    const send = (edit: Write): void => void writes.write(edit)
    const save = (draft: CellDraft, to = send, isInsisted = false): Refusal | null => {
      const made = changeOf(cell, column, draft, isInsisted)
      if (!made.ok) {
        const mayInsist = changeOf(cell, column, draft, true).ok
        const insist = mayInsist ? () => void save(draft, send, true) : null
        return { reason: made.error, insist, draft }
      }
      if (made.value === null || draft.type === 'checkbox') writes.discard(key)
      const done = t('Changed “{property}” in “{name}”.', { property, name: row.name })
      const seen = [...before.items, typeof cell === 'number' ? String(cell) : before.text]
      const typed = draft.type === 'checkbox' ? { draft: null } : { draft, seen }
      if (made.value !== null) to({ ...made.value, ...typed, id, property, done })
      return null
    }
    const report = ({ reason, insist, draft }: Refusal): void => {
      if (draft === null) {
        void drafts.commit(key, () => reason)
        return notices.notify(t('Couldn’t change “{property}”. {reason}', { property, reason }))
      }
      const text = draft.text.trim()
      // A field for dates would not show the text.
      const kept = draft.type === 'number' ? draft : { ...draft, type: 'text' as const }
      writes.keep({ id, property, draft }, { shown: text, draft: kept, error: reason })
      // The user may have corrected or dropped it since.
      const run = () => writes.get().get(key)?.draft === kept && insist?.()
      notices.notify(
        t('Couldn’t save “{text}” in “{name}”. {reason}', {
          text: shortenQuote(text),
          name: row.name,
          reason,
        }),
        insist && { label: t('Save anyway'), run },
      )
    }
    return {
      isCheckbox: before.type === 'checkbox',
      takesLines: before.type === 'text' || before.type === 'list',
      toggle: () => save({ ...before, text: String(cell !== true) }),
      replace: (text, to) => {
        const refusal = save(pastedDraft(before, text), to)
        if (refusal !== null) report(refusal)
        return refusal === null
      },
      edit: ({ onLeave, ...place }, isReplacing = false) => {
        const kept = (waiting?.error && waiting.draft) || before
        const isText = kept.type === 'text' || kept.type === 'number'
        const editing: Editing = {
          id,
          property,
          ...place,
          save,
          report,
          hold,
          noteName: row.name,
          draft: isReplacing && isText ? { ...kept, text: '' } : kept,
          error: waiting?.error ?? null,
          type: (draft, shownIn, leave) => {
            const { field, text } = storedForm(property, draft, before.items)
            drafts.type(key, { note: id, shownIn, field }, text, leave)
          },
          cancel: () => writes.discard(key),
          close: (leaving) => {
            if (openEditor.get() === editor) openEditor.set(null)
            onLeave(leaving)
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
