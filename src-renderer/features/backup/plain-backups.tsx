import { useState } from 'react'
import { translateText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { plainWarning } from '../../../src-shared/ipc/backup-passphrase.ts'
import type { BackupStatus } from '../../../src-shared/ipc/backups.ts'
import { errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { useCall, useQueries } from '../../bridge/use-call.ts'
import { Button } from '../../ui/button.tsx'
import { Confirm } from '../../ui/confirm.tsx'

interface PlainBackupsProps {
  readonly status: BackupStatus
  readonly folder: string
  /** How many of the listed backups are not encrypted. */
  readonly listed: number
  readonly onDeleted: (problem: string | null) => void
}

/** Warns of plain backups, and offers to delete those that a verified encrypted one replaces. */
export function PlainBackups({ status, folder, listed, onDeleted }: PlainBackupsProps) {
  const bridge = useBridge()
  const { refresh } = useQueries()
  const [step, setStep] = useState<'offered' | 'asking' | 'deleting'>('offered')
  const options = { version: [status.verifiedAt, listed], enabled: folder !== '' }
  const count = useCall('backups/plain', { folder }, options).data?.length ?? 0
  const remove = async (): Promise<void> => {
    setStep('deleting')
    const problem = await errorMessageOf(bridge.call('backups/delete-plain', { folder }))
    setStep('offered')
    onDeleted(problem)
    await refresh('backups/list')
  }
  return (
    <>
      <p className="attention">{translateText(plainWarning(listed))}</p>
      {count === 0 || folder === '' ? null : (
        <div className="backup-actions">
          <Button
            blocked={step === 'deleting' ? t('Verifying…') : null}
            onClick={() => setStep('asking')}
          >
            {step === 'deleting' ? t('Verifying…') : t('Delete unencrypted backups…')}
          </Button>
        </div>
      )}
      {step === 'asking' ? (
        <Confirm
          title={t(
            'Delete {count, plural, one {# unencrypted backup} other {# unencrypted backups}}?',
            { count },
          )}
          confirmLabel={t('Delete permanently')}
          destroys
          onConfirm={() => void remove()}
          onClose={() => setStep('offered')}
        >
          <p>
            {t(
              'Quire first verifies the newest encrypted backup in this folder. Notes and versions that are only in the older backups will be gone. Backups of other devices and collections stay.',
            )}
          </p>
          <p>{t('Deleted files can often be recovered, so a fresh disk is safer.')}</p>
        </Confirm>
      ) : null}
    </>
  )
}
