import { LockKeyhole } from 'lucide-react'
import { type ReactNode, useLayoutEffect, useRef, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { passphraseLengthMax } from '../../../src-shared/ipc/backup-passphrase.ts'
import type { LockView } from '../../../src-shared/ipc/desktop.ts'
import type { ConversionProgress } from '../../../src-shared/ipc/encryption.ts'
import { Button } from '../../ui/button.tsx'
import { Form } from '../../ui/form.tsx'
import { ProgressBar } from '../../ui/progress-bar.tsx'
import './lock-screen.css'

type Asking = Extract<LockView, { kind: 'asking' }>

interface LockScreenProps {
  readonly view: LockView
  /** Returns why the secret was refused; null if it was taken. */
  unlock(secret: string): Promise<string | null>
}

/** All that shows of an encrypted collection while it is locked, opened or converted. */
export function LockScreen({ view, unlock }: LockScreenProps) {
  if (view.kind === 'asking') return <SecretForm view={view} unlock={unlock} />
  if (view.kind === 'converting') return <Converting {...view.progress} />
  return <Frame title={t('Opening your notes…')} />
}

function Frame({ title, children }: { readonly title: string; readonly children?: ReactNode }) {
  return (
    <main className="lock-screen">
      <div className="lock-box">
        <span className="lock-mark">
          <LockKeyhole size={24} aria-hidden />
        </span>
        <h1>{title}</h1>
        {children}
      </div>
    </main>
  )
}

function SecretForm({ view, unlock }: LockScreenProps & { readonly view: Asking }) {
  const field = useRef<HTMLInputElement>(null)
  const [problem, setProblem] = useState(view.problem)
  const [checking, setChecking] = useState<readonly string[]>([])
  useLayoutEffect(() => field.current?.focus(), [])
  const submit = async (): Promise<void> => {
    const secret = field.current?.value ?? ''
    if (checking.includes(secret) || secret === '') return field.current?.focus()
    setChecking((others) => [...others, secret])
    setProblem(null)
    const refusal = await unlock(secret)
    setChecking((all) => all.filter((each) => each !== secret))
    // The user may have noticed a slip, and typed again.
    if (field.current?.value !== secret) return
    setProblem(refusal)
    field.current.select()
  }
  const { collection: name } = view
  return (
    <Frame title={name === null ? t('Quire is locked') : t('“{name}” is locked', { name })}>
      <p>
        {view.isRunning
          ? t('Your notes keep syncing.')
          : t('Your notes start syncing when you unlock them.')}
      </p>
      <Form onSubmit={submit}>
        <label htmlFor="lock-secret">{t('Passphrase or recovery code')}</label>
        <input
          ref={field}
          id="lock-secret"
          type="password"
          autoComplete="current-password"
          maxLength={passphraseLengthMax}
          aria-invalid={problem !== null}
          aria-describedby="lock-problem"
          onChange={() => setProblem(null)}
        />
        <p id="lock-problem" role="alert">
          {problem}
        </p>
        <Button type="submit" variant="main">
          {checking.length > 0 ? t('Unlocking…') : t('Unlock')}
        </Button>
      </Form>
      <Forgotten folder={view.folder} />
    </Frame>
  )
}

function Forgotten({ folder }: Pick<Asking, 'folder'>) {
  return (
    <details onToggle={({ currentTarget }) => currentTarget.scrollIntoView({ block: 'nearest' })}>
      <summary>{t('Forgot both?')}</summary>
      <p>{t('Without one of them, nobody can open the notes on this device. To start again:')}</p>
      <ol>
        <li>
          {t('Quit Quire, and rename its data folder. Keep the folder, in case you remember.')}
          {folder === null ? null : <code>{folder}</code>}
        </li>
        <li>
          {t(
            'Start Quire. Add this device to your group again to get the notes from your other devices, or restore a backup.',
          )}
        </li>
      </ol>
    </details>
  )
}

function Converting({ isEncrypting, doneBytes, totalBytes }: ConversionProgress) {
  const title = isEncrypting ? t('Encrypting your notes…') : t('Decrypting your notes…')
  return (
    <Frame title={title}>
      <ProgressBar label={title} value={doneBytes} max={Math.max(1, totalBytes)} />
      <p>{t('If this is interrupted, nothing is lost, and the next start goes on.')}</p>
    </Frame>
  )
}
