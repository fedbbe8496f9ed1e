/** Takes edits of notes back. Invariant: a value that has changed again since the edit stays as it is. */
import type { NoteId } from '../../src-shared/basics/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { NoteEdit, NoteSummary } from '../../src-shared/ipc/contract.ts'
import { type FieldName, fieldsIn } from '../../src-shared/notes/fields.ts'
import type { ErrorMessage } from '../bridge/bridge.ts'
import type { NotesStore } from './notes-store.ts'

export interface MadeEdit {
  readonly edit: NoteEdit
  readonly before: NoteSummary
}

/** What to say if `count` of `total` notes were left alone; null if none was. */
export function changedSince(count: number, total: number): string | null {
  if (count === 0) return null
  return count === total
    ? t('Not undone: {count, plural, =1 {the note has} other {the notes have}} changed since.', {
        count,
      })
    : t(
        'Undone, except for {count, plural, one {# note that has} other {# notes that have}} changed since.',
        { count },
      )
}

/** The inverse of an edit; null if the note is gone or no longer shows the edit. */
function inverseOf({ edit, before }: MadeEdit, now: NoteSummary | undefined): NoteEdit | null {
  if (now === undefined) return null
  const names = Object.keys(fieldsIn(edit)) as FieldName[]
  const { add = [], remove = [] } = edit.tags ?? {}
  if (names.some((name) => now[name] !== edit[name])) return null
  if (add.some((tag) => !now.tags.includes(tag))) return null
  const tags = {
    add: remove.filter((tag) => before.tags.includes(tag)),
    remove: add.filter((tag) => !before.tags.includes(tag)),
  }
  return {
    id: edit.id,
    ...(edit.tags === undefined ? {} : { tags }),
    ...Object.fromEntries(names.map((name) => [name, before[name]])),
  }
}

export async function undoEdits(
  store: NotesStore,
  made: readonly MadeEdit[],
): Promise<ErrorMessage> {
  if (made.length === 0) return null
  const now = await store.latest(made.map(({ edit }) => edit.id))
  const edits = made.flatMap((each) => inverseOf(each, now.get(each.edit.id)) ?? [])
  const error = edits.length === 0 ? null : await store.editAll(edits)
  return error ?? changedSince(made.length - edits.length, made.length)
}

/** Call it after restoring or creating notes. The result moves them to Trash, except those that were written in since. */
export async function undoOfAdding(
  store: NotesStore,
  ids: readonly NoteId[],
): Promise<() => Promise<ErrorMessage>> {
  if (ids.length === 0) return () => Promise.resolve(null)
  const restored = await store.latest(ids)
  const dates = ids.map((id) => restored.get(id)?.updatedAt)
  return async () => {
    const now = await store.latest(ids)
    const same = ids.filter((id, at) => now.has(id) && now.get(id)?.updatedAt === dates[at])
    const error = same.length === 0 ? null : await store.trash(same)
    return error ?? changedSince(ids.length - same.length, ids.length)
  }
}
