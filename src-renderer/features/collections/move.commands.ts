import { t } from '../../../src-shared/i18n/translate.ts'
import { errorMessage } from '../../bridge/bridge.ts'
import { collectionName, collectionsState } from '../../bridge/collections-state.ts'
import type { Command, CommandTable } from '../../commands/commands.ts'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import type { Services } from '../../workspace/services.ts'

export function commands(services: Services): CommandTable {
  const { router, selection, notices } = services
  const hasOthers = (): boolean => collectionName(collectionsState.get()) !== null
  const command = (isCopy: boolean): Command => ({
    run: () => {
      const request = { ids: selection.chosen(), isCopy }
      keysWaitFor(
        import('./moving.tsx')
          .then(({ askToMove }) => askToMove(services, request))
          .catch((error: unknown) => notices.report(errorMessage(error))),
      )
    },
    isOffered: hasOthers,
    disabledReason: () => {
      if (!hasOthers()) return t('There is no other collection.')
      return router.current()?.trashed ? t('Restore this note from Trash first.') : null
    },
  })
  return {
    'collections.move-notes': command(false),
    'collections.copy-notes': command(true),
  }
}
