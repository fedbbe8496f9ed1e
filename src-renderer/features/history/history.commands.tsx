import { t } from '../../../src-shared/i18n/translate.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { requestInPane } from '../../workspace/command-needs.ts'
import type { Services } from '../../workspace/services.ts'
import { openHistory } from './open-history.tsx'

export function commands(services: Services): CommandTable {
  const { router } = services
  return {
    'note.history': () => openHistory(services),
    'note.review': {
      run: () => requestInPane('note.review', services),
      disabledReason: () =>
        router.current()?.reviews === 0 ? t('This note has no conflicts.') : null,
    },
  }
}
