/** A restore while it runs, and when it is done. */

import { t } from '../../../../src-shared/i18n/translate.ts'
import type { RestoreProgress } from '../../../../src-shared/ipc/restoring.ts'
import { useCall } from '../../../bridge/use-call.ts'
import { Button } from '../../../ui/button.tsx'
import { DialogActions, type DialogProps, DoneActions } from '../../../ui/dialog.tsx'
import { ProgressBar } from '../../../ui/progress-bar.tsx'
import { ManualLink } from '../../../workspace/manual-link.tsx'
import { DamageReport } from '../damage-report.tsx'
import type { Restored } from './use-restore.ts'

const progressIntervalMs = 200

const stepNames: Readonly<Record<RestoreProgress['step'], string>> = {
  reading: t('Reading the backup…'),
  attachments: t('Restoring attachments…'),
  history: t('Restoring the version history…'),
  notes: t('Restoring notes…'),
  finishing: t('Finishing…'),
}

interface ProgressProps {
  readonly isCanceling: boolean
  readonly onCancel: () => void
}

export function RestoreProgressView({ isCanceling, onCancel }: ProgressProps) {
  const options = { refetchInterval: progressIntervalMs, gcTime: 0 }
  const progress = useCall('restoring/progress', null, options).data
  const { step = 'reading', done = 0, total = 0 } = progress ?? {}
  const isTooLate = step === 'finishing'
  return (
    <>
      <div className="dialog-body">
        <p role="status">{isCanceling && !isTooLate ? t('Canceling…') : stepNames[step]}</p>
        <ProgressBar label={t('Restoring…')} {...(total > 0 && { value: done, max: total })} />
      </div>
      <DialogActions>
        <Button autoFocus blocked={isTooLate ? stepNames.finishing : null} onClick={onCancel}>
          {t('Cancel')}
        </Button>
      </DialogActions>
    </>
  )
}

export function RestoreReport({
  restored,
  onClose,
}: DialogProps & { readonly restored: Restored }) {
  const { dataDir, missing, missingFiles, missingNotes } = restored
  return (
    <>
      <div className="dialog-body backups">
        <p className="backup-summary" role="status">
          {dataDir === null
            ? t('The backup was restored.')
            : t('The backup was restored as a new collection, which opens in its own window.')}
        </p>
        {missingNotes === 0 ? null : (
          <p className="attention">
            {t(
              '{count, plural, one {# note was} other {# notes were}} missing when this backup was made.',
              { count: missingNotes },
            )}
          </p>
        )}
        {missingFiles === 0 ? null : (
          <p className="attention">
            {t(
              '{count, plural, one {# attachment was} other {# attachments were}} missing when this backup was made.',
              { count: missingFiles },
            )}
          </p>
        )}
        {missing.length === 0 ? null : <DamageReport damage={{ missing, older: null }} />}
        <p>
          {t(
            'The restored notes are in a new group. Add your other devices and phones again, and turn on daily backups in Settings.',
          )}{' '}
          {t('This device’s settings and its mirror are not part of a backup.')}{' '}
          <ManualLink section="restoring" />
        </p>
      </div>
      <DoneActions autoFocus onClick={onClose} />
    </>
  )
}
