import { useId } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useBridge } from '../../bridge/bridge-service.ts'
import { Button } from '../../ui/button.tsx'

interface FolderFieldProps {
  readonly label: string
  readonly value: string
  readonly onChange: (folder: string) => void
}

/** A folder on the device. A browser cannot pick one, so there its path is typed. */
export function FolderField({ label, value, onChange }: FolderFieldProps) {
  const { chooseFolder } = useBridge()
  const id = useId()
  return (
    <div className="folder-field">
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        value={value}
        placeholder={t('Full path of a folder')}
        spellCheck={false}
        onChange={(event) => onChange(event.target.value)}
      />
      {chooseFolder === null ? null : (
        <Button
          onClick={() => void chooseFolder().then((folder) => folder !== null && onChange(folder))}
        >
          {t('Choose…')}
        </Button>
      )}
    </div>
  )
}
