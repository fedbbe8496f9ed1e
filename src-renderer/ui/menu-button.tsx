import { type ReactNode, useState } from 'react'
import { IconButton } from './button.tsx'
import { Menu } from './menu.tsx'
import type { MenuProps } from './menu-items.ts'

interface MenuButtonProps extends Pick<MenuProps, 'items'> {
  readonly label: string
  readonly heading?: string
  /** The icon. */
  readonly children: ReactNode
}

export function MenuButton({ label, heading, items, children }: MenuButtonProps) {
  const [at, setAt] = useState<DOMRect | null>(null)
  return (
    <>
      <IconButton
        label={label}
        aria-haspopup="menu"
        aria-expanded={at !== null}
        onClick={({ currentTarget }) => setAt(currentTarget.getBoundingClientRect())}
      >
        {children}
      </IconButton>
      {at === null ? null : (
        <Menu label={heading ?? null} at={at} items={items} onClose={() => setAt(null)} />
      )}
    </>
  )
}
