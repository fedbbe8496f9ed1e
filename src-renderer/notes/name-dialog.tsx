import type { ComponentType } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import { type DraftTarget, type SaveResult, useFieldDraft } from '../session/drafts/field-draft.ts'
import { ConfirmActions, Dialog, type DialogProps, first } from '../ui/dialog.tsx'
import { Form } from '../ui/form.tsx'

import './name-dialog.css'

export interface Naming {
  readonly title: string
  readonly label: string
  readonly name: string
  readonly confirmLabel: 'save' | 'create' | 'rename'
  /** Makes the typed text a name. Absent: it is a path of a notebook or tag. */
  readonly clean?: (typed: string) => string
  /** The part of `name` that typing replaces at first. */
  readonly selection?: readonly [from: number, to: number]
  readonly validate: (name: string) => string | null
  /** What to say if the name is in use, so that confirming merges the two. */
  readonly mergeWarning?: (name: string) => string | null
  /** Set if the name belongs to one note. Quitting then confirms the dialog; any other name is only kept, and offered. */
  readonly target?: DraftTarget
  /** May resolve to the reason why the name was refused. */
  readonly done: (name: string) => unknown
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
  const { title, label, confirmLabel, target, done, clean = cleanPath } = naming
  const validate = (name: string) => (name === '' ? t('Enter a name.') : naming.validate(name))
  const save = ({ text }: { readonly text: string }): SaveResult => {
    const name = clean(text)
    const error = validate(name)
    if (error !== null) return error
    onClose()
    if (name === naming.name && confirmLabel === 'rename') return null
    return Promise.resolve(done(name)).then((refusal) =>
      typeof refusal === 'string' ? refusal : null,
    )
  }
  const draft = useFieldDraft({
    target: () => target ?? { note: null, field: { kind: 'other', label: title } },
    key: target && JSON.stringify([target, naming.name]),
    original: naming.name,
    save: target && save,
  })
  const cancel = (): void => {
    draft.discard()
    onClose()
  }
  const typed = draft.input.value
  const name = clean(typed)
  const problem = validate(name)
  const warning = problem === null ? (naming.mergeWarning?.(name) ?? null) : null
  // Select only the last segment, so that typing keeps the parent notebook.
  const [from, to] = (typed === naming.name && naming.selection) || [
    naming.clean ? 0 : typed.lastIndexOf('/') + 1,
    typed.length,
  ]
  const labels = { save: t('Save'), create: t('Create'), rename: t('Rename') }
  return (
    <Dialog title={title} onClose={cancel}>
      <Form
        onSubmit={() => {
          if (problem !== null) return
          void (draft.text === null ? save({ text: typed }) : draft.commit(save))
        }}
      >
        <div className="dialog-body">
          <label className="name-field">
            {label}
            <input
              {...draft.input}
              spellCheck={false}
              {...first}
              onFocus={(event) => event.target.setSelectionRange(from, to)}
            />
          </label>
          {typed === '' || problem === null ? null : <p role="alert">{problem}</p>}
          {warning === null ? null : <p role="alert">{warning}</p>}
        </div>
        <ConfirmActions
          label={warning === null ? labels[confirmLabel] : t('Merge')}
          blocked={problem}
          onCancel={cancel}
        />
      </Form>
    </Dialog>
  )
}
