import { type MouseEventHandler, type ReactNode, useState } from 'react'
import { IconButton } from './button.tsx'
import { Menu } from './menu.tsx'
import type { MenuProps } from './menu-items.ts'

interface MenuButtonProps {
  /** A function is asked when the menu opens. */
  readonly items: MenuProps['items'] | (() => MenuProps['items'])
  readonly blocked?: string | null
  readonly label: string
  readonly heading?: string
  readonly onMouseDown?: MouseEventHandler
  /** The icon. */
  readonly children: ReactNode
}

export function MenuButton({
  label,
  heading,
  items,
  blocked = null,
  onMouseDown,
  children,
}: MenuButtonProps) {
  const [at, setAt] = useState<DOMRect | null>(null)
  return (
    <>
      <IconButton
        label={label}
        blocked={blocked}
        aria-haspopup="menu"
        aria-expanded={at !== null}
        onMouseDown={onMouseDown}
        onClick={({ currentTarget }) => setAt(currentTarget.getBoundingClientRect())}
      >
        {children}
      </IconButton>
      {at === null ? null : (
        <Menu
          label={heading ?? null}
          at={at}
          items={typeof items === 'function' ? items() : items}
          onClose={() => setAt(null)}
        />
      )}
    </>
  )
}
