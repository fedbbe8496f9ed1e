import { t } from '../../../src-shared/i18n/translate.ts'
import { attempt } from '../../bridge/bridge.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { nameDialog } from '../../notes/name-dialog.tsx'
import { titleProblem } from '../../notes/name-problems.ts'
import type { Services } from '../../workspace/services.ts'

export function commands({ bridge, dialogs, layout, notices, router }: Services): CommandTable {
  const create = async (name: string): Promise<void> => {
    const created = await attempt(bridge.call('files/new-canvas', { name }))
    if (!created.ok) return notices.notify(created.error)
    layout.showNotes('main')
    router.openFile(created.value, { focus: true })
  }
  return {
    // An attachment cannot be renamed, so the name comes first.
    'canvas.new': () =>
      dialogs.open(
        nameDialog({
          title: t('New canvas'),
          label: t('Name'),
          name: '',
          confirmLabel: 'create',
          clean: (typed) => typed.trim().replace(/\.canvas$/i, ''),
          validate: titleProblem,
          done: (name) => void create(name),
        }),
      ),
  }
}
