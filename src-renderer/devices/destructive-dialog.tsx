import { type SubmitEvent, useEffect, useId, useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { DestructiveAction } from '../../src-shared/ipc/contract.ts'
import { Button } from '../ui/button.tsx'
import { Dialog, DialogActions } from '../ui/dialog.tsx'
import { first } from '../ui/first-focus.ts'
import { richText } from '../ui/rich-text.tsx'

/** The result of an action, with a message for the user. */
export type Done =
  | { readonly kind: 'done'; readonly message: string }
  | { readonly kind: 'refused'; readonly message: string }

interface DestructiveDialogProps {
  readonly title: string
  /** Label of the confirm button. */
  readonly confirmLabel: string
  /** Its label while the action runs. */
  readonly busy: string
  readonly loadConsequences: () => Promise<DestructiveAction>
  readonly run: (confirm: string) => Promise<Done>
  readonly onClose: () => void
}

/** Confirms an irreversible action: lists the consequences and requires the user to type the device's name. */
export function DestructiveDialog({
  title,
  confirmLabel,
  busy,
  loadConsequences,
  run,
  onClose,
}: DestructiveDialogProps) {
  const [would, setWould] = useState<DestructiveAction | null>(null)
  const [typed, setTyped] = useState('')
  const [isBusy, setBusy] = useState(false)
  const [done, setDone] = useState<Done | null>(null)
  // biome-ignore lint/correctness/useExhaustiveDependencies: asked once, when it opens.
  useEffect(() => {
    let isCurrent = true
    void loadConsequences().then((response) => {
      if (isCurrent) setWould(response)
    })
    return () => {
      isCurrent = false
    }
  }, [])
  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault()
    if (disabledReason(would, typed, isBusy) !== null) return
    setBusy(true)
    setDone(await run(typed))
    setBusy(false)
  }
  const isOver = done?.kind === 'done'
  return (
    <Dialog title={title} onClose={onClose}>
      <form onSubmit={(event) => void submit(event)}>
        <div className="dialog-body" role="status" aria-live="polite">
          {would === null ? <p>{t('Checking…')}</p> : null}
          {isOver ? (
            <p className="drastic-done">{done.message}</p>
          ) : (
            <ul className="consequences">
              {would?.lines.map((line) => (
                <li key={line}>{line}</li>
              ))}
            </ul>
          )}
          {done?.kind === 'refused' ? <p className="problem">{done.message}</p> : null}
        </div>
        {would?.allowed === true && !isOver ? (
          <ConfirmField name={would.confirm} value={typed} onChange={setTyped} />
        ) : null}
        <DialogActions>
          <Button {...(would?.allowed === true && !isOver ? {} : first)} onClick={onClose}>
            {isOver ? t('Done') : t('Cancel')}
          </Button>
          {isOver ? null : (
            <Button type="submit" variant="danger" blocked={disabledReason(would, typed, isBusy)}>
              {isBusy ? busy : confirmLabel}
            </Button>
          )}
        </DialogActions>
      </form>
    </Dialog>
  )
}

interface ConfirmFieldProps {
  readonly name: string
  readonly value: string
  readonly onChange: (value: string) => void
}

function ConfirmField({ name, value, onChange }: ConfirmFieldProps) {
  const id = useId()
  return (
    <div className="confirm-field">
      <label htmlFor={id}>
        {richText('To confirm, type the name of this device: {name}', {
          name: <strong>{name}</strong>,
        })}
      </label>
      <input
        id={id}
        value={value}
        spellCheck={false}
        autoComplete="off"
        {...first}
        onChange={(event) => onChange(event.target.value)}
      />
    </div>
  )
}

function disabledReason(
  would: DestructiveAction | null,
  typed: string,
  isBusy: boolean,
): string | null {
  if (isBusy || would === null) return t('Please wait.')
  if (!would.allowed) return would.lines.at(-1) ?? t('This isn’t possible right now.')
  const isSame = typed.normalize().trim() === would.confirm.normalize().trim()
  return isSame ? null : t('Type {name} first.', { name: would.confirm })
}
