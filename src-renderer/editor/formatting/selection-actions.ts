import { Facet } from '@codemirror/state'
import type { LucideIcon } from 'lucide-react'
import type { DefaultShortcut } from '../../ui/changed-shortcuts.ts'

export interface SelectionAction {
  readonly label: string
  readonly Icon: LucideIcon
  readonly keys: DefaultShortcut
  readonly run: () => boolean
}

/** The buttons that features add to the toolbar of a selection. */
export const selectionActions = Facet.define<SelectionAction>()
