/** The steps that ask for a secret: turning encryption on and off, and changing the passphrase. */
import { type ReactNode, useState } from 'react'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type { CallError } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { passphraseLengthMax } from '../../../src-shared/ipc/backup-passphrase.ts'
import { attempt, errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { Button } from '../../ui/button.tsx'
import { first } from '../../ui/dialog.tsx'
import { Field } from '../../ui/field.tsx'
import type { KeyStepsProps } from '../../workspace/feature.tsx'
import { NewPassphraseForm, PassphraseField, SecretForm } from '../../workspace/passphrase-form.tsx'
import { ReadableElsewhere } from './protection.tsx'
import { KeepRecoveryCode } from './recovery-sheet.tsx'
import './encryption.css'

interface StepProps {
  /** False: the user has canceled. */
  readonly onEnd: (isDone: boolean) => Promise<void>
}

/** Ends the step if the call succeeds. Otherwise returns its error. */
async function endAfter(
  call: Promise<Outcome<unknown, CallError>>,
  onEnd: StepProps['onEnd'],
): Promise<string | null> {
  const problem = await errorMessageOf(call)
  if (problem === null) await onEnd(true)
  return problem
}

export function TurnOn({ onEnd }: StepProps) {
  const bridge = useBridge()
  return (
    <KeySteps
      prepare={(passphrase) => bridge.call('encryption/prepare', { passphrase })}
      confirm={(recoveryCode) => bridge.call('encryption/turn-on', { recoveryCode })}
      confirmLabel={t('Encrypt and restart')}
      isThisCollection
      onEnd={onEnd}
    >
      <p>
        {t(
          'Quire then restarts and encrypts your notes, their history and attachments. If that is interrupted, it goes on at the next start.',
        )}
      </p>
    </KeySteps>
  )
}

export function KeySteps(props: KeyStepsProps) {
  const { onEnd } = props
  const [code, setCode] = useState<string | null>(null)
  if (code !== null) return <RecoveryCode {...props} code={code} />
  const prepare = async (passphrase: string): Promise<string | null> => {
    const prepared = await attempt(props.prepare(passphrase))
    if (!prepared.ok) return prepared.error
    setCode(prepared.value.recoveryCode)
    return null
  }
  return (
    <NewPassphraseForm submitLabel={t('Continue')} onSubmit={prepare} onCancel={() => onEnd(false)}>
      <Heading step={1}>{t('Choose a passphrase')}</Heading>
      <p>
        {t(
          'You will type it to start Quire and to unlock it. Several unrelated words are easy to remember and hard to guess.',
        )}
      </p>
    </NewPassphraseForm>
  )
}

/** The code is typed while it is hidden, which shows that the user has a copy of it. */
function RecoveryCode(props: KeyStepsProps & { readonly code: string }) {
  const { code, confirm, confirmLabel, isThisCollection, children, onEnd } = props
  const [isShown, setShown] = useState(true)
  const [typed, setTyped] = useState('')
  if (isShown) {
    return (
      <>
        <Heading step={2}>{t('Write down your recovery code')}</Heading>
        <p id="recovery-advice">
          {t(
            'This code opens your notes if you forget the passphrase, and their backups if you lose this computer. Keep it somewhere else, and not in Quire. It can’t be shown again later.',
          )}
        </p>
        <code id="recovery-code" className="recovery-code" translate="no">
          {code}
        </code>
        <KeepRecoveryCode code={code} />
        <div className="secret-actions">
          <Button
            variant="main"
            autoFocus
            aria-describedby="recovery-advice recovery-code"
            onClick={() => setShown(false)}
          >
            {t('I have written it down')}
          </Button>
          <Button onClick={() => onEnd(false)}>{t('Cancel')}</Button>
        </div>
      </>
    )
  }
  const showAgain = (): void => {
    setTyped('')
    setShown(true)
  }
  return (
    <SecretForm
      submitLabel={confirmLabel}
      onSubmit={() => endAfter(confirm(typed), onEnd)}
      cancelLabel={t('Back')}
      onCancel={showAgain}
    >
      <Heading step={3}>{t('Type your recovery code')}</Heading>
      {children}
      {isThisCollection ? <ReadableElsewhere /> : null}
      <Field
        label={t('Recovery code')}
        className="recovery-code-field"
        value={typed}
        onChange={setTyped}
        autoComplete="off"
        autoFocus
        maxLength={passphraseLengthMax}
        spellCheck={false}
      />
    </SecretForm>
  )
}

function Heading({ step, children }: { readonly step: number; readonly children: string }) {
  return (
    <>
      <small>{t('Step {step} of {count}', { step, count: 3 })}</small>
      <h3>{children}</h3>
    </>
  )
}

export function TurnOff({ onEnd }: StepProps) {
  const bridge = useBridge()
  const [secret, setSecret] = useState('')
  return (
    <SecretForm
      submitLabel={t('Decrypt and restart')}
      onSubmit={() => endAfter(bridge.call('encryption/turn-off', { secret }), onEnd)}
      onCancel={() => onEnd(false)}
    >
      <h3>{t('Turn off encryption')}</h3>
      <p>
        {t(
          'Quire restarts and decrypts your notes. After that it can’t be locked, and anyone who can read this device’s disk can read them.',
        )}
      </p>
      <p>{t('Keep your recovery code. Encrypted backups stay encrypted, and it opens them.')}</p>
      <PassphraseField
        label={t('Current passphrase or recovery code')}
        value={secret}
        onChange={setSecret}
        autoFocus
      />
    </SecretForm>
  )
}

/** `children` take the place of the heading. */
export function ChangePassphrase({
  onEnd,
  children,
}: StepProps & { readonly children?: ReactNode }) {
  const bridge = useBridge()
  const [secret, setSecret] = useState('')
  return (
    <NewPassphraseForm
      submitLabel={t('Set passphrase')}
      takesFocus={false}
      onSubmit={(passphrase) =>
        endAfter(bridge.call('encryption/change-passphrase', { secret, passphrase }), onEnd)
      }
      onCancel={() => onEnd(false)}
    >
      {children ?? <h3>{t('Change the passphrase')}</h3>}
      <p>{t('Copies of the data folder that were made before keep the old passphrase.')}</p>
      <PassphraseField
        label={t('Current passphrase or recovery code')}
        value={secret}
        onChange={setSecret}
        {...first}
        autoFocus
      />
    </NewPassphraseForm>
  )
}
