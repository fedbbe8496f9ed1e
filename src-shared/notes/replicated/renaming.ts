/**
 * Renaming a notebook or a tag, as one entry of format 2. It moves the notes that have the name, and stays in the state to redirect
 * commands that were made without knowledge of it.
 *
 * [A8] A rename applies once. It redirects a command only if another device made that command before seeing the rename.
 */

import { foldCase } from '../../basics/fold.ts'
import { type DeviceId, isDeviceId } from '../../basics/ids.ts'
import { isCount, isWallTime } from '../../basics/json.ts'
import type { HeldNote } from '../evicted-text.ts'
import type { EditTags, NoteCommand, SetField } from './command.ts'
import { validateName } from './command-check.ts'
import { notebookLengthMax, tagLengthMax } from './limits.ts'

export interface NameChange {
  readonly what: 'notebook' | 'tag'
  readonly from: string
  readonly to: string
}

export interface RenameNames extends NameChange {
  readonly kind: 'names.rename'
  /** Random; identifies duplicates. */
  readonly id: string
  readonly client: DeviceId
  /** ISO 8601 UTC. */
  readonly at: string
}

/** An applied rename. */
export interface Rename extends NameChange {
  readonly id: string
  readonly client: DeviceId
  readonly index: number
}

const lengthsMax = { notebook: notebookLengthMax, tag: tagLengthMax } as const

export function validateNameChange({ what, from, to }: NameChange): string | null {
  const lengthMax = lengthsMax[what]
  return (
    validateName(from, 'the old name', lengthMax) ?? validateName(to, 'the new name', lengthMax)
  )
}

/** Ignores case by a fixed table, as every member must. The dotless ı is a letter of its own. */
function equalIgnoringCase(one: string, other: string): boolean {
  const fold = (name: string) => name.split('ı').map(foldCase).join('ı')
  return one === other || fold(one) === fold(other)
}

/** The new form of `from` or of a name nested in it; any other name is returned unchanged. */
export function nameAfterRename(
  name: string,
  { from, to }: Pick<NameChange, 'from' | 'to'>,
  isSame = equalIgnoringCase,
): string {
  const depth = from.split('/').length
  const parts = name.split('/')
  return isSame(parts.slice(0, depth).join('/'), from)
    ? [to, ...parts.slice(depth)].join('/')
    : name
}

/** Follows the renames in order. A name that would become too long stays as it is. */
function follow(name: string, what: NameChange['what'], renames: readonly NameChange[]): string {
  return renames.reduce((before, rename) => {
    const after = rename.what === what ? nameAfterRename(before, rename) : before
    return after.length > lengthsMax[what] ? before : after
  }, name)
}

/** `seen`: the log index of the last rename that the device knew of; 0: none. */
export function unseenRenames(
  renames: readonly Rename[],
  client: DeviceId,
  seen: number,
): readonly Rename[] {
  return renames.filter((rename) => rename.index > seen && rename.client !== client)
}

/** The command as its author would have made it after these renames. */
export function redirectCommand(command: NoteCommand, renames: readonly NameChange[]): NoteCommand {
  if (renames.length === 0) return command
  const tags = (names: readonly string[]) => names.map((name) => follow(name, 'tag', renames))
  switch (command.kind) {
    case 'note.create': {
      const { notebook } = command.fields
      const fields =
        typeof notebook === 'string'
          ? { ...command.fields, notebook: follow(notebook, 'notebook', renames) }
          : command.fields
      return { ...command, fields, tags: tags(command.tags) }
    }
    case 'note.set':
      if (command.field !== 'notebook' || typeof command.value !== 'string') return command
      return { ...command, value: follow(command.value, 'notebook', renames) }
    case 'note.tags':
      return { ...command, add: tags(command.add), remove: tags(command.remove) }
    default:
      return command
  }
}

/** A rename follows renames of its parents. Of two renames of the same name, the first wins. */
export function redirectRename(change: NameChange, renames: readonly NameChange[]): NameChange {
  return renames.reduce((before, rename) => {
    const { what, from, to } = before
    const renameIfNested = (name: string) =>
      equalIgnoringCase(name, rename.from) ? name : follow(name, what, [rename])
    return { what, from: renameIfNested(from), to: renameIfNested(to) }
  }, change)
}

/** The command that records the rename in a note's history; null if the note does not have the name. */
export function moveOf(note: HeldNote, rename: RenameNames): SetField | EditTags | null {
  const header = { noteId: note.id, client: rename.client, seq: 1, at: rename.at }
  if (rename.what === 'tag') {
    const renameTag = (tag: string) => follow(tag, 'tag', [rename])
    const remove = note.tags.filter((tag) => renameTag(tag) !== tag)
    if (remove.length === 0) return null
    return { kind: 'note.tags', ...header, add: remove.map(renameTag), remove }
  }
  const { notebook } = note.fields
  if (typeof notebook !== 'string') return null
  const value = follow(notebook, 'notebook', [rename])
  if (value === notebook) return null
  return { kind: 'note.set', ...header, field: 'notebook', merge: 'last', value }
}

export function renameToTuple({ id, client, index, what, from, to }: Rename): readonly unknown[] {
  return [id, client, index, what, from, to]
}

/** Null if malformed. */
export function renameFromTuple(value: unknown): Rename | null {
  if (!Array.isArray(value) || value.length !== 6) return null
  const common = commonFields(value)
  const index: unknown = value[2]
  return common !== null && isCount(index) ? { ...common, index } : null
}

/** `fields`: the command's tuple without its kind. Null if malformed. */
export function renameCommandFrom(fields: readonly unknown[]): RenameNames | null {
  const common = fields.length === 6 ? commonFields(fields) : null
  const at = fields[2]
  return common !== null && isWallTime(at) ? { kind: 'names.rename', ...common, at } : null
}

function commonFields(fields: readonly unknown[]): Omit<Rename, 'index'> | null {
  const [id, client, , what, from, to] = fields
  if (typeof id !== 'string' || !/^[0-9a-f]{16}$/.test(id)) return null
  if (typeof client !== 'string' || !isDeviceId(client)) return null
  if (typeof from !== 'string' || typeof to !== 'string') return null
  return what === 'notebook' || what === 'tag' ? { id, client, what, from, to } : null
}
