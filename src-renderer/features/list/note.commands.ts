import { t, tIn } from '../../../src-shared/i18n/translate.ts'
import { errorMessage } from '../../bridge/bridge.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import type { Services } from '../../workspace/services.ts'

export function commands(services: Services): CommandTable {
  const { store, selection, organize, trash, router, notices } = services
  const areArchived = (): boolean => {
    const ids = selection.chosen()
    return ids.length > 0 && ids.every((id) => store.get().byId.get(id)?.archived)
  }
  const unlessInTrash = (): string | null =>
    router.current()?.trashed ? t('Restore this note from Trash first.') : null
  return {
    'note.archive': {
      run: () => void (areArchived() ? organize.unarchive : trash.archive)(selection.chosen()),
      label: () => (areArchived() ? t('Unarchive') : tIn('verb', 'Archive')),
      disabledReason: unlessInTrash,
    },
    'note.duplicate': {
      run: () => {
        const note = router.current()
        if (note === undefined) return
        keysWaitFor(
          import('./duplicate.ts')
            .then(({ duplicate }) => duplicate(services, note))
            .catch((error: unknown) => notices.report(errorMessage(error))),
        )
      },
      disabledReason: unlessInTrash,
    },
  }
}
