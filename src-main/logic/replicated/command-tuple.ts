/**
 * A command as a JSON array: compact (about 120 bytes for a burst of typing) and readable in a dump. Part of the format and of
 * the hash chains, so the meaning of a tuple must never change.
 */
import { type DeviceId, isDeviceId, isNoteId, type NoteId } from '../../../src-shared/basics/ids.ts'
import { isCount, isWallTime } from '../../../src-shared/basics/json.ts'
import type { FileCommand } from '../../../src-shared/files/command.ts'
import type {
  ChangeNote,
  CreateNote,
  MergedFrom,
  NoteCommand,
  Resolution,
  ReviewChoice,
} from '../../../src-shared/notes/replicated/command.ts'
import {
  isFieldName,
  isFieldValue,
  isMergeRule,
  readFieldMap,
} from '../../../src-shared/notes/replicated/field-map.ts'
import type { Origin } from '../../../src-shared/notes/replicated/note.ts'
import { parseChanges } from '../../../src-shared/notes/replicated/splice.ts'
import { fileCommandFrom, fileCommandToTuple } from './files/codec.ts'
import type { DeviceCommand } from './members/command.ts'
import { isMaxVoters } from './members/context.ts'

export type Command = NoteCommand | DeviceCommand | FileCommand

export function isNoteCommand(command: Command): command is NoteCommand {
  return 'noteId' in command
}

export function isFileCommand(command: DeviceCommand | FileCommand): command is FileCommand {
  return command.kind === 'files.add' || command.kind === 'files.mark'
}

export type CommandTuple = readonly [string, ...unknown[]]

export function commandToTuple(command: Command): CommandTuple {
  if (!isNoteCommand(command) && isFileCommand(command)) return fileCommandToTuple(command)
  if (command.kind === 'device.reads') return ['reads', command.client, command.reads, command.at]
  if (command.kind === 'device.voters') {
    return ['voters', command.maxVoters, command.base, command.client, command.at]
  }
  if (command.kind === 'device.rename') {
    return ['rename', command.id, command.name, command.base, command.client, command.at]
  }
  const { noteId, client, seq, at } = command
  const header = (kind: string, ...rest: readonly unknown[]): CommandTuple => [
    kind,
    noteId,
    client,
    seq,
    at,
    ...rest,
  ]
  switch (command.kind) {
    case 'note.create': {
      const { title, body, tags, fields, origin } = command
      const from = origin === null ? null : originToTuple(origin)
      return header('create', title, body, tags, fields, from, ...datesOf(command))
    }
    case 'note.origin':
      return header('origin', originToTuple(command.origin))
    case 'note.change':
      return header('change', command.base, command.changes, ...conflictFieldsOf(command))
    case 'note.title':
      return header('title', command.title, command.before)
    case 'note.resolve':
      return header('resolve', command.receipt, command.as)
    case 'note.forget':
      return header('forget', command.before, command.text)
    case 'note.set':
      return header('set', command.field, command.merge, command.value)
    case 'note.dates':
      return header('dates', ...datesOf(command))
    case 'note.tags':
      return header('tags', command.add, command.remove)
    case 'note.trash':
      return header('trash')
    case 'note.restore':
      return header('restore')
    case 'note.purge':
      return header('purge')
  }
}

export function originToTuple({ path, bom, imported }: Origin): readonly unknown[] {
  const { source, text, rev, changes } = imported
  return [path, bom, source, text, rev, ...(changes === undefined ? [] : [changes])]
}

type Dates = Pick<CreateNote, 'createdAt' | 'updatedAt'>

/** Empty if neither date is given. */
function datesOf({ createdAt, updatedAt }: Dates): readonly unknown[] {
  return (createdAt ?? updatedAt) === undefined ? [] : [createdAt ?? null, updatedAt ?? null]
}

