import { Popover } from '@base-ui/react/popover'
import { type ReactNode, useLayoutEffect, useMemo, useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { DialogProps } from './dialog.tsx'
import { focusedElement } from './held-keys/holding-field.ts'
import { useClosedByBack } from './overlays.ts'
import { returnFocus } from './return-focus.ts'
import './popup.css'

interface AnchoredProps extends Popover.Positioner.Props {
  /** The height that must be free below. It then chooses the side in place of the child's height, which may change while it is open. */
  readonly roomMin?: string
  /** Makes it modal, and is called on Escape and on a press outside. Without it, keys and focus are left to the caller. */
  readonly onDismiss?: () => void
}

/** Places its child below `anchor`, or above if there is no room, and keeps it within the window. */
export function Anchored({ roomMin, onDismiss, ...placement }: AnchoredProps) {
  const [container, setContainer] = useState<HTMLElement | null>(null)
  const onOpenChange = (_isOpen: boolean, details: Popover.Root.ChangeEventDetails): void => {
    if (onDismiss !== undefined) return onDismiss()
    details.cancel()
    details.allowPropagation()
  }
  return (
    <div ref={setContainer} className="popup-host">
      <Popover.Root open modal={onDismiss ? 'trap-focus' : false} onOpenChange={onOpenChange}>
        <Popover.Portal container={container}>
          {onDismiss ? (
            <Popover.Backdrop
              className="popup-backdrop"
              onMouseDown={(event) => event.preventDefault()}
            />
          ) : null}
          <Popover.Positioner
            className="popup-positioner"
            style={{ height: roomMin }}
            align="start"
            sideOffset={6}
            positionMethod="fixed"
            // On a phone, the page keeps clear of the notch and the keyboard.
            collisionBoundary={document.getElementById('page') ?? undefined}
            collisionAvoidance={{ align: 'shift', fallbackAxisSide: 'none' }}
            {...placement}
          />
        </Popover.Portal>
      </Popover.Root>
    </div>
  )
}

interface PopupProps extends DialogProps {
  readonly label: string
  /** What it stands beside. */
  readonly at: DOMRectInit
  readonly children: ReactNode
}

export function focusFirst(popup: HTMLElement | null): void {
  const first = popup?.querySelector<HTMLElement>('[data-first]') ?? popup
  first?.focus({ preventScroll: true })
}

/** A small modal dialog beside what it changes. It is a `dialog` element, so that no command acts behind it. */
export function Popup({ label, at, onClose, children }: PopupProps) {
  const anchor = useMemo(() => ({ getBoundingClientRect: () => DOMRect.fromRect(at) }), [at])
  useClosedByBack(onClose)
  // The focus moves in and out at once, not a frame later, so that the next key is never lost.
  useLayoutEffect(() => {
    const before = focusedElement()
    return () => returnFocus(before)
  }, [])
  return (
    <Anchored
      anchor={anchor}
      collisionAvoidance={{ side: 'shift', align: 'shift' }}
      onDismiss={onClose}
    >
      <Popover.Popup
        ref={focusFirst}
        render={<dialog open />}
        className="popup"
        aria-label={label}
        initialFocus={false}
        finalFocus={false}
      >
        {children}
      </Popover.Popup>
    </Anchored>
  )
}

/** Base UI keeps the focus within a popup only if it has this button. */
export function PopupCancel() {
  return <Popover.Close className="button plain">{t('Cancel')}</Popover.Close>
}
