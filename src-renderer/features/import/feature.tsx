import { createRef } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { importable } from '../../../src-shared/notes/importable.ts'
import { FilePicker, type FilePickerHandle } from '../../bridge/file-picker.tsx'
import type { PickedEntry } from '../../bridge/picked-files.ts'
import type { Feature } from '../../workspace/feature.tsx'
import type { Services } from '../../workspace/services.ts'
import { fromPicker } from './chosen-files.ts'
import { ImportDialog } from './import-dialog.tsx'
import { AttachDrop, ImportDrop, type ImportDropProps } from './import-drop.tsx'
import { createImports, provideImports } from './imports.ts'

/** A phone imports nothing, so it attaches what is dropped. */
export function phoneDropFeature(attach: ImportDropProps['attach']): Feature {
  return { slots: { window: () => <AttachDrop attach={attach} /> } }
}

/** `restore` gets a folder of backups that was chosen for an import. */
export function importFeature(
  { bridge, status }: Services,
  attach: ImportDropProps['attach'],
  restore: (folder: string) => void,
): Feature {
  const imports = createImports(bridge, restore)
  const files = createRef<FilePickerHandle>()
  const folder = createRef<FilePickerHandle>()
  const keptFolder = createRef<FilePickerHandle>()
  const pick = (picked: readonly PickedEntry[]): Promise<void> =>
    imports.import(fromPicker(picked), 'chosen')
  return {
    providers: [provideImports(imports)],
    start: () => bridge.onGivenFiles?.((given) => imports.offer(fromPicker(given))),
    commands: {
      'files.import-files': () => files.current?.open(),
      'files.import-folder': () => folder.current?.open(),
      'files.open-folder': {
        run: () => keptFolder.current?.open(),
        isOffered: () => bridge.shell === 'desktop',
        disabledReason: () => (status.get()?.mirror ? t('Stop the current mirror first.') : null),
      },
      'files.undo-import': {
        run: imports.confirmUndo,
        disabledReason: () =>
          imports.canUndo() ? null : t('No notes have been imported since this window was opened.'),
      },
    },
    slots: {
      window: () => (
        <>
          <FilePicker
            ref={files}
            purpose="import-files"
            label={t('Files to import')}
            endings={importable}
            onPick={pick}
          />
          <FilePicker
            ref={folder}
            purpose="import-folder"
            label={t('Folder to import')}
            onPick={pick}
          />
          {bridge.shell === 'desktop' ? (
            <FilePicker
              ref={keptFolder}
              purpose="import-folder"
              label={t('Folder to import')}
              onPick={(picked) => imports.import(fromPicker(picked), 'opened')}
            />
          ) : null}
          <ImportDrop attach={attach} />
          <ImportDialog />
        </>
      ),
    },
  }
}