/** The optional conflict record and resolution; usually empty. */
function conflictFieldsOf({ receipt: conflict, resolves }: ChangeNote): readonly unknown[] {
  if (conflict === undefined && resolves === undefined) return []
  return [
    conflict === undefined ? null : [conflict.base, conflict.changes, conflict.over],
    resolves === undefined ? null : [resolves.receipt, resolves.as],
  ]
}

/** Null if malformed. */
export function commandFromTuple(value: unknown): Command | null {
  if (!Array.isArray(value)) return null
  const [kind, ...fields] = value as readonly unknown[]
  if (kind === 'rename') return renameFrom(fields)
  if (kind === 'reads') return readsFrom(fields)
  if (kind === 'voters') return votersFrom(fields)
  if (kind === 'files' || kind === 'file') return fileCommandFrom(kind, fields)
  const [noteId, client, seq, at, ...rest] = fields
  if (!isIds(noteId, client) || !isCount(seq) || seq === 0 || !isWallTime(at)) return null
  const header = { noteId: noteId as NoteId, client: client as DeviceId, seq, at }
  return noteCommandFrom(kind, header, rest)
}

type CommandHeader = Pick<NoteCommand, 'noteId' | 'client' | 'seq' | 'at'>

function noteCommandFrom(
  kind: unknown,
  header: CommandHeader,
  rest: readonly unknown[],
): NoteCommand | null {
  const [first, second, third] = rest
  switch (kind) {
    case 'create':
      return createFrom(header, rest)
    case 'change':
      return changeFrom(header, rest)
    case 'title':
      if (rest.length !== 2 || !isTitle(first) || !isTitle(second)) return null
      return { kind: 'note.title', ...header, title: first, before: second }
    case 'resolve': {
      const resolution = rest.length === 2 ? resolutionFrom(rest) : null
      return resolution === null ? null : { kind: 'note.resolve', ...header, ...resolution }
    }
    case 'set':
      if (rest.length !== 3 || !isFieldName(first) || !isMergeRule(second)) return null
      if (third !== null && !isFieldValue(third)) return null
      return { kind: 'note.set', ...header, field: first, merge: second, value: third }
    case 'origin': {
      const origin = rest.length === 1 ? originFrom(first) : null
      return origin ? { kind: 'note.origin', ...header, origin } : null
    }
    case 'forget':
      if (rest.length !== 2 || !isCount(first) || typeof second !== 'string') return null
      return { kind: 'note.forget', ...header, before: first, text: second }
    case 'dates': {
      const dates = rest.length === 2 ? datesFrom(rest) : null
      return dates === null ? null : { kind: 'note.dates', ...header, ...dates }
    }
    case 'tags':
      if (rest.length !== 2 || !isTexts(first) || !isTexts(second)) return null
      return { kind: 'note.tags', ...header, add: first, remove: second }
    case 'trash':
    case 'restore':
    case 'purge':
      return rest.length === 0 ? { kind: `note.${kind}`, ...header } : null
    default:
      return null
  }
}

function changeFrom(header: CommandHeader, rest: readonly unknown[]): NoteCommand | null {
  const [base, value, merged, resolution] = rest
  const changes = parseChanges(value)
  if ((rest.length !== 2 && rest.length !== 4) || !isCount(base) || changes === null) return null
  const command: ChangeNote = { kind: 'note.change', ...header, base, changes }
  if (rest.length === 2) return command
  const conflict = merged === null ? undefined : mergedFrom(merged)
  const resolves = resolution === null ? undefined : resolutionFrom(resolution)
  if (conflict === null || resolves === null) return null
  if (conflict === undefined && resolves === undefined) return null
  return {
    ...command,
    ...(conflict === undefined ? {} : { receipt: conflict }),
    ...(resolves === undefined ? {} : { resolves }),
  }
}

