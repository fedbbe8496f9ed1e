import { t } from '../../../src-shared/i18n/translate.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { titleOf } from '../../notes/browse.ts'
import type { Services } from '../../workspace/services.ts'
import { exportNotes } from './export-notes.ts'

export function commands(services: Services): CommandTable {
  const { selection, router, browse } = services
  const exportList = async (): Promise<void> => {
    if (!(await selection.ensureListed())) return
    await exportNotes(services, selection.listed(), titleOf(browse.get().filter))
  }
  const exportChosen = (): Promise<void> => {
    const ids = selection.chosen()
    const count = ids.length
    const title =
      count === 1
        ? services.store.get().byId.get(ids[0] ?? '')?.title || t('Untitled')
        : t('{count, plural, one {# note} other {# notes}}', { count })
    return exportNotes(services, ids, title)
  }
  return {
    'files.export': () => void exportNotes(services, null),
    'note.export': {
      run: () => void exportChosen(),
      label: () => (router.current()?.dataKind ? t('Export as a file…') : t('Export as Markdown…')),
    },
    'list.export': {
      run: () => void exportList(),
      disabledReason: () => (selection.someListed(() => true) ? null : t('This list is empty.')),
    },
  }
}
