import { emptyCanvas, writeCanvas } from '../../../src-shared/canvas/canvas.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { attempt } from '../../bridge/bridge.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { nameDialog } from '../../notes/name-dialog.tsx'
import { titleProblem } from '../../notes/name-problems.ts'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import type { Services } from '../../workspace/services.ts'

export function commands({
  bridge,
  browse,
  dialogs,
  layout,
  notices,
  router,
}: Services): CommandTable {
  const create = async (name: string): Promise<boolean> => {
    const { filter } = browse.get()
    const created = await attempt(
      bridge.call('files/new-text', {
        kind: 'canvas',
        name,
        text: writeCanvas(emptyCanvas),
        notebook: filter.kind === 'notebook' ? filter.notebook : null,
      }),
    )
    if (!created.ok) return notices.report(created.error)
    if (filter.kind === 'trash' || filter.kind === 'archive') browse.show({ kind: 'all' })
    layout.showNotes('main')
    router.openFile(created.value.path, { note: created.value.note, focus: true })
    return true
  }
  return {
    'canvas.new': () =>
      dialogs.open(
        nameDialog({
          title: t('New canvas'),
          label: t('Name'),
          name: '',
          confirmLabel: 'create',
          clean: (typed) => typed.trim().replace(/\.canvas$/i, ''),
          validate: titleProblem,
          done: (name) => keysWaitFor(create(name)),
        }),
      ),
  }
}