function mergedFrom(value: unknown): MergedFrom | null {
  if (!Array.isArray(value) || value.length !== 3) return null
  const [base, given, range] = value as readonly unknown[]
  const changes = given === null ? null : parseChanges(given)
  if (!isCount(base) || (given !== null && changes === null)) return null
  if (!Array.isArray(range) || range.length !== 2) return null
  const [first, last] = range as readonly unknown[]
  if (!isCount(first) || !isCount(last)) return null
  return { base, changes, over: [first, last] }
}

const choices: readonly unknown[] = ['mine', 'theirs', 'both', 'done'] satisfies ReviewChoice[]

function isChoice(value: unknown): value is ReviewChoice {
  return choices.includes(value)
}

function resolutionFrom(value: unknown): Resolution | null {
  if (!Array.isArray(value) || value.length !== 2) return null
  const [index, as] = value as readonly unknown[]
  return isCount(index) && isChoice(as) ? { receipt: index, as } : null
}

function createFrom(header: CommandHeader, rest: readonly unknown[]): NoteCommand | null {
  const [title, body, tags, map, from, ...dated] = rest
  const origin = originFrom(from)
  const fields = readFieldMap(map)
  const dates = dated.length === 0 ? {} : datesFrom(dated)
  if (origin === undefined || fields === null || dates === null || dated.length > 2) return null
  if (!isTitle(title) || typeof body !== 'string' || !isTexts(tags)) return null
  return { kind: 'note.create', ...header, title, body, tags, fields, origin, ...dates }
}

function datesFrom([createdAt, updatedAt]: readonly unknown[]): Dates | null {
  if (!isTime(createdAt) || !isTime(updatedAt) || (createdAt ?? updatedAt) === null) return null
  return {
    ...(createdAt === null ? {} : { createdAt }),
    ...(updatedAt === null ? {} : { updatedAt }),
  }
}

function isTime(value: unknown): value is string | null {
  return value === null || isWallTime(value)
}

/** Undefined if malformed; null means that the note has no origin. */
export function originFrom(value: unknown): Origin | null | undefined {
  if (value === null) return null
  if (!Array.isArray(value) || value.length < 5 || value.length > 6) return undefined
  const [path, bom, source, text, rev, given] = value as readonly unknown[]
  if (typeof path !== 'string' || typeof bom !== 'boolean') return undefined
  if (typeof source !== 'string' || typeof text !== 'string' || !isCount(rev)) return undefined
  if (value.length === 5) return { path, bom, imported: { source, text, rev } }
  const changes = given === null ? null : parseChanges(given)
  if (given !== null && changes === null) return undefined
  return { path, bom, imported: { source, text, rev, changes } }
}

function renameFrom(fields: readonly unknown[]): DeviceCommand | null {
  const [id, name, base, client, at] = fields
  if (fields.length !== 5 || typeof id !== 'string' || !isDeviceId(id)) return null
  if (typeof name !== 'string' || !isCount(base) || !isWallTime(at)) return null
  if (typeof client !== 'string' || !isDeviceId(client)) return null
  return { kind: 'device.rename', id, name, base, client, at }
}

function readsFrom(fields: readonly unknown[]): DeviceCommand | null {
  const [client, reads, at] = fields
  if (fields.length !== 3 || typeof client !== 'string' || !isDeviceId(client)) return null
  if (!isCount(reads) || !isWallTime(at)) return null
  return { kind: 'device.reads', client, reads, at }
}

function votersFrom(fields: readonly unknown[]): DeviceCommand | null {
  const [maxVoters, base, client, at] = fields
  if (fields.length !== 4 || typeof client !== 'string' || !isDeviceId(client)) return null
  if (!isMaxVoters(maxVoters) || !isCount(base) || !isWallTime(at)) return null
  return { kind: 'device.voters', maxVoters, base, client, at }
}

function isIds(noteId: unknown, client: unknown): boolean {
  if (typeof noteId !== 'string' || typeof client !== 'string') return false
  return isNoteId(noteId) && isDeviceId(client)
}

function isTitle(value: unknown): value is string | null {
  return value === null || typeof value === 'string'
}

function isTexts(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((text) => typeof text === 'string')
}
