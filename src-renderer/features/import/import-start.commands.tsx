import { t } from '../../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../../src-shared/ipc/commands.ts'
import { type CommandTable, useCommands } from '../../commands/commands.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogActions, type DialogProps, first } from '../../ui/dialog.tsx'
import type { Services } from '../../workspace/services.ts'

export function commands({ dialogs }: Services): CommandTable {
  return { 'files.import': () => dialogs.open(ImportStart) }
}

/** Says what can be imported. The system's picker takes either files or a folder, so the user chooses here. */
function ImportStart({ onClose }: DialogProps) {
  const { run } = useCommands()
  const choose = (command: CommandId) => (): void => {
    onClose()
    run(command)
  }
  return (
    <Dialog title={t('Import notes')} onClose={onClose}>
      <div className="dialog-body">
        <p>
          {t(
            'Choose an Obsidian vault or any folder of Markdown files, or a file exported from an app such as Evernote, Notion, Joplin or Bear.',
          )}
        </p>
        <p>
          {t(
            'Quire copies your notes and leaves the originals unchanged. You can also drop files or folders on this window.',
          )}
        </p>
      </div>
      <DialogActions>
        <Button onClick={choose('files.import-files')}>{t('Choose files…')}</Button>
        <Button variant="main" {...first} onClick={choose('files.import-folder')}>
          {t('Choose a folder…')}
        </Button>
      </DialogActions>
    </Dialog>
  )
}
