/** The text fields of the pages for backups and the mirror. */
import { type ComponentProps, useId } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { passphraseLengthMax } from '../../../src-shared/ipc/backup-passphrase.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { Button } from '../../ui/button.tsx'

/** `children` follow the input on its line. Other props go to the input. */
interface FieldProps extends Omit<ComponentProps<'input'>, 'onChange'> {
  readonly label: string
  readonly onChange: (value: string) => void
}

function Field({ label, onChange, children, ...input }: FieldProps) {
  const id = useId()
  return (
    <div className="folder-field">
      <label htmlFor={id}>{label}</label>
      <input {...input} id={id} onChange={(event) => onChange(event.target.value)} />
      {children}
    </div>
  )
}

/** A folder on the device. A browser cannot pick one, so there its path is typed. */
export function FolderField(props: FieldProps) {
  const { chooseFolder } = useBridge()
  const choose = () => chooseFolder?.().then((folder) => folder !== null && props.onChange(folder))
  return (
    <Field {...props} placeholder={t('Full path of a folder')} spellCheck={false}>
      {chooseFolder === null ? null : <Button onClick={choose}>{t('Choose…')}</Button>}
    </Field>
  )
}

export function PassphraseField(props: FieldProps) {
  return <Field {...props} type="password" autoComplete="off" maxLength={passphraseLengthMax} />
}
