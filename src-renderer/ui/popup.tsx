import { Popover } from '@base-ui/react/popover'
import { type ReactNode, useLayoutEffect, useMemo, useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { DialogProps } from './dialog.tsx'
import { focusedElement } from './held-keys/holding-field.ts'
import { useClosedByBack } from './overlays.ts'
import { returnFocus } from './return-focus.ts'
import './popup.css'

interface PopupProps extends DialogProps {
  readonly label: string
  /** What it stands beside. */
  readonly at: DOMRectInit
  readonly children: ReactNode
}

function focusFirst(popup: HTMLElement | null): void {
  const first = popup?.querySelector<HTMLElement>('[data-first]') ?? popup
  first?.focus({ preventScroll: true })
}

/** A small modal dialog beside what it changes. It is a `dialog` element, so that no command acts behind it. */
export function Popup({ label, at, onClose, children }: PopupProps) {
  const [container, setContainer] = useState<HTMLElement | null>(null)
  const anchor = useMemo(() => ({ getBoundingClientRect: () => DOMRect.fromRect(at) }), [at])
  useClosedByBack(onClose)
  // The focus moves in and out at once, not a frame later, so that the next key is never lost.
  useLayoutEffect(() => {
    const before = focusedElement()
    return () => returnFocus(before)
  }, [])
  return (
    <div ref={setContainer}>
      <Popover.Root open modal="trap-focus" onOpenChange={(isOpen) => isOpen || onClose()}>
        <Popover.Portal container={container}>
          <Popover.Backdrop
            className="popup-backdrop"
            onMouseDown={(event) => event.preventDefault()}
          />
          <Popover.Positioner
            className="popup-positioner"
            anchor={anchor}
            align="start"
            sideOffset={6}
            positionMethod="fixed"
            // On a phone, the page keeps clear of the notch and the keyboard.
            collisionBoundary={document.getElementById('page') ?? undefined}
            collisionAvoidance={{ side: 'shift', align: 'shift' }}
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
          </Popover.Positioner>
        </Popover.Portal>
      </Popover.Root>
    </div>
  )
}

/** Base UI keeps the focus within a popup only if it has this button. */
export function PopupCancel() {
  return <Popover.Close className="button plain">{t('Cancel')}</Popover.Close>
}
