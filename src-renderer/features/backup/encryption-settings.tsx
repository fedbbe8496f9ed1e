import { useState } from 'react'
import { translateText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { plainWarning } from '../../../src-shared/ipc/backup-passphrase.ts'
import { errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { Button } from '../../ui/button.tsx'
import { Confirm } from '../../ui/confirm.tsx'
import { NewPassphraseForm } from '../../workspace/passphrase-form.tsx'

interface EncryptionSettingsProps {
  readonly isEncrypted: boolean
  /** How many of the listed backups are not encrypted. */
  readonly plainBackups: number
}

export function EncryptionSettings({ isEncrypted, plainBackups }: EncryptionSettingsProps) {
  const bridge = useBridge()
  const [step, setStep] = useState<'first' | 'stopping' | 'typing' | 'done'>('first')
  const [error, setError] = useState('')
  const save = async (passphrase: string | null): Promise<null> => {
    setError((await errorMessageOf(bridge.call('backups/passphrase', { passphrase }))) ?? '')
    setStep('done')
    return null
  }
  return (
    <div className="backup-section">
      <p className="backup-summary" role="status">
        {isEncrypted ? t('New backups are encrypted') : t('New backups aren’t encrypted')}
      </p>
      {isEncrypted && plainBackups > 0 ? (
        <p className="attention">{translateText(plainWarning(plainBackups))}</p>
      ) : null}
      {step === 'typing' ? (
        <NewPassphraseForm
          submitLabel={t('Set passphrase')}
          onSubmit={save}
          onCancel={() => setStep('done')}
        >
          <p>
            {t(
              'If you lose this device, only the passphrase opens its backups. Write it down and keep it in a safe place.',
            )}
          </p>
        </NewPassphraseForm>
      ) : (
        <div className="backup-actions">
          <Button autoFocus={step === 'done'} onClick={() => setStep('typing')}>
            {isEncrypted ? t('Change passphrase…') : t('Encrypt with a passphrase…')}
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
