export interface MenuItem {
  readonly key: string
  readonly label: string
  readonly keys: string | null
  /** Present if the items are alternatives. */
  readonly isChecked?: boolean
  /** A line parts it from the item above. */
  readonly startsGroup?: boolean
}

export interface MenuProps {
  /** Names the menu's target if that is not obvious. */
  readonly label: string | null
  /** A point or a box in the window, in CSS pixels. */
  readonly at: DOMRectInit
  readonly items: readonly MenuItem[]
  readonly onChoose: (key: string) => void
  readonly onClose: () => void
}
