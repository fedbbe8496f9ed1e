import { createRef } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { noteEndings } from '../../../src-shared/notes/file-names.ts'
import { FileInput } from '../../ui/file-input.tsx'
import type { Feature } from '../../workspace/feature.tsx'
import type { Services } from '../../workspace/services.ts'
import { exportEndings, fromInput } from './chosen-files.ts'
import { ImportDialog } from './import-dialog.tsx'
import { ImportDrop, type ImportDropProps } from './import-drop.tsx'
import { createImports, provideImports } from './imports.ts'

const otherEndings = ['.json', '.html', '.htm', '.tgz', '.gz', '.tar']
const importable = [...noteEndings, ...exportEndings, ...otherEndings].join(',')

export function importFeature({ bridge }: Services, attach: ImportDropProps['attach']): Feature {
  const imports = createImports(bridge)
  const [files, folder] = [createRef<HTMLInputElement>(), createRef<HTMLInputElement>()]
  const keepFolder = (input: HTMLInputElement | null): void => {
    folder.current = input
    if (input !== null) input.webkitdirectory = true
  }
  const pick = (list: FileList): Promise<void> => imports.import(fromInput(list), 'chosen')
  return {
    providers: [provideImports(imports)],
    commands: {
      'files.import-files': () => files.current?.click(),
      'files.import-folder': () => folder.current?.click(),
      'files.undo-import': () => imports.confirmUndo(),
    },
    slots: {
      window: () => (
        <>
          <FileInput
            ref={files}
            onPick={pick}
            aria-label={t('Files to import')}
            accept={importable}
          />
          <FileInput ref={keepFolder} onPick={pick} aria-label={t('Folder to import')} />
          <ImportDrop attach={attach} />
          <ImportDialog />
        </>
      ),
    },
  }
}
