import { useState } from 'react'
import { isConflictCopy } from '../../../src-shared/files/replacing.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { errorMessage, errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { useCall } from '../../bridge/use-call.ts'
import { nameOf } from '../../editor/media/file-store.ts'
import { undoAction, useNotices } from '../../ui/announce.ts'
import { Button } from '../../ui/button.tsx'
import { whereFor } from '../open-options.ts'
import { useRouter } from '../router.ts'
import type { FileDraft } from './file-draft.ts'
import './conflict-notice.css'

interface ConflictProps {
  readonly path: string
  readonly draft: FileDraft
  readonly className: string
  /** The notice's sentence, for the name of the other version. */
  describe(name: string): string
}

/** A notice for each version of the file that was kept beside it, because two devices changed it at once. */
export function ConflictNotices({ path, ...notice }: ConflictProps) {
  const { data } = useCall('files/openable', null, { follows: { event: 'files' } })
  return data
    ?.filter((copy) => isConflictCopy(copy, path))
    .map((copy) => <ConflictNotice key={copy} path={copy} {...notice} />)
}

/** `path` is the copy's, and `draft` the file's. */
function ConflictNotice({ path, draft, className, describe }: ConflictProps) {
  const bridge = useBridge()
  const notices = useNotices()
  const router = useRouter()
  const [isBusy, setBusy] = useState(false)
  const name = nameOf({ path })
  const mark = async (as: 'kept' | 'trashed'): Promise<boolean> =>
    notices.report(await errorMessageOf(bridge.call('files/mark', { path, as })))
  const dismiss = async (): Promise<void> => {
    const undo = undoAction(() => void mark('kept'))
    if (await mark('trashed')) notices.notify(t('Deleted {name}.', { name }), undo)
  }
  const adopt = async (): Promise<void> => {
    const copy = await bridge.call('files/text', { path })
    if (copy.kind === 'not-here')
      return notices.notify(t('“{name}” hasn’t synced to this device yet.', { name }))
    if (copy.kind !== 'text') return notices.notify(t('Couldn’t read “{name}”.', { name }))
    draft.write(copy.text)
    await draft.flush()
    if (!draft.get().isUnsaved) await mark('trashed')
  }
  const once = (action: () => Promise<void>) => (): void => {
    if (isBusy) return
    setBusy(true)
    void action()
      .catch((error: unknown) => notices.notify(errorMessage(error)))
      .finally(() => setBusy(false))
  }
  return (
    <div className={className} role="status">
      <p>{describe(name)}</p>
      <div className="conflict-choices">
        <Button onClick={(event) => router.openFile(path, { where: whereFor(event) })}>
          {t('Open')}
        </Button>
        <Button onClick={once(adopt)}>{t('Use that version')}</Button>
        <Button title={t('Moves the other version to the trash')} onClick={once(dismiss)}>
          {t('Keep this version')}
        </Button>
      </div>
    </div>
  )
}
