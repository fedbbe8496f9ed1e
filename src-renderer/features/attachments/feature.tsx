import { createRef, lazy } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { FileInput } from '../../ui/file-input.tsx'
import type { Feature } from '../../workspace/feature.tsx'
import type { Services } from '../../workspace/services.ts'
import { createNoteFiles, type NoteFiles, provideFiles } from './note-files.ts'
import { PictureDialog } from './picture-dialog.tsx'

const FilesPage = lazy(async () => ({ default: (await import('./files-page.tsx')).FilesPage }))

export function attachmentsFeature(services: Services): Feature & Pick<NoteFiles, 'attach'> {
  const files = createNoteFiles(services)
  const { router } = services
  const picker = createRef<HTMLInputElement>()
  return {
    attach: files.attach,
    providers: [provideFiles(files)],
    pages: { files: FilesPage },
    editor: files.inText,
    commands: {
      'note.attach': {
        run: () => picker.current?.click(),
        disabledReason: () => (router.current()?.trashed ? t('This note is in Trash.') : null),
      },
    },
    slots: {
      window: () => (
        <>
          <FileInput
            ref={picker}
            aria-label={t('Files to attach')}
            onPick={(list) => {
              router.focusText()
              void files.attach([...list])
            }}
          />
          <PictureDialog />
        </>
      ),
    },
  }
}
