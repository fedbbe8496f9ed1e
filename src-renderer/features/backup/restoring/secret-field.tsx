import { t } from '../../../../src-shared/i18n/translate.ts'
import type { FieldProps } from '../../../ui/field.tsx'
import { PassphraseField } from '../../../workspace/passphrase-form.tsx'

/** Asks for what opens an encrypted backup. */
export function SecretField(props: Pick<FieldProps, 'value' | 'onChange'>) {
  return (
    <>
      <PassphraseField {...props} label={t('The backup’s passphrase or recovery code')} />
      <small>{t('Use the one from the device that made this backup.')}</small>
    </>
  )
}
