/** Offers to encrypt the collection before the backup's first note is written into it. */

import { useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { BackupInfo } from '../../../../src-shared/ipc/backups.ts'
import type { RestorePlan } from '../../../../src-shared/ipc/restoring.ts'
import { errorMessageOf, useBridge } from '../../../bridge/bridge.ts'
import { ConfirmActions, first } from '../../../ui/dialog.tsx'
import { Form, Radio } from '../../../ui/form.tsx'
import { tryToStore } from '../../../ui/storage.ts'
import { Slot } from '../../../workspace/feature.tsx'
import { resumeKey } from './restore-start.ts'
import { SecretField } from './secret-field.tsx'

export interface EncryptionAnswer {
  /** True: the device has the keys of the new collection. This one is encrypted by a restart instead. */
  readonly isEncrypted: boolean
  /** The backup's, or empty. */
  readonly secret: string
}

interface EncryptionChoiceProps {
  readonly plan: RestorePlan
  readonly backup: BackupInfo
  readonly onAnswer: (answer: EncryptionAnswer) => void
  readonly onBack: () => void
}

export function EncryptionChoice({ plan, backup, onAnswer, onBack }: EncryptionChoiceProps) {
  const bridge = useBridge()
  const [isWanted, setWanted] = useState(true)
  const [isMakingKeys, setMakingKeys] = useState(false)
  const [secret, setSecret] = useState('')
  const [isChecking, setChecking] = useState(false)
  const [problem, setProblem] = useState<string | null>(null)
  const isHere = plan.target === 'here'
  const onCancel = () => setMakingKeys(false)
  if (isMakingKeys) {
    return (
      <div className="dialog-body encryption">
        {isHere ? (
          <EncryptHere backup={backup} onCancel={onCancel} />
        ) : (
          <NewCollectionKeys
            onDone={() => onAnswer({ isEncrypted: true, secret })}
            onCancel={onCancel}
          />
        )}
      </div>
    )
  }
  const needsCommand = isWanted && isHere && !plan.canEncrypt
  // Somebody who cannot open the backup must not end up with new keys for nothing.
  const needsSecret = isWanted && !needsCommand && backup.isLocked
  const whyBlocked = (): string | null => {
    if (needsCommand) return t('Turn on encryption with the command first.')
    if (needsSecret && secret === '') return t('Enter the passphrase or recovery code.')
    return isChecking ? t('Checking…') : null
  }
  const submit = async (): Promise<void> => {
    if (!isWanted) return onAnswer({ isEncrypted: false, secret })
    if (!needsSecret) return setMakingKeys(true)
    setProblem(null)
    setChecking(true)
    const request = { path: backup.path, passphrase: secret }
    const refusal = await errorMessageOf(bridge.call('restoring/check-secret', request))
    setChecking(false)
    setProblem(refusal)
    setMakingKeys(refusal === null)
  }
  const option = (isOn: boolean, label: string, detail: string) => (
    <Radio
      name="encryption"
      {...(isOn && first)}
      checked={isWanted === isOn}
      onChange={() => setWanted(isOn)}
    >
      <span>{label}</span>
      <small>{detail}</small>
    </Radio>
  )
  return (
    <Form onSubmit={() => whyBlocked() === null && submit()}>
      <div className="dialog-body backups">
        <p>
          {backup.isEncrypted
            ? t('This backup is encrypted. Should the restored notes be encrypted too?')
            : t('This collection is encrypted. Should the new one be encrypted too?')}
        </p>
        <div role="radiogroup" aria-label={t('Encryption')} className="restore-options">
          {option(
            true,
            t('Restore into an encrypted collection'),
            t(
              'You choose a passphrase and get a new recovery code. Keep your old one too, because the new one doesn’t open this backup. No note is stored unencrypted.',
            ),
          )}
          {option(
            false,
            t('Restore without encryption'),
            t('Anyone who can read this device’s disk can read your notes.'),
          )}
        </div>
        {needsSecret ? (
          <>
            <SecretField value={secret} onChange={setSecret} />
            <p className="backup-message attention" role="alert">
              {problem}
            </p>
          </>
        ) : null}
        {needsCommand ? (
          <>
            <p>
              {t(
                'Stop this device, and run this command on its computer. Then start it, and restore the backup.',
              )}
            </p>
            <code className="restore-command">quire encryption on</code>
          </>
        ) : null}
      </div>
      <ConfirmActions
        label={t('Continue')}
        blocked={whyBlocked()}
        cancelLabel={t('Back')}
        onCancel={onBack}
      />
    </Form>
  )
}

interface KeysProps {
  readonly onCancel: () => void
}

function EncryptHere({ backup, onCancel }: KeysProps & { readonly backup: BackupInfo }) {
  const bridge = useBridge()
  const [isRestarting, setRestarting] = useState(false)
  const confirm = async (recoveryCode: string) => {
    // The window may close as soon as the call has succeeded.
    tryToStore(localStorage, resumeKey, backup.path)
    const turned = await bridge.call('encryption/turn-on', { recoveryCode })
    if (!turned.ok) localStorage.removeItem(resumeKey)
    return turned
  }
  if (isRestarting) return <p role="status">{t('Restart Quire to encrypt your notes.')}</p>
  return (
    <Slot
      name="keySteps"
      prepare={(passphrase) => bridge.call('encryption/prepare', { passphrase })}
      confirm={confirm}
      confirmLabel={t('Encrypt and restart')}
      isThisCollection
      onEnd={async (isDone) => (isDone ? setRestarting(true) : onCancel())}
    >
      <p>
        {t(
          'Type the new code. Quire then restarts with encryption on. Unlock it with your new passphrase, and the restore goes on.',
        )}
      </p>
    </Slot>
  )
}

function NewCollectionKeys({ onDone, onCancel }: KeysProps & { readonly onDone: () => void }) {
  const bridge = useBridge()
  return (
    <Slot
      name="keySteps"
      prepare={(passphrase) => bridge.call('restoring/prepare-keys', { passphrase })}
      confirm={(recoveryCode) => bridge.call('restoring/confirm-keys', { recoveryCode })}
      confirmLabel={t('Continue')}
      isThisCollection={false}
      onEnd={async (isDone) => (isDone ? onDone() : onCancel())}
    >
      <p>{t('Type the new code, which opens the restored collection.')}</p>
    </Slot>
  )
}
