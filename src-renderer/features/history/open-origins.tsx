/** Opens "Where did this come from?", from its command or from the toolbar of a selection. The dialog is loaded separately. */

import type { Extension } from '@codemirror/state'
import { History } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { shortcutOf } from '../../../src-shared/ipc/commands.ts'
import { tracedLengthMax } from '../../../src-shared/ipc/history-limits.ts'
import { selectionActions } from '../../editor/formatting/selection-actions.ts'
import { defer } from '../../ui/deferred.tsx'
import type { Services } from '../../workspace/services.ts'
import { openHistory } from './open-history.tsx'

const Origins = defer(async () => (await import('./origins-dialog.tsx')).OriginsDialog)

/** How far outside the selection the other half of a pair of marks is looked for, in UTF-16 units. */
const markReach = 2_000

/** Shows where the selected text came from; without a selection, the line of the cursor. */
export function openOrigins(services: Services): void {
  const { workspace, notices, dialogs } = services
  const session = workspace.editors.session.get()
  const id = session?.id
  if (!session || !id) return
  const { doc, selection } = session.state
  const { from, to } = selection.main.empty ? doc.lineAt(selection.main.head) : selection.main
  const text = session.text.slice(from, to)
  if (text.trim() === '') {
    notices.notify(t('Select some text first.'))
  } else if (text.length > tracedLengthMax) {
    notices.notify(t('Select at most {count, number} characters.', { count: tracedLengthMax }))
  } else {
    const around = {
      before: doc.sliceString(Math.max(doc.lineAt(from).from, from - markReach), from),
      after: doc.sliceString(to, Math.min(doc.lineAt(to).to, to + markReach)),
    }
    const onShow = (rev: number) => openHistory(services, { id, rev })
    dialogs.open((props) => (
      <Origins
        {...props}
        id={id}
        session={session}
        from={from}
        text={text}
        around={around}
        onShow={onShow}
      />
    ))
  }
}

export function originsButton(services: Services): Extension {
  const run = (): boolean => {
    openOrigins(services)
    return true
  }
  const keys = shortcutOf('note.origin')
  return selectionActions.of({ label: t('Where did this come from?'), Icon: History, keys, run })
}
