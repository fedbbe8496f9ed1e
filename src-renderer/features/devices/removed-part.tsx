import type { ReactNode } from 'react'
import { type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { readField } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import { attempt, useBridge } from '../../bridge/bridge.ts'
import { useCall } from '../../bridge/use-call.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Button } from '../../ui/button.tsx'
import type { DialogProps } from '../../ui/dialog.tsx'
import { useDialogs } from '../../ui/dialogs.tsx'
import { Explained } from '../../workspace/manual-link.tsx'
import { Advanced } from './advanced.tsx'
import { DestructiveDialog } from './destructive-dialog.tsx'
import { JoinerCode } from './joiner-code.tsx'

/** Shown on a device that was removed, is an older copy or has forked: lists its unsent edits, and offers to rejoin. */
export function RemovedPart({ status }: { readonly status: Status }) {
  const unsent = useCall('devices/unsent', null).data ?? []
  const files = status.replacements?.filter(({ noteId }) => noteId === undefined) ?? []
  return (
    <>
      <p className="devices-lead">
        <Explained text={readField(status, 'sentence')} />
      </p>
      {status.copy === 'current' || status.copy === 'older' ? (
        <p>
          {t(
            'This usually happens after a migration assistant or a system backup has copied the data folder. Two computers can’t sync as one device, so each one that you still use is added as a device of its own.',
          )}
        </p>
      ) : null}
      {unsent.length + files.length === 0 ? null : (
        <section className="devices-section">
          <h3>{t('Unsynced edits')}</h3>
          <p>
            {t('They will sync when you add this device again. You can also read or export them.')}
          </p>
          <ul className="unsent">
            {unsent.map(({ id, title, pending }) => (
              <li key={id} className="unsent-line">
                <span className="unsent-title">
                  {title === '' ? t('Untitled') : escapeBidi(title)}
                </span>
                <span className="unsent-count">
                  {t('{count, plural, one {# edit} other {# edits}}', { count: pending })}
                </span>
              </li>
            ))}
            {files.map(({ path }) => (
              <li key={path} className="unsent-line">
                <span className="unsent-title">{escapeBidi(path)}</span>
              </li>
            ))}
          </ul>
        </section>
      )}
      <JoinerCode reason="removed" />
      {status.device.role === 'removed' ? <ErasePart /> : <Advanced />}
    </>
  )
}

function ErasePart() {
  const dialogs = useDialogs()
  return (
    <section className="devices-section">
      <h3>{t('Delete notes from this device')}</h3>
      <p>
        {t('Do this before you give the device away, for example. Only Quire’s data is deleted.')}
      </p>
      <Button onClick={() => dialogs.open(EraseDialog)}>{t('Delete notes…')}</Button>
    </section>
  )
}

/** It is no child of `RemovedPart`, which is gone by the time of the result. */
function EraseDialog({ onClose }: DialogProps) {
  const { call, showLeftMirror } = useBridge()
  const folder = useCall('devices/erasing', null).data?.mirrorFolder
  const erase = async (confirm: string): Promise<Outcome<ReactNode, string>> => {
    const erased = await attempt(call('devices/erase', { confirm }))
    if (!erased.ok) return erased
    if (folder === undefined) return ok(<p>{t('All notes were deleted from this device.')}</p>)
    return ok(
      <>
        <p>
          {t('Quire’s data was deleted. The notes in the mirror folder {folder} were not.', {
            folder: escapeBidi(folder),
          })}
        </p>
        {showLeftMirror ? <Button onClick={showLeftMirror}>{t('Show in folder')}</Button> : null}
      </>,
    )
  }
  return (
    <DestructiveDialog
      title={t('Delete all notes from this device?')}
      confirmLabel={t('Delete notes')}
      busy={t('Deleting…')}
      preview="devices/erasing"
      run={erase}
      onClose={onClose}
    />
  )
}
