import { t } from '../../../src-shared/i18n/translate.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { soughtIn } from '../../notes/search-state.ts'
import { defer } from '../../ui/deferred.tsx'
import type { Services } from '../../workspace/services.ts'

const ReplaceDialog = defer(async () => (await import('./replace-dialog.tsx')).ReplaceDialog, {
  isPreloaded: false,
})

export function commands({ dialogs, browse }: Services): CommandTable {
  return {
    'find.replace-all': {
      run: () => {
        const search = browse.get()
        const regex = search.isRegex === true
        const sought = soughtIn(search)
        // In a search, quotes ask for the exact words.
        const find = regex ? sought : sought.replace(/^"([^"]+)"$/, '$1')
        dialogs.open((props) => (
          <ReplaceDialog {...props} start={{ find, replace: '', regex }} scope={search.filter} />
        ))
      },
      disabledReason: () =>
        browse.get().filter.kind === 'trash' ? t('Nothing is replaced in Trash.') : null,
    },
  }
}
