import { t } from '../../../src-shared/i18n/translate.ts'
import { errorMessage } from '../../bridge/bridge.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import type { Services } from '../../workspace/services.ts'

export function commands(services: Services): CommandTable {
  const { router, notices } = services
  const opening = (dialog: 'askToExtract' | 'askToMerge') => (): void =>
    keysWaitFor(
      import('./compose-dialogs.tsx')
        .then((dialogs) => dialogs[dialog](services))
        .catch((error: unknown) => notices.report(errorMessage(error))),
    )
  return {
    'note.extract': opening('askToExtract'),
    'note.merge': {
      run: opening('askToMerge'),
      disabledReason: () => {
        const note = router.current()
        if (note?.dataKind) return t('This isn’t available in a canvas or a base.')
        return note?.trashed ? t('Restore this note from Trash first.') : null
      },
    },
  }
}
