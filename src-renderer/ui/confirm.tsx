import type { ReactNode } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import { Button } from './button.tsx'
import { Dialog, DialogActions, type DialogProps, first } from './dialog.tsx'

interface ConfirmProps extends DialogProps {
  readonly title: string
  readonly children: ReactNode
  /** Label of the confirm button: names the action, never "OK". */
  readonly confirmLabel: string
  readonly destroys?: boolean
  readonly blocked?: string | null
  /** Called after `onClose`, unless `staysOpen`. */
  readonly onConfirm: () => void
  readonly staysOpen?: boolean
}

/** A confirmation dialog. For a destructive action, Cancel has the initial focus. */
export function Confirm(props: ConfirmProps) {
  const { title, children, confirmLabel, destroys, blocked = null, onClose } = props
  const confirm = (): void => {
    if (!props.staysOpen) onClose()
    props.onConfirm()
  }
  return (
    <Dialog title={title} onClose={onClose}>
      <div className="dialog-body">{children}</div>
      <DialogActions>
        <Button {...(destroys ? first : {})} onClick={onClose}>
          {t('Cancel')}
        </Button>
        <Button
          {...(destroys ? {} : first)}
          variant={destroys ? 'danger' : 'main'}
          blocked={blocked}
          onClick={confirm}
        >
          {confirmLabel}
        </Button>
      </DialogActions>
    </Dialog>
  )
}
