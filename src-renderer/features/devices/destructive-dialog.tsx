import { type ReactNode, useId, useState } from 'react'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type { Text } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useCall } from '../../bridge/use-call.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogActions, type DialogProps, first } from '../../ui/dialog.tsx'
import { Form } from '../../ui/form.tsx'
import { richText } from '../../ui/rich-text.tsx'
import { ConsequenceList, consequencesOf, LineList, notAllowedReason } from './consequences.tsx'

interface DestructiveDialogProps extends DialogProps {
  readonly title: string
  /** The title once the action has succeeded. */
  readonly doneTitle?: string
  /** Label of the confirm button. */
  readonly confirmLabel: string
  /** Its label while the action runs. */
  readonly busy: string
  readonly preview: 'devices/recovering' | 'devices/erasing'
  /** What to list, given the lines of `preview`. A refusal is listed as it is. */
  readonly lines?: (given: readonly Text[]) => readonly Text[]
  /** Either outcome is for the user to read. */
  readonly run: (confirm: string) => Promise<Outcome<ReactNode, string>>
  readonly onBack?: (() => void) | undefined
}

/** Confirms an irreversible action: lists the consequences and requires the user to type the device's name. */
export function DestructiveDialog(props: DestructiveDialogProps) {
  const {
    title,
    doneTitle = t('Done'),
    confirmLabel,
    busy,
    preview,
    lines,
    run,
    onBack,
    onClose,
  } = props
  const consequences = consequencesOf(useCall(preview, null))
  const [typed, setTyped] = useState('')
  const [isBusy, setBusy] = useState(false)
  const [result, setResult] = useState<Outcome<ReactNode, string> | null>(null)
  const fieldId = useId()
  const name = consequences?.confirm ?? ''
  const isTyped = typed.normalize().trim() === name.normalize().trim()
  const blocked = isBusy
    ? t('Please wait.')
    : (notAllowedReason(consequences) ?? (isTyped ? null : t('Type {name} first.', { name })))
  const submit = async (): Promise<void> => {
    if (blocked !== null) return
    setBusy(true)
    setResult(await run(typed))
    setBusy(false)
  }
  const isDone = result?.ok === true
  const hasField = consequences?.allowed === true && !isDone
  const explanation =
    consequences?.allowed && lines ? (
      <LineList lines={lines(consequences.linesI18n ?? consequences.lines)} />
    ) : (
      <ConsequenceList of={consequences} />
    )
  return (
    <Dialog title={isDone ? doneTitle : title} onClose={onClose}>
      <Form className="long-form" onSubmit={submit}>
        <div className="dialog-body" role="status" aria-live="polite">
          {isDone ? result.value : explanation}
          {result?.ok === false ? <p className="problem">{result.error}</p> : null}
        </div>
        {hasField ? (
          <div className="confirm-field">
            <label htmlFor={fieldId}>
              {richText('To confirm, type the name of this device: {name}', {
                name: <strong>{name}</strong>,
              })}
            </label>
            <input
              id={fieldId}
              value={typed}
              spellCheck={false}
              autoComplete="off"
              {...first}
              onChange={(event) => setTyped(event.target.value)}
            />
          </div>
        ) : null}
        <DialogActions>
          {onBack === undefined || isBusy || isDone ? null : (
            <Button onClick={onBack}>{t('Back')}</Button>
          )}
          <Button {...(hasField ? {} : first)} onClick={onClose}>
            {isDone ? t('Done') : t('Cancel')}
          </Button>
          {isDone ? null : (
            <Button type="submit" variant="danger" blocked={blocked}>
              {isBusy ? busy : confirmLabel}
            </Button>
          )}
        </DialogActions>
      </Form>
    </Dialog>
  )
}
