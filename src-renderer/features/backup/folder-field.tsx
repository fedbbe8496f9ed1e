import { t } from '../../../src-shared/i18n/translate.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { Button } from '../../ui/button.tsx'
import { Field, type FieldProps } from '../../ui/field.tsx'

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
