import { Menu } from '@base-ui/react/menu'
import { Check } from 'lucide-react'
import { Fragment, useLayoutEffect, useMemo, useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import { focusedElement } from './held-keys/holding-field.ts'
import type { MenuProps } from './menu-items.ts'
import { useClosedByBack } from './overlays.ts'
import { returnFocus } from './return-focus.ts'

function focusFirstItem(popup: HTMLElement | null): void {
  popup?.querySelector<HTMLElement>('.menu-item')?.focus({ preventScroll: true })
}

export function MenuPopup({ label, at, items, onClose }: MenuProps) {
  const [container, setContainer] = useState<HTMLElement | null>(null)
  const anchor = useMemo(() => ({ getBoundingClientRect: () => DOMRect.fromRect(at) }), [at])
  useClosedByBack(onClose)
  // The focus moves in and out at once, not a frame later, so that the next key is never lost.
  useLayoutEffect(() => {
    const before = focusedElement()
    return () => {
      returnFocus(before)
    }
  }, [])
  return (
    <div ref={setContainer} className="menu-host">
      <Menu.Root open modal={false} onOpenChange={(isOpen) => isOpen || onClose()}>
        <Menu.Portal container={container}>
          <Menu.Positioner
            className="menu-positioner"
            anchor={anchor}
            align="start"
            positionMethod="fixed"
            // With too little room on either side, it moves over its anchor in place of scrolling.
            sticky
            // On a phone, the page keeps clear of the notch and the keyboard.
            collisionBoundary={document.getElementById('page') ?? undefined}
          >
            <Menu.Popup
              ref={focusFirstItem}
              className="menu"
              aria-label={label ?? t('Actions')}
              finalFocus={false}
              onKeyDown={(event) => {
                if (event.key !== 'Tab' && event.key !== 'Escape') return
                event.preventDefault()
                event.stopPropagation()
                onClose()
              }}
            >
              {label === null ? null : (
                <p className="menu-label" aria-hidden="true">
                  {label}
                </p>
              )}
              {items.map((item) => (
                <Fragment key={item.key ?? item.label}>
                  {item.startsGroup ? <Menu.Separator className="menu-separator" /> : null}
                  <Menu.Item
                    className="menu-item"
                    closeOnClick={false}
                    disabled={item.isDisabled}
                    {...(item.isChecked === undefined
                      ? {}
                      : { role: 'menuitemradio', 'aria-checked': item.isChecked })}
                    {...(item.isOn === undefined
                      ? {}
                      : { role: 'menuitemcheckbox', 'aria-checked': item.isOn })}
                    onClick={() => {
                      onClose()
                      item.run()
                    }}
                  >
                    {item.detail === undefined ? (
                      item.label
                    ) : (
                      <span className="menu-lines">
                        <span>{item.label}</span>{' '}
                        <span className="menu-detail truncated" dir="auto">
                          {item.detail}
                        </span>
                      </span>
                    )}
                    {item.isChecked || item.isOn ? <Check size={15} aria-hidden /> : null}
                    {item.keys ? <kbd>{item.keys}</kbd> : null}
                  </Menu.Item>
                </Fragment>
              ))}
            </Menu.Popup>
          </Menu.Positioner>
        </Menu.Portal>
      </Menu.Root>
    </div>
  )
}
