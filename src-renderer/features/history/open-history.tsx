import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { defer } from '../../ui/deferred.tsx'
import type { Services } from '../../workspace/services.ts'

const HistoryOfOpenNote = defer(
  async () => (await import('./history-dialog.tsx')).HistoryOfOpenNote,
)

/** Opens the version history of the open note. With `at`, opens that note first and selects the revision. */
export function openHistory(
  { layout, dialogs, router }: Pick<Services, 'layout' | 'dialogs' | 'router'>,
  at?: { readonly id: NoteId; readonly rev: number },
): void {
  if (at !== undefined && router.current()?.id !== at.id) router.openAt(at.id)
  layout.showNotes('main')
  dialogs.open((props) => <HistoryOfOpenNote {...props} rev={at?.rev} />)
}
