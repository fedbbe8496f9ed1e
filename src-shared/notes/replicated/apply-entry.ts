/** Applies committed entries to the state: commands, parts of long commands, and membership changes. */
import { joined } from '../../base/bytes.ts'
import type { DeviceId, NoteId } from '../../base/ids.ts'
import { applyToFiles } from '../../files/apply.ts'
import type { FileCommand, FileResult } from '../../files/command.ts'
import type { DeviceCommand, DeviceResult } from '../../members/command.ts'
import type { MemberContext } from '../../members/context.ts'
import {
  applyDeviceCommand,
  applyMemberChange,
  isTombstoned,
  type MemberChange,
} from '../../members/table.ts'
import { isAwake } from '../resting.ts'
import { type AppliedNote, applyNote } from './apply.ts'
import type { LogPlace } from './chain.ts'
import type { NoteCommand } from './command.ts'
import {
  type CommandPart,
  decodeEntry,
  decodeLongForm,
  type EntryRefused,
  seriesOf,
} from './command-codec.ts'
import { isFileCommand, isNoteCommand } from './command-tuple.ts'
import type { Series } from './note.ts'
import { type NotesState, putFile, putMembers, putSeries } from './state.ts'

export type Applied =
  /** A new leader's entry without data (paper §8). */
  | { readonly kind: 'empty' }
  | ({ readonly kind: 'note'; readonly command: NoteCommand } & AppliedNote)
  | { readonly kind: 'device'; readonly command: DeviceCommand; readonly result: DeviceResult }
  | { readonly kind: 'files'; readonly command: FileCommand; readonly result: FileResult }
  /** A part was stored or ignored; no command is complete yet. */
  | { readonly kind: 'part'; readonly client: DeviceId }
  /** The last part arrived but an earlier one is missing. The device proposes the command again. */
  | {
      readonly kind: 'torn'
      readonly client: DeviceId
      readonly noteId: NoteId
      readonly seq: number
    }
  /** Nothing changed: the note's text is not in memory. Load it and apply the entry again. */
  | { readonly kind: 'resting'; readonly noteId: NoteId }
  /** Nothing changed. Every member skips a `malformed` entry; a `newer` entry must stop this member from applying. */
  | EntryRefused

export function applyEntry(state: NotesState, data: Uint8Array | null, at: LogPlace): Applied {
  if (data === null || data.length === 0) return { kind: 'empty' }
  const decoded = decodeEntry(data)
  if (!decoded.ok) return decoded.error
  if (decoded.value.kind === 'part') return applyPart(state, decoded.value.part, at)
  const { command } = decoded.value
  if (isNoteCommand(command)) {
    return meetsResting(state, command) ?? applyCommand(state, command, at)
  }
  if (isFileCommand(command)) return applyFiles(state, command, at.index)
  const { table, result } = applyDeviceCommand(state.members, command, at.index)
  putMembers(state, table)
  return { kind: 'device', command, result }
}

function applyFiles(state: NotesState, command: FileCommand, index: number): Applied {
  const result: FileResult = isTombstoned(state.members, command.client)
    ? { kind: 'removed' }
    : applyToFiles(state.files, command, index)
  if (result.kind === 'applied') for (const record of result.changed) putFile(state, record)
  return { kind: 'files', command, result }
}

function meetsResting(state: NotesState, { noteId }: NoteCommand): Applied | null {
  const note = state.notes.get(noteId)
  return note === undefined || isAwake(note) ? null : { kind: 'resting', noteId }
}

function applyCommand(state: NotesState, command: NoteCommand, at: LogPlace): Applied {
  return { kind: 'note', command, ...applyNote(state, command, at) }
}

/** Applies a configuration change, and drops the incomplete series of removed devices. */
export function applyMembers(
  state: NotesState,
  change: MemberChange,
  context: MemberContext,
  index: number,
): void {
  putMembers(state, applyMemberChange(state.members, change, context, index))
  for (const id of change.removed) putSeries(state, id, null)
}

/**
 * Parts are accepted only in order: duplicates and parts after a gap are ignored. The first part of another series replaces the
 * device's current series.
 */
function applyPart(state: NotesState, part: CommandPart, at: LogPlace): Applied {
  const { client } = part
  if (isTombstoned(state.members, client)) return { kind: 'part', client }
  const before = state.series.get(client)
  const isSame = before?.series === part.series && before.of === part.of
  if (!isSame && part.part !== 1) return missing(part)
  const kept = isSame ? before.parts.length : 0
  if (part.part <= kept) return { kind: 'part', client }
  if (part.part > kept + 1) return missing(part)
  const series = withPart(isSame ? before : null, part)
  if (part.part < part.of) {
    putSeries(state, client, series)
    return { kind: 'part', client }
  }
  const bytes = joined(series.parts)
  const command = seriesOf(bytes) === part.series ? decodeLongForm(bytes) : null
  const resting = command?.ok ? meetsResting(state, command.value) : null
  if (resting !== null) return resting
  putSeries(state, client, null)
  if (command === null) return { kind: 'malformed', reason: 'not one series' }
  if (!command.ok) return command.error
  if (command.value.client !== client) return { kind: 'malformed', reason: 'another client' }
  return applyCommand(state, command.value, at)
}

function missing(part: CommandPart): Applied {
  const { client, noteId, seq } = part
  return part.part === part.of ? { kind: 'torn', client, noteId, seq } : { kind: 'part', client }
}

function withPart(before: Series | null, part: CommandPart): Series {
  const { client, noteId, seq, series, of } = part
  return { client, noteId, seq, series, of, parts: [...(before?.parts ?? []), part.bytes] }
}
