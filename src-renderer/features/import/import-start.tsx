import { t } from '../../../src-shared/i18n/translate.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogActions, first } from '../../ui/dialog.tsx'

interface ImportStartProps {
  readonly onFiles: () => void
  readonly onFolder: () => void
  readonly onClose: () => void
}

/** Says what can be imported. The system's picker takes either files or a folder, so the user chooses here. */
export function ImportStart({ onFiles, onFolder, onClose }: ImportStartProps) {
  const choose = (pick: () => void) => (): void => {
    onClose()
    pick()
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
        <Button onClick={choose(onFiles)}>{t('Choose files…')}</Button>
        <Button variant="main" {...first} onClick={choose(onFolder)}>
          {t('Choose a folder…')}
        </Button>
      </DialogActions>
    </Dialog>
  )
}
