import { GitMerge } from 'lucide-react'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { useNoteStore } from '../../../notes/notes-store.ts'
import { useSelected } from '../../../ui/store.ts'

/** As in the list of notes, whose summaries the window has anyway. */
export function ConflictMark({ id }: { readonly id: NoteId | null }) {
  const hasConflicts = useSelected(
    useNoteStore(),
    ({ byId }) => id !== null && (byId.get(id)?.reviews ?? 0) > 0,
  )
  if (!hasConflicts) return null
  const label = t('Has conflicts')
  return (
    <span className="rows-conflict" role="img" aria-label={label} title={label}>
      <GitMerge size={13} aria-hidden />
    </span>
  )
}
