import { X } from 'lucide-react'
import { useRef, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useNotebookRows } from '../../notes/organize.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import type { DialogProps } from '../../ui/dialog.tsx'
import { Picker, type PickerItem } from '../../ui/picker.tsx'

interface NotebookLimitProps {
  readonly chosen: readonly string[]
  readonly onChange: (chosen: readonly string[]) => void
}

/** Chooses the notebooks that an assistant is limited to. */
export function NotebookLimit({ chosen, onChange }: NotebookLimitProps) {
  const [isPicking, setPicking] = useState(false)
  const addButton = useRef<HTMLButtonElement>(null)
  const remove = (name: string): void => {
    addButton.current?.focus()
    onChange(chosen.filter((each) => each !== name))
  }
  return (
    <>
      <div className="setting">
        <div>
          {t('Limit to notebooks')}
          <p role="status">
            {chosen.length === 0
              ? t('No limit: the assistant sees all your notes.')
              : t('The assistant sees only these, and the notebooks inside them.')}
          </p>
        </div>
        <Button ref={addButton} onClick={() => setPicking(true)}>
          {t('Add notebook…')}
        </Button>
      </div>
      {chosen.length === 0 ? null : (
        <ul className="assistants-notebooks" aria-label={t('Notebooks')}>
          {chosen.map((name) => (
            <li key={name}>
              <bdi>{escapeBidi(name)}</bdi>
              <IconButton label={t('Remove {name}', { name })} onClick={() => remove(name)}>
                <X size={14} aria-hidden />
              </IconButton>
            </li>
          ))}
        </ul>
      )}
      {isPicking ? (
        <AddNotebook chosen={chosen} onChange={onChange} onClose={() => setPicking(false)} />
      ) : null}
    </>
  )
}

function AddNotebook({ chosen, onChange, onClose }: NotebookLimitProps & DialogProps) {
  const notebooks = useNotebookRows()
  const choices = (typed: string): readonly PickerItem[] =>
    notebooks
      .filter(({ path }) => !chosen.includes(path))
      .filter(({ path }) => path.toLowerCase().includes(typed.trim().toLowerCase()))
      .map(({ path, notes }) => ({
        key: path,
        label: escapeBidi(path),
        hint: t('{count, plural, one {# note} other {# notes}}', { count: notes }),
        run: () => onChange([...chosen, path]),
      }))
  return (
    <Picker
      title={t('Limit to notebooks')}
      placeholder={t('Notebook…')}
      choices={choices}
      nothing={() => t('No notebooks found.')}
      onClose={onClose}
    />
  )
}
