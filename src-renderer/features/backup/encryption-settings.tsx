import { useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { BackupSecret, BackupStatus } from '../../../src-shared/ipc/backups.ts'
import { errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { useCall } from '../../bridge/use-call.ts'
import { Button } from '../../ui/button.tsx'
import { Confirm } from '../../ui/confirm.tsx'
import { NewPassphraseForm } from '../../workspace/passphrase-form.tsx'
import { PlainBackups } from './plain-backups.tsx'

interface EncryptionSettingsProps {
  readonly status: BackupStatus
  /** The folder whose backups are listed. */
  readonly folder: string
  /** How many of them are not encrypted. */
  readonly plainBackups: number
}

export function EncryptionSettings({ status, folder, plainBackups }: EncryptionSettingsProps) {
  const bridge = useBridge()
  const { isEncrypted, opensWith } = status
  const isCollectionEncrypted = useCall('lock/status', null).data?.isEncrypted === true
  const [step, setStep] = useState<'first' | 'stopping' | 'typing' | 'done'>('first')
  const [error, setError] = useState('')
  const end = (problem: string | null): null => {
    setError(problem ?? '')
    setStep('done')
    return null
  }
  const save = async (passphrase: string | null): Promise<null> =>
    end(await errorMessageOf(bridge.call('backups/passphrase', { passphrase })))
  const resume = async (): Promise<null> =>
    end(await errorMessageOf(bridge.call('backups/encrypt', null)))
  const hasCode = opensWith.includes('recovery-code')
  const passphraseLabel =
    hasCode && !opensWith.includes('backup-passphrase')
      ? t('Set a backup passphrase…')
      : t('Change passphrase…')
  const offersResume = !isEncrypted && isCollectionEncrypted
  const startLabel = offersResume ? t('Encrypt backups') : t('Encrypt with a passphrase…')
  return (
    <div className="backup-section">
      <p className="backup-summary" role="status">
        {isEncrypted ? t('New backups are encrypted') : t('New backups aren’t encrypted')}
      </p>
      {hasCode ? <p>{describeSecrets(opensWith, isCollectionEncrypted)}</p> : null}
      {isEncrypted && plainBackups > 0 ? (
        <PlainBackups status={status} folder={folder} listed={plainBackups} onDeleted={end} />
      ) : null}
      {step === 'typing' ? (
        <NewPassphraseForm
          submitLabel={t('Set passphrase')}
          onSubmit={save}
          onCancel={() => setStep('done')}
        >
          <p>
            {hasCode
              ? t('This passphrase is for backups only. The recovery code goes on opening them.')
              : t(
                  'If you lose this device, only the passphrase opens its backups. Write it down and keep it in a safe place.',
                )}
          </p>
        </NewPassphraseForm>
      ) : (
        <div className="backup-actions">
          <Button
            autoFocus={step === 'done'}
            onClick={() => (offersResume ? void resume() : setStep('typing'))}
          >
            {isEncrypted ? passphraseLabel : startLabel}
          </Button>
          {isEncrypted ? (
            <Button onClick={() => setStep('stopping')}>{t('Stop encrypting…')}</Button>
          ) : null}
        </div>
      )}
      <p className="backup-message attention" role="status">
        {error}
      </p>
      {step === 'stopping' ? (
        <Confirm
          title={t('Stop encrypting backups?')}
          confirmLabel={t('Stop encrypting')}
          destroys
          onConfirm={() => void save(null)}
          onClose={() => setStep('first')}
        >
          <p>
            {t(
              'Anyone who has the disk will be able to read new backups. Existing encrypted backups keep their passphrase.',
            )}
          </p>
        </Confirm>
      ) : null}
    </div>
  )
}

/** For backups that a recovery code opens. */
function describeSecrets(secrets: readonly BackupSecret[], isCollectionEncrypted: boolean): string {
  const hasOwn = secrets.includes('backup-passphrase')
  if (!isCollectionEncrypted) {
    return hasOwn
      ? t(
          'Your backup passphrase opens them, and so does the recovery code from when these notes were encrypted.',
        )
      : t(
          'They open with the recovery code from when these notes were encrypted. If you no longer have it, set a backup passphrase.',
        )
  }
  if (secrets.includes('collection-passphrase')) {
    return hasOwn
      ? t(
          'Your recovery code, this collection’s passphrase and your backup passphrase each open them.',
        )
      : t('Your recovery code opens them, and so does this collection’s passphrase.')
  }
  return hasOwn
    ? t(
        'Your recovery code opens them, and so does your backup passphrase. This collection’s passphrase is added when you next unlock with it.',
      )
    : t(
        'Your recovery code opens them. This collection’s passphrase is added when you next unlock with it.',
      )
}
