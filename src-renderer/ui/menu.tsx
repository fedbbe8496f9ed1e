import { Check } from 'lucide-react'
import { type KeyboardEvent, useEffect, useLayoutEffect, useRef } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import './menu.css'

export interface MenuItem {
  readonly key: string
  readonly label: string
  readonly keys: string | null
  /** Present if the items are alternatives. */
  readonly isChecked?: boolean
  /** A line parts it from the item above. */
  readonly startsGroup?: boolean
}

interface MenuProps {
  /** Names the menu's target if that is not obvious. */
  readonly label: string | null
  /** In the window, in CSS pixels. */
  readonly at: { readonly x: number; readonly y: number }
  readonly items: readonly MenuItem[]
  readonly onChoose: (key: string) => void
  readonly onClose: () => void
}

/** A context menu. It restores the previous focus when it closes. */
export function Menu({ label, at, items, onChoose, onClose }: MenuProps) {
  const box = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const menu = box.current
    if (menu === null) return
    const before = document.activeElement
    const { width, height } = menu.getBoundingClientRect()
    menu.style.left = `${Math.max(4, Math.min(at.x, innerWidth - width - 4))}px`
    menu.style.top = `${Math.max(4, Math.min(at.y, innerHeight - height - 4))}px`
    menu.querySelector('button')?.focus()
    return () => {
      if (before instanceof HTMLElement && before.isConnected) before.focus()
    }
  }, [at])
  useEffect(() => {
    const outside = (event: MouseEvent): void => {
      if (!box.current?.contains(event.target as Node)) onClose()
    }
    window.addEventListener('mousedown', outside, { capture: true })
    window.addEventListener('blur', onClose)
    return () => {
      window.removeEventListener('mousedown', outside, { capture: true })
      window.removeEventListener('blur', onClose)
    }
  }, [onClose])
  const keys = (event: KeyboardEvent): void => {
    const all = [...(box.current?.querySelectorAll('button') ?? [])]
    const here = all.indexOf(document.activeElement as HTMLButtonElement)
    const to = { ArrowDown: here + 1, ArrowUp: here - 1, Home: 0, End: -1 }[event.key]
    if (to !== undefined) all.at(to % all.length)?.focus()
    else if (event.key === 'Escape' || event.key === 'Tab') onClose()
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <div
      ref={box}
      className="menu"
      role="menu"
      aria-label={label ?? t('Actions')}
      tabIndex={-1}
      onKeyDown={keys}
    >
      {label === null ? null : (
        <p className="menu-label" aria-hidden="true">
          {label}
        </p>
      )}
      {items.map((item) => (
        <button
          key={item.key}
          type="button"
          {...(item.isChecked === undefined
            ? { role: 'menuitem' }
            : { role: 'menuitemradio', 'aria-checked': item.isChecked })}
          className={item.startsGroup ? 'starts-group' : undefined}
          tabIndex={-1}
          onClick={() => {
            onClose()
            onChoose(item.key)
          }}
        >
          {item.label}
          {item.isChecked ? <Check size={15} aria-hidden /> : null}
          {item.keys === null ? null : <kbd>{item.keys}</kbd>}
        </button>
      ))}
    </div>
  )
}
