/** The labels and sentences of the dialog that reviews and undoes an assistant's changes. */

import { t } from '../../../../src-shared/i18n/translate.ts'
import {
  type AssistantConnection,
  type ChangedNote,
  isReplacement,
  type NoteDifference,
  type NoteSide,
  type UndoResult,
} from '../../../../src-shared/ipc/assistants.ts'
import { type FieldName, fieldsWithDefaults } from '../../../../src-shared/notes/fields.ts'
import { escapeBidi } from '../../../ui/bidi.ts'
import { formatList } from '../../../ui/number-format.ts'

export function stateLabel({ undo, isCreated }: ChangedNote, isTrashed: boolean): string {
  switch (undo) {
    case null:
      // Somebody else may have put it there, before or after the change.
      if (isTrashed) return t('In Trash')
      return isCreated ? t('Newly created') : t('Changed')
    case 'undone':
      return t('Undone')
    case 'trashed':
      return t('Undone, now in Trash')
    case 'kept':
      return t('Kept, edited since')
    case 'conflict':
      return t('Conflict, please check')
  }
}

export function undoExplanation(connection: string, undo: UndoResult): string {
  switch (undo) {
    case 'undone':
      return isReplacement({ id: connection })
        ? t('The replacement is undone. Other edits were kept.')
        : t('The assistant’s changes are undone. Other edits were kept.')
    case 'trashed':
      return t('The assistant created this note, so it was moved to Trash.')
    case 'kept':
      return t('The assistant created this note. It was kept because it has been edited since.')
    case 'conflict':
      return t(
        'Later edits changed the same text, or gave its name to another note. They are kept, so part of the change may remain, or the older text may appear beside them. Check the result.',
      )
  }
}

/** What an undo would do, or what has come of it. */
export function undoSummary(by: AssistantConnection, notes: readonly ChangedNote[]): string {
  const count = (...results: readonly (UndoResult | null)[]): number =>
    notes.filter(({ undo }) => results.includes(undo)).length
  if (count(null) === notes.length) {
    if (isReplacement(by)) return t('Undo keeps what people have changed since.')
    return t(
      'Undo keeps what people have changed since. Notes that the assistant created go to Trash, unless someone has edited them.',
    )
  }
  return t(
    '{undone, number} of {total, plural, one {# note} other {# notes}} undone.{kept, plural, =0 {} one { # new note was kept.} other { # new notes were kept.}}{conflicts, plural, =0 {} one { # note has a conflict.} other { # notes have conflicts.}}',
    {
      undone: count('undone', 'trashed'),
      total: notes.length,
      kept: count('kept'),
      conflicts: count('conflict'),
    },
  )
}

/** A line for each change besides the text. */
export function fieldChanges({ before, after }: NoteDifference): readonly string[] {
  const old: NoteSide = before ?? { ...after, ...fieldsWithDefaults({}), tags: [], trashed: false }
  const added = after.tags.filter((tag) => !old.tags.includes(tag))
  const removed = old.tags.filter((tag) => !after.tags.includes(tag))
  const fields: Record<FieldName, string | false | null> = {
    notebook: notebookChange(old.notebook, after.notebook),
    icon: old.icon !== after.icon && t('Icon changed'),
    pinned: old.pinned !== after.pinned && (after.pinned ? t('Pinned') : t('Unpinned')),
    archived: old.archived !== after.archived && (after.archived ? t('Archived') : t('Unarchived')),
  }
  const { notebook, ...others } = fields
  const lines = [
    old.title !== after.title &&
      t('Renamed from “{from}” to “{to}”', { from: old.title, to: after.title }),
    notebook,
    added.length > 0 && t('Tags added: {tags}', { tags: formatList(added) }),
    removed.length > 0 && t('Tags removed: {tags}', { tags: formatList(removed) }),
    ...Object.values(others),
    old.trashed !== after.trashed &&
      (after.trashed ? t('Moved to Trash') : t('Restored from Trash')),
  ]
  return lines.flatMap((line) => (line ? [escapeBidi(line)] : []))
}

function notebookChange(from: string | null, to: string | null): string | null {
  if (from === to) return null
  if (from !== null && to !== null) return t('Moved from “{from}” to “{to}”', { from, to })
  return from === null
    ? t('Put into the notebook “{name}”', { name: to ?? '' })
    : t('Taken out of the notebook “{name}”', { name: from })
}
