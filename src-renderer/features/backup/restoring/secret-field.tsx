import { t } from '../../../../src-shared/i18n/translate.ts'
import { PassphraseField } from '../../../workspace/passphrase-form.tsx'

interface SecretFieldProps {
  readonly value: string
  readonly onChange: (secret: string) => void
}

/** Asks for what opens an encrypted backup. */
export function SecretField(props: SecretFieldProps) {
  return (
    <>
      <PassphraseField {...props} label={t('The backup’s passphrase or recovery code')} />
      <small>{t('Use the one from the device that made this backup.')}</small>
    </>
  )
}
