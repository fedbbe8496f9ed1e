/** What the commands of src-shared/ipc/commands.ts do: one table, for the keys, the palette, the buttons and the native menu. */

import { assert } from '../../src-shared/basics/assert.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import {
  type CommandEntry,
  type CommandId,
  commands as entries,
  labelOf,
  needsOf,
} from '../../src-shared/ipc/commands.ts'
import type { Notices } from '../ui/announce.ts'
import { runWhen } from '../ui/held-keys/held-keys.ts'
import type { MenuItem } from '../ui/menu-items.ts'
import { createService } from '../ui/service.ts'

export interface Command {
  run(): void
  /** Why it cannot run now; null if it can. Asked only if what its row `needs` is there. */
  disabledReason?(): string | null
  /** Instead of its row's label: that of a toggle says what it would do. */
  label?(): string
  /** True while it can run without what its row `needs`. */
  needsNothing?(): boolean
  /** False while only the native menu lists it. */
  isOffered?(): boolean
}

export type CommandTable = { readonly [Id in CommandId]?: Command | (() => void) }

export interface Commands {
  /** False if this kind of window leaves the command out. Nothing may offer it then. */
  has(command: CommandId): boolean
  /** If the command cannot run, a notice says why. */
  run(command: CommandId): void
  labelOf(command: CommandId): string
  disabledReason(command: CommandId): string | null
  /** It cannot run yet, but `run` waits until it can. */
  isEarly(command: CommandId): boolean
}

interface CommandPorts {
  readonly notices: Pick<Notices, 'report'>
  /** These need no implementation, and never run. By default, those that only a phone has. */
  readonly leftOut?: ReadonlySet<CommandId> | undefined
  /** Why what a row needs is not there; null if it is. */
  missing(needs: NonNullable<CommandEntry['needs']>): string | null
  /** Why the command does not apply to the open note's kind; null if it does. */
  wrongKind?(command: CommandId): string | null
  /** The open note is about to be there for the commands that need it. */
  isNoteComing(): boolean
  /** Saves what is being typed in a field, so that a command for the open note finds it there. */
  commitDrafts?(): void
}

/** Throws unless the tables implement every command exactly once. */
export function createCommands(
  tables: readonly CommandTable[],
  { notices, leftOut = new Set(), missing, wrongKind, isNoteComing, commitDrafts }: CommandPorts,
): Commands {
  const find = (id: CommandId): Command => {
    if (leftOut.has(id)) return { run: () => undefined }
    const [found, ...others] = tables.flatMap((table) => table[id] ?? [])
    assert(found !== undefined && others.length === 0, `${id} is implemented exactly once`)
    return typeof found === 'function' ? { run: found } : found
  }
  const byId = Object.fromEntries(entries.map(({ id }) => [id, find(id)])) as Record<
    CommandId,
    Command
  >
  const disabledReason = (id: CommandId): string | null => {
    const needs = byId[id].needsNothing?.() ? null : needsOf(id)
    return (needs && missing(needs)) ?? wrongKind?.(id) ?? byId[id].disabledReason?.() ?? null
  }
  const isEarly = (id: CommandId): boolean =>
    (needsOf(id) === 'note' || needsOf(id) === 'text') &&
    disabledReason(id) !== null &&
    isNoteComing()
  const run = (id: CommandId): void => {
    if (needsOf(id) === 'note' && id !== 'edit.undo' && id !== 'edit.redo') commitDrafts?.()
    byId[id].run()
  }
  return {
    has: (id) => !leftOut.has(id) && (byId[id].isOffered?.() ?? true),
    run: (id) =>
      runWhen(
        () => !isEarly(id),
        () => notices.report(disabledReason(id)) && run(id),
      ),
    isEarly,
    labelOf: (id) => byId[id].label?.() ?? t(labelOf(id)),
    disabledReason,
  }
}

export interface CommandsWithKeys extends Commands {
  /** The shortcut as menus and tooltips show it. */
  keysOf(command: CommandId): string | null
  menuItem(command: CommandId): MenuItem
  /** The props of an `IconButton` that runs the command. */
  button(command: CommandId): { readonly keys: string | null; readonly onClick: () => void }
}

export function withKeys(all: Commands, keysOf: CommandsWithKeys['keysOf']): CommandsWithKeys {
  const { labelOf, run } = all
  const menuItem = (id: CommandId) => ({ label: labelOf(id), keys: keysOf(id), run: () => run(id) })
  const button = (id: CommandId) => ({ keys: keysOf(id), onClick: () => run(id) })
  return { ...all, keysOf, menuItem, button }
}

export const [useCommands, provideCommands] = createService<CommandsWithKeys>()
