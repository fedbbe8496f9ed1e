import { useId, useState } from 'react'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type { CallError } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { AutoLock, EncryptionStatus } from '../../../src-shared/ipc/encryption.ts'
import { errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { useQueries } from '../../bridge/use-call.ts'
import { Options } from '../../ui/form.tsx'
import { Toggle } from '../../ui/setting-controls.tsx'

const usualIdleMinutes: readonly number[] = [1, 5, 15, 30, 60]

/** The controls show what the device has stored, and not what was asked of it. */
export function LockSettings({ status }: { readonly status: EncryptionStatus }) {
  const bridge = useBridge()
  const { refresh } = useQueries()
  const [problem, setProblem] = useState<string | null>(null)
  const { autoLock, keyring } = status
  const isDesktop = bridge.shell === 'desktop'
  const run = async (call: Promise<Outcome<unknown, CallError>>): Promise<void> => {
    setProblem(await errorMessageOf(call))
    await refresh('encryption/status')
  }
  const configure = (change: Partial<AutoLock>) =>
    run(bridge.call('lock/configure', { ...autoLock, ...change }))
  const keyringLabel = t('Start without the passphrase, with locked windows')
  return (
    <div>
      <IdleChoice
        minutes={autoLock.idleMinutes}
        onChange={(idleMinutes) => configure({ idleMinutes })}
      />
      {isDesktop ? (
        <Toggle
          label={t('Lock with the screen')}
          hint={t('Also when this computer goes to sleep.')}
          isOn={autoLock.isWithScreen}
          onChange={(isWithScreen) => configure({ isWithScreen })}
        />
      ) : null}
      {keyring === 'missing' ? (
        <div className="setting">
          <div>
            {keyringLabel}
            <p>
              {isDesktop
                ? t('This needs a keyring, and this system has none that Quire can use.')
                : t('This needs the desktop app, which keeps the key in the system’s keyring.')}
            </p>
          </div>
        </div>
      ) : (
        <Toggle
          label={keyringLabel}
          hint={t(
            'The system’s keyring holds the key, so Quire syncs before you unlock it. Anyone who can log in as you can get that key.',
          )}
          isOn={keyring === 'used'}
          onChange={(isUsed) => run(bridge.call('encryption/use-keyring', { isUsed }))}
        />
      )}
      <p className="attention" role="status">
        {problem}
      </p>
    </div>
  )
}

interface IdleChoiceProps {
  /** Null: never. */
  readonly minutes: number | null
  readonly onChange: (minutes: number | null) => void
}

function IdleChoice({ minutes, onChange }: IdleChoiceProps) {
  const id = useId()
  const choices = [...new Set(usualIdleMinutes.concat(minutes ?? []))].sort((a, b) => a - b)
  const after = (count: number) =>
    t('After {count, plural, one {# minute} other {# minutes}}', { count })
  return (
    <div className="setting">
      <label htmlFor={id}>{t('Lock when idle')}</label>
      <select
        id={id}
        value={minutes ?? ''}
        onChange={({ target }) => onChange(target.value === '' ? null : Number(target.value))}
      >
        <option value="">{t('Never')}</option>
        <Options of={choices.map((count) => [count, after(count)])} />
      </select>
    </div>
  )
}
