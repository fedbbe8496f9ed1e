import { X } from 'lucide-react'
import {
  type ComponentProps,
  type PropsWithChildren,
  type ReactNode,
  useEffect,
  useId,
  useRef,
} from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import { Button, classes, IconButton } from './button.tsx'
import { isComposingKey } from './composing-keys.ts'
import { focusedElement } from './held-keys/holding-field.ts'
import { formatShortcut } from './keys.ts'
import { useClosedByBack } from './overlays.ts'
import { returnFocus } from './return-focus.ts'
import { createStore } from './store.ts'
import './dialog.css'

/** How many dialogs are open. */
export const openDialogs = createStore(0)

/**
 * Props for the control that gets a dialog's initial focus. React's `autoFocus` runs before the dialog opens, and `showModal`
 * then focuses the first control. So the control is also marked, and focused again afterwards.
 */
export const first = { autoFocus: true, 'data-first': '' } as const

export interface DialogProps {
  readonly onClose: () => void
}

interface FrameProps extends DialogProps {
  readonly title: string
  /** Position and width: `top` for pickers, `side` for reading beside the note, `wide` for comparisons, `full` in place of the window. */
  readonly placement?: 'middle' | 'top' | 'side' | 'wide' | 'full'
  /** On a phone it has the whole screen. */
  readonly fillsPhone?: boolean
  readonly children: ReactNode
  /** Keeps the title for screen readers only. */
  readonly bare?: boolean
  /** Called before `onClose`. */
  readonly onEscape?: () => void
}

/** A native modal dialog: it traps the focus, closes on Escape and restores the focus. */
export function Dialog({
  title,
  placement = 'middle',
  fillsPhone,
  onClose,
  onEscape,
  children,
  bare,
}: FrameProps) {
  const box = useRef<HTMLDialogElement>(null)
  const heading = useId()
  useClosedByBack(onClose)
  useEffect(() => {
    const dialog = box.current
    if (dialog === null || dialog.open) return
    const before = focusedElement()
    dialog.showModal()
    openDialogs.set(openDialogs.get() + 1)
    dialog.querySelector<HTMLElement>('[data-first]')?.focus()
    return () => {
      dialog.close()
      openDialogs.set(openDialogs.get() - 1)
      returnFocus(before)
    }
  }, [])
  return (
    <dialog
      ref={box}
      className={classes('dialog', placement, fillsPhone && 'fills-phone')}
      aria-labelledby={heading}
      onCancel={(event) => {
        // React passes it on from a dialog or a file picker inside this one.
        if (event.target !== event.currentTarget) return
        event.preventDefault()
        onClose()
      }}
      onKeyDown={({ key, nativeEvent }) => {
        if (key === 'Escape' && !isComposingKey(nativeEvent)) onEscape?.()
      }}
      onMouseDown={(event) => {
        if (event.target === event.currentTarget) onClose()
      }}
    >
      <div className="dialog-content">
        <header className={bare ? 'visually-hidden' : 'dialog-head'}>
          <h2 id={heading}>{title}</h2>
          {bare ? null : (
            <IconButton label={t('Close')} keys={formatShortcut('Escape')} onClick={onClose}>
              <X size={17} aria-hidden />
            </IconButton>
          )}
        </header>
        {children}
      </div>
    </dialog>
  )
}

export function DialogActions({ children }: { readonly children: ReactNode }) {
  return <div className="dialog-actions">{children}</div>
}

type MainButtonProps = Omit<ComponentProps<typeof Button>, 'children'>

interface ConfirmActionsProps extends MainButtonProps {
  readonly label: string
  readonly cancelLabel?: string
  readonly onCancel: () => void
}

/** Cancel and the main button, which gets the other props. Without `onClick` it submits its form. */
export function ConfirmActions({ label, cancelLabel, onCancel, ...button }: ConfirmActionsProps) {
  return (
    <DialogActions>
      <Button onClick={onCancel}>{cancelLabel ?? t('Cancel')}</Button>
      <Button variant="main" type={button.onClick ? 'button' : 'submit'} {...button}>
        {label}
      </Button>
    </DialogActions>
  )
}

/** `children`, and then the button Done, which gets the other props. */
export function DoneActions({ children, ...button }: PropsWithChildren<MainButtonProps>) {
  return (
    <DialogActions>
      {children}
      <Button variant="main" {...button}>
        {t('Done')}
      </Button>
    </DialogActions>
  )
}
