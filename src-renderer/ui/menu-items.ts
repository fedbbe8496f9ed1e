import type { ReactNode } from 'react'

export interface MenuItem {
  readonly label: string
  /** Needed where two items may have the same label. */
  readonly key?: string
  /** A second line. */
  readonly detail?: ReactNode
  readonly keys?: string | null
  /** Present if the items are alternatives. */
  readonly isChecked?: boolean
  /** Present if the item is a switch. */
  readonly isOn?: boolean
  readonly isDisabled?: boolean
  /** A line parts it from the item above. */
  readonly startsGroup?: boolean
  readonly run: () => void
}

export interface MenuProps {
  /** Names the menu's target if that is not obvious. */
  readonly label: string | null
  /** A point or a box in the window, in CSS pixels. */
  readonly at: DOMRectInit
  readonly items: readonly MenuItem[]
  readonly onClose: () => void
}
