import { useState } from 'react'
import { errorText, translateText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { plainWarning, validatePassphrase } from '../../../src-shared/ipc/backup-passphrase.ts'
import { unlessLost, useBridge } from '../../bridge/bridge.ts'
import { Button } from '../../ui/button.tsx'
import { Confirm } from '../../ui/confirm.tsx'
import { PassphraseField } from './fields.tsx'

interface EncryptionSettingsProps {
  readonly isEncrypted: boolean
  /** How many of the listed backups are not encrypted. */
  readonly plainBackups: number
}

export function EncryptionSettings({ isEncrypted, plainBackups }: EncryptionSettingsProps) {
  const bridge = useBridge()
  const [step, setStep] = useState<'first' | 'stopping' | 'typing' | 'saving' | 'done'>('first')
  const [error, setError] = useState('')
  const save = (passphrase: string | null): void => {
    if (passphrase !== null) setStep('saving')
    bridge.call('backups/passphrase', { passphrase }).then((saved) => {
      setError(saved.ok ? '' : errorText(saved.error))
      setStep('done')
    }, unlessLost)
  }
  return (
    <div className="backup-section">
      <p className="backup-summary" role="status">
        {isEncrypted ? t('New backups are encrypted') : t('New backups aren’t encrypted')}
      </p>
      {isEncrypted && plainBackups > 0 ? (
        <p className="attention">{translateText(plainWarning(plainBackups))}</p>
      ) : null}
      {step === 'typing' || step === 'saving' ? (
        <PassphraseForm
          isSaving={step === 'saving'}
          onSave={save}
          onCancel={() => setStep('done')}
        />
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
          onConfirm={() => save(null)}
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

interface PassphraseFormProps {
  readonly isSaving: boolean
  readonly onSave: (passphrase: string) => void
  readonly onCancel: () => void
}

function PassphraseForm({ isSaving, onSave, onCancel }: PassphraseFormProps) {
  const [first, setFirst] = useState('')
  const [second, setSecond] = useState('')
  const [problem, setProblem] = useState('')
  const submit = (): void => {
    const invalid = validatePassphrase(first)
    if (invalid !== null) setProblem(translateText(invalid))
    else if (first !== second) setProblem(t('The passphrases don’t match.'))
    else if (!isSaving) onSave(first)
  }
  return (
    <form
      onChange={() => setProblem('')}
      onSubmit={(event) => {
        event.preventDefault()
        submit()
      }}
    >
      <p>
        {t(
          'If you lose this device, only the passphrase opens its backups. Write it down and keep it in a safe place.',
        )}
      </p>
      <PassphraseField label={t('New passphrase')} value={first} onChange={setFirst} autoFocus />
      <PassphraseField label={t('Repeat the passphrase')} value={second} onChange={setSecond} />
      <p className="backup-message attention" role="status">
        {problem}
      </p>
      <div className="backup-actions">
        <Button type="submit" variant="main" blocked={isSaving ? t('Saving…') : null}>
          {t('Set passphrase')}
        </Button>
        <Button onClick={onCancel}>{t('Cancel')}</Button>
      </div>
    </form>
  )
}
