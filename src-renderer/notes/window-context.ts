/** What the notes' components know of the window around them. */
import { createContext } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../src-shared/ipc/commands.ts'
import { useProvided, useSelected, useStore } from '../ui/store.ts'
import { useNotes } from './notes.ts'

export interface Commands {
  run(command: CommandId): void
  /** The label for the current selection: that of a toggle says what it would do. */
  labelOf(command: CommandId): string
  /** The shortcut as menus and tooltips show it. */
  keysOf(command: CommandId): string | null
  /** Why the command cannot run now; null if it can. */
  disabledReason(command: CommandId): string | null
}

export const CommandsContext = createContext<Commands | null>(null)

export function useCommands(): Commands {
  return useProvided(CommandsContext)
}

/** Why no note can be edited; null if they can. */
export function useReadOnlyReason(): string | null {
  const isRemoved = useSelected(useNotes().status, (status) => status?.device.role === 'removed')
  return isRemoved ? t('This device was removed from the group.') : null
}

/** The name of a device, or of the author of a step; null if it is not a member. */
export type NameOf = (device: string) => string | null

export function useNameOf(): NameOf {
  const names = useStore(useNotes().deviceNames)
  return (device) => names.get(device) ?? null
}
