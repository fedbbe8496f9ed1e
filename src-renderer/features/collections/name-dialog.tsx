import { useState } from 'react'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { ConfirmActions, Dialog, type DialogProps, first } from '../../ui/dialog.tsx'
import { Form } from '../../ui/form.tsx'
import '../../notes/name-dialog.css'

export interface NameRequest {
  readonly title: string
  readonly hint: string
  readonly confirmLabel: string
  readonly name?: string
  submit(name: string): Promise<Outcome<unknown, string>>
}

/** Unlike the dialog for a notebook's name, it stays open until the shell has accepted the name, and keeps no draft among the notes. */
export function CollectionNameDialog(props: DialogProps & NameRequest) {
  const { title, hint, confirmLabel, submit, onClose } = props
  const [name, setName] = useState(props.name ?? '')
  const [error, setError] = useState<string | null>(null)
  const [isBusy, setBusy] = useState(false)
  const confirm = async (): Promise<void> => {
    setBusy(true)
    const result = await submit(name).finally(() => setBusy(false))
    if (result.ok) onClose()
    else setError(result.error)
  }
  return (
    <Dialog title={title} onClose={onClose}>
      <Form onSubmit={() => !isBusy && confirm()}>
        <div className="dialog-body">
          <label className="name-field">
            {t('Name')}
            <input
              {...first}
              value={name}
              spellCheck={false}
              onFocus={(event) => event.target.select()}
              onChange={(event) => {
                setName(event.target.value)
                setError(null)
              }}
            />
          </label>
          {error === null ? <p>{hint}</p> : <p role="alert">{error}</p>}
        </div>
        <ConfirmActions label={confirmLabel} onCancel={onClose} />
      </Form>
    </Dialog>
  )
}
