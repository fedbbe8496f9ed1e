/** The forms that ask for a passphrase. */

import { type ReactNode, useState } from 'react'
import { translateText } from '../../src-shared/i18n/fields.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import { passphraseLengthMax, validatePassphrase } from '../../src-shared/ipc/backup-passphrase.ts'
import { Button } from '../ui/button.tsx'
import { Field, type FieldProps } from '../ui/field.tsx'
import { Form } from '../ui/form.tsx'
import './passphrase-form.css'

export function PassphraseField(props: FieldProps) {
  return <Field {...props} type="password" autoComplete="off" maxLength={passphraseLengthMax} />
}

interface SecretFormProps {
  readonly children: ReactNode
  readonly submitLabel: string
  /** Resolves with the problem to show, or null. */
  readonly onSubmit: () => Promise<string | null>
  readonly cancelLabel?: string
  readonly onCancel: () => void
}

/** Checking a secret takes a second, in which the form is not submitted again. */
export function SecretForm(props: SecretFormProps) {
  const { children, submitLabel, onSubmit, cancelLabel = t('Cancel'), onCancel } = props
  const [isBusy, setBusy] = useState(false)
  const [problem, setProblem] = useState<string | null>(null)
  const submit = async (): Promise<void> => {
    setBusy(true)
    setProblem(null)
    setProblem(await onSubmit())
    setBusy(false)
  }
  return (
    <Form
      className="secret-form"
      onChange={() => setProblem(null)}
      onSubmit={() => !isBusy && submit()}
    >
      {children}
      <p className="secret-problem" role="status">
        {problem}
      </p>
      <div className="secret-actions">
        <Button type="submit" variant="main" blocked={isBusy ? t('Saving…') : null}>
          {submitLabel}
        </Button>
        <Button blocked={isBusy ? t('Saving…') : null} onClick={onCancel}>
          {cancelLabel}
        </Button>
      </div>
    </Form>
  )
}

interface NewPassphraseFormProps extends Omit<SecretFormProps, 'onSubmit'> {
  /** False: one of `children` takes the focus. */
  readonly takesFocus?: boolean
  readonly onSubmit: (passphrase: string) => Promise<string | null>
}

/** Asks twice, below `children`. */
export function NewPassphraseForm(props: NewPassphraseFormProps) {
  const { children, takesFocus = true, onSubmit, ...form } = props
  const [first, setFirst] = useState('')
  const [second, setSecond] = useState('')
  const submit = async (): Promise<string | null> => {
    const invalid = validatePassphrase(first)
    if (invalid !== null) return translateText(invalid)
    return first === second ? onSubmit(first) : t('The passphrases don’t match.')
  }
  return (
    <SecretForm {...form} onSubmit={submit}>
      {children}
      <PassphraseField
        label={t('New passphrase')}
        value={first}
        onChange={setFirst}
        autoFocus={takesFocus}
      />
      <PassphraseField label={t('Repeat the passphrase')} value={second} onChange={setSecond} />
    </SecretForm>
  )
}
