import { isConflictCopy } from '../../../src-shared/files/replacing.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useCall } from '../../bridge/use-call.ts'
import { useCommands } from '../../commands/commands.ts'
import { nameOf } from '../../editor/media/file-store.ts'
import { Button } from '../../ui/button.tsx'
import { useSelected } from '../../ui/store.ts'
import { useRouter } from '../router.ts'
import type { AttachedText } from './attached-text.ts'
import { saveFailure } from './use-file-text.ts'

interface SaveFailureProps {
  readonly path: string
  readonly attached: AttachedText
  readonly className: string
}

export function SaveFailure({ path, attached, className }: SaveFailureProps) {
  const error = useSelected(attached, (state) => state.error)
  return error === null ? null : (
    <div className={className} role="alert">
      <p>{saveFailure(path, error)}</p>
      <Button onClick={attached.flush}>{t('Try again')}</Button>
      <Button onClick={attached.discard}>{t('Discard changes')}</Button>
    </div>
  )
}

/** Names each version that was kept beside an attachment, because it could not be merged. */
export function ConflictCopies({ path, className }: Omit<SaveFailureProps, 'attached'>) {
  const router = useRouter()
  const { data } = useCall('files/openable', null, { follows: { event: 'files' } })
  return data
    ?.filter((copy) => isConflictCopy(copy, path))
    .map((copy) => (
      <div key={copy} className={className} role="status">
        <p>
          {t('This file was changed in two places. The other version is “{name}”.', {
            name: nameOf({ path: copy }),
          })}
        </p>
        <Button onClick={() => router.openFile(copy)}>{t('Open')}</Button>
      </div>
    ))
}

/** For a note whose text cannot be read. */
export function HistoryOffer() {
  const { run } = useCommands()
  return <Button onClick={() => run('note.history')}>{t('Version history…')}</Button>
}
