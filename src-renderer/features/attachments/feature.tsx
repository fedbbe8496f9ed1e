import { Paperclip, ScanText } from 'lucide-react'
import { createRef, lazy } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { FilePicker, type FilePickerHandle } from '../../bridge/file-picker.tsx'
import { defer } from '../../ui/deferred.tsx'
import { useStore } from '../../ui/store.ts'
import type { Feature } from '../../workspace/feature.tsx'
import type { FileViewer } from '../../workspace/file-viewer.ts'
import type { Services } from '../../workspace/services.ts'
import { createNoteFiles, type NoteFiles, provideFiles } from './note-files.ts'
import { PictureDialog } from './picture-dialog.tsx'

const FilesPage = lazy(async () => ({ default: (await import('./files-page.tsx')).FilesPage }))
const FilePage = lazy(async () => ({ default: (await import('./file-page.tsx')).FilePage }))
// Preloaded, because a browser opens its file picker only right after the click.
const ReplaceFile = defer(async () => (await import('./replace-file.tsx')).ReplaceFile)
const Content = defer(async () => (await import('./picture-text-page.tsx')).PictureTextPage, {
  isPreloaded: false,
})
const LimitPage = defer(async () => (await import('./limit-page.tsx')).LimitPage, {
  isPreloaded: false,
})
const FolderOffer = defer(async () => (await import('./folder-setting.tsx')).AttachmentFolderOffer)

/** Not on a phone, which has a budget for files and reads no pictures. */
export const attachmentSettingsFeature: Feature = {
  settings: [
    {
      command: 'files.limit',
      title: t('Attachments'),
      icon: Paperclip,
      section: 'attachmentLimit',
      Content: LimitPage,
    },
    {
      command: 'pictures.open',
      title: t('Text in images'),
      icon: ScanText,
      section: 'pictureText',
      Content,
    },
  ],
}

export function attachmentsFeature(
  services: Services,
  viewers: readonly FileViewer[],
): Feature & Pick<NoteFiles, 'attach' | 'store' | 'inText'> {
  const files = createNoteFiles(services, viewers)
  const { router } = services
  const picker = createRef<FilePickerHandle>()
  function Replacement() {
    const replacing = useStore(files.replacing)
    if (replacing === null) return null
    const { key, file, from } = replacing
    return <ReplaceFile key={key} file={file} from={from} additions={services.additions} />
  }
  return {
    attach: files.attach,
    store: files.store,
    providers: [provideFiles(files)],
    pages: {
      files: FilesPage,
      file: ({ page, before }) =>
        page.kind === 'file' && <FilePage key={page.path} page={page} before={before} />,
    },
    inText: files.inText,
    editor: files.inText((added, at) => void files.attach(added, at)),
    commands: {
      'note.attach': () => picker.current?.open(),
    },
    slots: {
      attachmentFolderOffer: FolderOffer,
      window: () => (
        <>
          <FilePicker
            ref={picker}
            purpose="attach"
            label={t('Files to attach')}
            onPick={(picked) => {
              router.focusText()
              void files.attach(picked.map(({ file }) => file))
            }}
          />
          <PictureDialog />
          <Replacement />
        </>
      ),
    },
  }
}
