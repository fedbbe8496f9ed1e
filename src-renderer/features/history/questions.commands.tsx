/** The commands that search the history: "Where did this come from?" and "Find deleted text". */

import { t } from '../../../src-shared/i18n/translate.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { defer } from '../../ui/deferred.tsx'
import type { Services } from '../../workspace/services.ts'
import { openHistory } from './open-history.tsx'
import { openOrigins } from './open-origins.tsx'

const DeletedText = defer(async () => (await import('./deleted-text-dialog.tsx')).DeletedTextDialog)

export function commands(services: Services): CommandTable {
  const { dialogs, browse, workspace } = services
  /** The dialog opens with the last search, unless the list has a newer one. */
  const last = { query: '', inList: '' }
  return {
    'note.origin': {
      run: () => openOrigins(services),
      disabledReason: () =>
        workspace.editors.editor.get() === null ? t('Open a note first.') : null,
    },
    'find.deleted': () => {
      const inList = browse.get().query.trim()
      if (inList !== '' && inList !== last.inList) last.query = inList
      last.inList = inList
      dialogs.open((props) => (
        <DeletedText
          {...props}
          query={last.query}
          onSearch={(query) => Object.assign(last, { query })}
          onShow={(at) => openHistory(services, at)}
        />
      ))
    },
  }
}
