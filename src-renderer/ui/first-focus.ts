/**
 * Props for the control that gets a dialog's initial focus. React's `autoFocus` runs before the dialog opens, and `showModal`
 * then focuses the first control. So the control is also marked for `focusFirst`.
 */
export const first = { autoFocus: true, 'data-first': '' } as const

export function focusFirst(dialog: HTMLElement): void {
  dialog.querySelector<HTMLElement>('[data-first]')?.focus()
}
