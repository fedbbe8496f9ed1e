import { LockKeyhole, LockKeyholeOpen } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { EncryptionStatus } from '../../../src-shared/ipc/encryption.ts'
import { errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { useCall, useQueries } from '../../bridge/use-call.ts'
import { Button } from '../../ui/button.tsx'
import { useStore } from '../../ui/store.ts'
import { LockSettings } from './lock-settings.tsx'
import { Protection } from './protection.tsx'
import { ChangePassphrase, TurnOff, TurnOn } from './secret-steps.tsx'
import './encryption.css'

const forms = { 'turn-on': TurnOn, 'turn-off': TurnOff, passphrase: ChangePassphrase }
type FormName = keyof typeof forms

/** The page of Settings. A form takes the place of the whole page. */
export function EncryptionPage() {
  const bridge = useBridge()
  const { refresh } = useQueries()
  // A conversion restarts the device.
  const version = useStore(bridge.connection).kind
  const status = useCall('encryption/status', null, { version, enabled: version === 'open' }).data
  const [form, setForm] = useState<FormName | null>(null)
  /** Its button gets the focus back. */
  const [ended, setEnded] = useState<{ form: FormName; isDone: boolean } | null>(null)
  const [problem, setProblem] = useState<string | null>(null)
  if (status === null) return <p>{t('Loading…')}</p>
  if (form !== null) {
    const Form = forms[form]
    const end = async (isDone: boolean): Promise<void> => {
      if (isDone) await refresh('encryption/status')
      setEnded({ form, isDone })
      setForm(null)
    }
    return (
      <div className="encryption">
        <Form onEnd={end} />
      </div>
    )
  }

  const { state, canConvert } = status
  const opens = (name: FormName) => ({
    autoFocus: ended?.form === name,
    onClick: () => setForm(name),
  })
  const lock = async () => setProblem(await errorMessageOf(bridge.call('lock/lock', null)))
  return (
    <div className="encryption">
      <Summary state={state} takesFocus={ended !== null && state.startsWith('turning')}>
        {state === 'off' && canConvert ? (
          <Button variant="main" {...opens('turn-on')}>
            {t('Turn on encryption…')}
          </Button>
        ) : null}
        {state === 'on' ? (
          <Button variant="main" onClick={lock}>
            {t('Lock now')}
          </Button>
        ) : null}
      </Summary>
      <p className="attention" role="status">
        {problem}
      </p>
      {state === 'on' ? (
        <>
          <LockSettings status={status} />
          <div className="secret-actions">
            <Button {...opens('passphrase')}>{t('Change passphrase…')}</Button>
            {canConvert ? (
              <Button {...opens('turn-off')}>{t('Turn off encryption…')}</Button>
            ) : null}
          </div>
          <p role="status">
            {ended?.form === 'passphrase' && ended.isDone
              ? t('The passphrase was changed. Your recovery code stays the same.')
              : null}
          </p>
        </>
      ) : null}
      {canConvert ? null : <ByCommand isOn={state !== 'off'} />}
      <Protection />
    </div>
  )
}

interface SummaryProps {
  readonly state: EncryptionStatus['state']
  /** The button that had the focus is gone. */
  readonly takesFocus: boolean
  readonly children: ReactNode
}

function Summary({ state, takesFocus, children }: SummaryProps) {
  const [title, detail] = {
    off: [t('Encryption is off'), t('Anyone who can read this device’s disk can read your notes.')],
    'turning-on': [t('Encryption is turning on'), t('Restart Quire to encrypt your notes.')],
    on: [t('Encryption is on'), t('While it is locked, Quire keeps syncing and shows no note.')],
    'turning-off': [t('Encryption is turning off'), t('Restart Quire to decrypt your notes.')],
  }[state]
  const Icon = state === 'off' || state === 'turning-on' ? LockKeyholeOpen : LockKeyhole
  return (
    <div className="encryption-summary">
      <Icon size={20} aria-hidden />
      <div role="status" tabIndex={-1} ref={takesFocus ? focus : undefined}>
        <strong>{title}</strong>
        <p>{detail}</p>
      </div>
      {children}
    </div>
  )
}

function focus(element: HTMLElement | null): void {
  element?.focus()
}

function ByCommand({ isOn }: { readonly isOn: boolean }) {
  return (
    <p className="encryption-command">
      {isOn
        ? t('To turn it off, stop this device and run this command on its computer:')
        : t('To turn it on, stop this device and run this command on its computer:')}
      <code>{isOn ? 'quire encryption off' : 'quire encryption on'}</code>
    </p>
  )
}
