import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { DeletedFile } from '../../../src-shared/ipc/backups.ts'
import { unlessLost, useBridge } from '../../bridge/bridge.ts'
import { Button } from '../../ui/button.tsx'
import { useTrash } from '../../workspace/trash.ts'

interface DeletedFilesProps {
  readonly files: readonly DeletedFile[]
  onError(error: string): void
}

/** The files that were deleted in the mirror's folder and written again. The user decides about their notes. */
export function DeletedFiles({ files, onError }: DeletedFilesProps) {
  const bridge = useBridge()
  const { trashAll } = useTrash()
  const keep = (some: readonly DeletedFile[]): Promise<unknown> =>
    bridge.call('mirror/keep', { paths: some.map(({ path }) => path) }).catch(unlessLost)
  const remove = async (some: readonly DeletedFile[]): Promise<void> => {
    const notes = some.flatMap(({ note }) => note ?? [])
    if (notes.length > 0) await trashAll(notes)
    for (const path of some.flatMap(({ attachment }) => attachment ?? [])) {
      const marked = await bridge.call('files/mark', { path, as: 'trashed', queue: true })
      if (!marked.ok) return onError(errorText(marked.error))
    }
  }
  return (
    <section className="backup-section" aria-label={t('Deleted files')}>
      <p>
        {t(
          '{count, plural, one {# file was} other {# files were}} deleted in the folder. Quire still has {count, plural, one {it, and has written it} other {them, and has written them}} again.',
          { count: files.length },
        )}
      </p>
      {files.length === 1 ? null : (
        <div className="backup-actions">
          <Button onClick={() => remove(files).catch(unlessLost)}>{t('Move all to Trash')}</Button>
          <Button onClick={() => keep(files)}>{t('Keep all')}</Button>
        </div>
      )}
      <ul className="record-list">
        {files.map((file) => (
          <li key={file.path}>
            <div>
              <bdi>{file.path}</bdi>
            </div>
            <Button variant="quiet" onClick={() => remove([file]).catch(unlessLost)}>
              {file.note === undefined ? t('Delete') : t('Move to Trash')}
            </Button>
            <Button variant="quiet" onClick={() => keep([file])}>
              {t('Keep')}
            </Button>
          </li>
        ))}
      </ul>
    </section>
  )
}
