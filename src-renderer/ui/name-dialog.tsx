import { type ComponentType, useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import { Button } from './button.tsx'
import { Dialog, DialogActions, type DialogProps, first } from './dialog.tsx'

import './name-dialog.css'

export interface Naming {
  readonly title: string
  readonly label: string
  readonly name: string
  readonly confirmLabel: 'save' | 'create' | 'rename'
  /** Makes the typed text a name. Absent: it is a path of a notebook or tag. */
  readonly clean?: (typed: string) => string
  readonly validate: (name: string) => string | null
  /** What to say if the name is in use, so that confirming merges the two. */
  readonly mergeWarning?: (name: string) => string | null
  readonly done: (name: string) => void
}

function cleanPath(typed: string): string {
  return typed
    .replace(/^#+/, '')
    .split('/')
    .map((part) => part.replace(/\s+/g, ' ').trim())
    .filter((part) => part !== '')
    .join('/')
}

/** A dialog that asks for a name. */
export function nameDialog(naming: Naming): ComponentType<DialogProps> {
  return (props) => <NameDialog {...props} naming={naming} />
}

function NameDialog({ naming, onClose }: DialogProps & { readonly naming: Naming }) {
  const { title, label, confirmLabel, validate, done } = naming
  const [typed, setTyped] = useState(naming.name)
  const name = (naming.clean ?? cleanPath)(typed)
  const problem = name === '' ? t('Enter a name.') : validate(name)
  const warning = problem === null ? (naming.mergeWarning?.(name) ?? null) : null
  const labels = { save: t('Save'), create: t('Create'), rename: t('Rename') }
  return (
    <Dialog title={title} onClose={onClose}>
      <form
        onSubmit={(event) => {
          event.preventDefault()
          if (problem !== null) return
          onClose()
          if (name !== naming.name || confirmLabel !== 'rename') done(name)
        }}
      >
        <div className="dialog-body">
          <label className="name-field">
            {label}
            <input
              value={typed}
              spellCheck={false}
              {...first}
              // Select only the last segment, so that typing keeps the parent notebook.
              onFocus={(event) =>
                event.target.setSelectionRange(
                  naming.clean ? 0 : typed.lastIndexOf('/') + 1,
                  typed.length,
                )
              }
              onChange={(event) => setTyped(event.target.value)}
            />
          </label>
          {typed === '' || problem === null ? null : <p role="alert">{problem}</p>}
          {warning === null ? null : <p role="alert">{warning}</p>}
        </div>
        <DialogActions>
          <Button onClick={onClose}>{t('Cancel')}</Button>
          <Button variant="main" type="submit" blocked={problem}>
            {warning === null ? labels[confirmLabel] : t('Merge')}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  )
}
