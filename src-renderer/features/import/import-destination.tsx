import { useId } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useNotebookRows } from '../../notes/organize.ts'
import { Options } from '../../ui/form.tsx'

interface DestinationProps {
  readonly value: string
  readonly problem: string | null
  onChange(value: string): void
  onEnter(): void
}

/** The notebook that an import goes into: an existing one, a new one, or none. */
export function Destination({ value, problem, onChange, onEnter }: DestinationProps) {
  const notebooks = useNotebookRows()
  const listId = useId()
  return (
    <label className="import-option">
      {t('Import into notebook')}
      <input
        list={listId}
        value={value}
        placeholder={t('None. Choose a notebook or type a new name')}
        aria-invalid={problem !== null}
        onChange={(event) => onChange(event.currentTarget.value)}
        onKeyDown={(event) => {
          if (event.key === 'Enter') onEnter()
        }}
      />
      <datalist id={listId}>
        <Options of={notebooks.map(({ path }) => [path])} />
      </datalist>
      {problem === null ? null : <span role="alert">{problem}</span>}
    </label>
  )
}
