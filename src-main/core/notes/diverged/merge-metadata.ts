/** Merges the title, tags, fields and Trash of a note that two logs have, from their newest common version [E24]. */
import { mergeRuleOf } from '../../../../src-shared/notes/fields.ts'
import type { CreateNote, NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import {
  type NameChange,
  redirectCommand,
} from '../../../../src-shared/notes/replicated/renaming.ts'
import { authorField, broughtField } from '../../../storage/history-files/authors.ts'
import { stateAt } from '../reading/note-state.ts'
import { type Details, detailsOf, differingKeys, editsTo, keysOf, tagKey } from './details.ts'
import type { NoteSide } from './note-side.ts'

/** What one log has done to the note since the common version. */
export interface Changed {
  readonly note: Pick<Note, 'title' | 'tags' | 'fields' | 'trashed'>
  /** The commands that the other log lacks, as far as they are known. */
  readonly commands: readonly NoteCommand[]
  /** Some commands are not known. */
  readonly hasGaps?: boolean
  /** The details with which a join has created the note in this log. They stand for commands that it does not replay. */
  readonly began?: Details | null
}

/** The index of the newest command that both logs have in the same place; 0: none. */
export function lastCommonIndex(mine: NoteSide, theirs: NoteSide): number {
  const others = new Set(placesOf(theirs).map(({ key }) => key))
  const common = placesOf(mine).filter(({ key }) => others.has(key))
  return common.reduce((last, { index }) => Math.max(last, index), 0)
}

function placesOf({ note, steps }: NoteSide) {
  const commands = steps.map(({ index, command: { client, at } }) => ({ index, client, at }))
  return [...commands, ...note.recent].map(({ index, client, at }) => {
    return { index, key: `${index} ${client} ${at}` }
  })
}

/** The details at a log index; null if the history cannot tell. */
export function detailsAt({ note, frames }: NoteSide, index: number): Details | null {
  const state = index >= note.index ? note : stateAt(frames, note, index, new Set())
  return state === null || 'history' in state ? null : allDetailsOf(state)
}

/**
 * Our commands, to be repeated in their log. They keep their times, so that a second device does not bring them again. Where both
 * have changed one thing, a change that was taken back loses, and otherwise the earlier one. Two titles are listed as a conflict.
 */
export function repeatedChanges(
  ours: Changed,
  theirs: Changed,
  base: Details | null,
): readonly NoteCommand[] {
  const oursAt = lastChanges(ours)
  const theirsAt = lastChanges(theirs)
  const ourValues = allDetailsOf(ours.note)
  const theirValues = allDetailsOf(theirs.note)
  const wins = (key: string): boolean => {
    const at = theirsAt.get(key)
    if (at === undefined && !theirs.hasGaps) return true
    const isLater = (at ?? '') > (oursAt.get(key) ?? '')
    if (isLater && theirs.began && theirs.began[key] === ourValues[key]) return false
    if (base !== null && ourValues[key] === base[key]) return false
    if (base !== null && theirValues[key] === base[key]) return true
    return key === 'title' || !isLater
  }
  return ours.commands.flatMap((command): NoteCommand[] => {
    if (command.kind !== 'note.tags') return keysOf(command).every(wins) ? [command] : []
    const add = command.add.filter((tag) => wins(tagKey(tag)))
    const remove = command.remove.filter((tag) => wins(tagKey(tag)))
    return add.length + remove.length === 0 ? [] : [{ ...command, add, remove }]
  })
}

/**
 * For changes whose commands are gone, because they came in a snapshot or their versions were deleted: a difference is ours, unless a
 * known command explains it.
 */
export function untracedChanges(
  ours: Changed,
  theirs: Changed,
  header: Pick<NoteCommand, 'noteId' | 'client' | 'seq' | 'at'>,
): readonly NoteCommand[] {
  const explained = new Set([...ours.commands, ...theirs.commands].flatMap(keysOf))
  const details = allDetailsOf(ours.note)
  const keys = differingKeys(allDetailsOf(theirs.note), details).filter(
    (key) => !explained.has(key),
  )
  return editsTo(details, keys).map((edit): NoteCommand => {
    if (edit.kind === 'title')
      return { ...edit, ...header, kind: 'note.title', before: theirs.note.title }
    if (edit.kind === 'tags') return { ...edit, ...header, kind: 'note.tags' }
    if (edit.kind !== 'set') return { ...header, kind: `note.${edit.kind}` }
    return { ...edit, ...header, kind: 'note.set', merge: mergeRuleOf(edit.field) }
  })
}

/**
 * Both logs may commit one carried creation. If ours did so after `renames`, it has their new names without a command that gives them.
 * Returns such commands.
 */
export function renamesInCreation(
  mine: NoteSide | null,
  theirs: NoteSide,
  renames: readonly NameChange[],
): readonly NoteCommand[] {
  const ours = mine?.steps[0]?.command
  const other = theirs.steps[0]?.command
  if (ours?.kind !== 'note.create' || other?.kind !== 'note.create' || ours.at !== other.at)
    return []
  const renamed = redirectCommand(other, renames) as CreateNote
  const { noteId, client, seq, at } = ours
  const header = { noteId, client, seq, at }
  const commands: NoteCommand[] = []
  const value = renamed.fields.notebook ?? null
  if (value === ours.fields.notebook && value !== other.fields.notebook)
    commands.push({ ...header, kind: 'note.set', field: 'notebook', merge: 'last', value })
  const add = renamed.tags.filter((tag) => ours.tags.includes(tag) && !other.tags.includes(tag))
  const remove = other.tags.filter((tag) => !ours.tags.includes(tag) && !renamed.tags.includes(tag))
  if (remove.length > 0) commands.push({ ...header, kind: 'note.tags', add, remove })
  return commands
}

/** The time of the last change of each key. */
function lastChanges({ commands }: Changed): ReadonlyMap<string, string> {
  return new Map(commands.flatMap((command) => keysOf(command).map((key) => [key, command.at])))
}

/** A change of group sets two fields that are no edits. */
function allDetailsOf(note: Changed['note']): Details {
  return detailsOf(note, (field) => field !== authorField && field !== broughtField)
}
