/**
 * The state machine's entry point: decodes one committed entry and applies it. A command that is too long for one entry comes as a
 * series of parts, which the state collects until the last one arrives.
 */

import { concatBytes } from '../../../src-shared/basics/bytes.ts'
import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { FileCommand, FileResult, ReplaceFile } from '../../../src-shared/files/command.ts'
import { isLoaded } from '../../../src-shared/notes/evicted-text.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { Series } from '../../../src-shared/notes/replicated/note.ts'
import { redirectCommand, unseenRenames } from '../../../src-shared/notes/replicated/renaming.ts'
import { type AppliedNote, applyNote } from './apply.ts'
import { type AppliedBundle, applyBundle } from './apply-bundle.ts'
import { type AppliedRename, applyRename } from './apply-rename.ts'
import { decodeBundle } from './bundle-codec.ts'
import { type ChainLink, chainAfter, chainStart, type LogPosition, rememberLink } from './chain.ts'
import {
  bundleFormat,
  type CommandPart,
  type Decoded,
  dataNotesFormat,
  decodeEntry,
  decodeLongForm,
  type EntryError,
  seriesOf,
} from './command-codec.ts'
import { isFileCommand, isNoteCommand } from './command-tuple.ts'
import { applyToFiles } from './files/apply.ts'
import type { DeviceCommand, DeviceResult } from './members/command.ts'
import type { MemberContext } from './members/context.ts'
import {
  applyDeviceCommand,
  applyMemberChange,
  isTombstoned,
  type MemberChange,
} from './members/table.ts'
import { touchedAt } from './purging.ts'
import {
  loadedNote,
  type NotesState,
  putFile,
  putMembers,
  putSeries,
  switchToFormat,
} from './state.ts'

export type Applied =
  /** A new leader's entry without data (paper §8), or an entry that only switches the format. */
  | { readonly kind: 'empty' }
  /** `byRename`: no device sent the command, and it consumed no seq; it stands for the note's share of a rename. */
  | ({
      readonly kind: 'note'
      readonly command: NoteCommand
      readonly byRename?: true
    } & AppliedNote)
  | { readonly kind: 'device'; readonly command: DeviceCommand; readonly result: DeviceResult }
  | {
      readonly kind: 'files'
      readonly command: FileCommand | ReplaceFile
      readonly result: FileResult
    }
  /** A part was stored or ignored; no command is complete yet. */
  | { readonly kind: 'part'; readonly client: DeviceId }
  | AppliedBundle
  /** The last part arrived but an earlier one is missing, or the note was changed between a bundle's parts. The device proposes it again. */
  | {
      readonly kind: 'torn'
      readonly client: DeviceId
      readonly noteId: NoteId
      readonly seq: number
    }
  /** Also `evicted`: nothing changed, because a note's text is not in memory. Load it and apply the entry again. */
  | AppliedRename
  /** Nothing changed. Every member skips a `malformed` entry; a `newer` entry must stop this member from applying. */
  | EntryError

/** `assembled`: the result of `assemble` for this entry, if the caller has computed it ahead. */
export function applyEntry(
  state: NotesState,
  data: Uint8Array | null,
  at: LogPosition,
  assembled?: Assembled,
): Applied {
  if (data === null || data.length === 0) return { kind: 'empty' }
  const decoded = decodeEntry(data)
  if (!decoded.ok) return decoded.error
  const applied = applyDecoded(state, decoded.value, at, assembled)
  if (decoded.value.seen !== undefined && applied.kind !== 'evicted') switchToFormat(state, 2)
  if (decoded.value.kind === 'replace') switchToFormat(state, 3)
  if (decoded.value.kind === 'data-notes') switchToFormat(state, dataNotesFormat)
  if (decoded.value.kind === 'bundle-part') switchToFormat(state, bundleFormat)
  return applied
}

function applyDecoded(
  state: NotesState,
  decoded: Decoded,
  at: LogPosition,
  assembled?: Assembled,
): Applied {
  if (decoded.kind === 'data-notes') return { kind: 'empty' }
  if (decoded.kind === 'rename') return applyRename(state, decoded.command, decoded.seen, at)
  if (decoded.kind === 'part') return applyPart(state, decoded, at, assembled)
  if (decoded.kind === 'bundle-part') return applyBundlePart(state, decoded.part, at)
  if (decoded.kind === 'replace') return applyFiles(state, decoded.command, at.index)
  if (decoded.kind === 'purge') return applyPurge(state, decoded, at)
  const { command, seen } = decoded
  if (isNoteCommand(command)) {
    return needsEvictedText(state, command) ?? applyCommand(state, command, at, seen)
  }
  if (isFileCommand(command)) return applyFiles(state, command, at.index)
  const { table, result } = applyDeviceCommand(state.members, command, at.index)
  putMembers(state, table)
  return { kind: 'device', command, result }
}

/** Applies a purge of format 4. The group switches to that format first, because it decides what the tombstone keeps. */
function applyPurge(
  state: NotesState,
  { command, seen }: Extract<Decoded, { kind: 'purge' }>,
  at: LogPosition,
): Applied {
  const evicted = needsEvictedText(state, command)
  if (evicted !== null) return evicted
  switchToFormat(state, 4)
  return applyCommand(state, command, at, seen)
}

function applyFiles(state: NotesState, command: FileCommand | ReplaceFile, index: number): Applied {
  const result: FileResult = isTombstoned(state.members, command.client)
    ? { kind: 'removed' }
    : applyToFiles(state.files, command, index)
  if (result.kind === 'applied') for (const record of result.changed) putFile(state, record)
  return { kind: 'files', command, result }
}

function needsEvictedText(
  state: NotesState,
  { noteId }: { readonly noteId: NoteId },
): Applied | null {
  const note = state.notes.get(noteId)
  return note === undefined || isLoaded(note) ? null : { kind: 'evicted', noteId }
}

/**
 * Applies a command, with its notebook and tags redirected through the renames that its author had not seen [A8]. Without `seen` the
 * entry has format 1, so its author knew of no rename.
 */
function applyCommand(
  state: NotesState,
  sent: NoteCommand,
  at: LogPosition,
  seen?: number,
): Applied {
  const command = redirectCommand(sent, unseenRenames(state.renames, sent.client, seen ?? 0))
  return { kind: 'note', command, ...applyNote(state, command, at, seen) }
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

/** The caller removes it from the state, once it knows that no evicted text is needed. */
interface CompleteSeries {
  readonly kind: 'complete'
  readonly series: Series
}

/**
 * Parts are accepted only in order: duplicates and parts after a gap are ignored. The first part of another series replaces the
 * device's current series.
 */
function collectPart(state: NotesState, part: CommandPart): Applied | CompleteSeries {
  const { client } = part
  if (isTombstoned(state.members, client)) return { kind: 'part', client }
  const before = state.series.get(client)
  const isSame = isSeriesOf(before, part)
  if (!isSame && part.part !== 1) return skipPart(part)
  const storedParts = isSame ? before.parts.length : 0
  if (part.part <= storedParts) return { kind: 'part', client }
  if (part.part > storedParts + 1) return skipPart(part)
  const series = withPart(isSame ? before : null, part)
  if (part.part === part.of) return { kind: 'complete', series }
  putSeries(state, client, series)
  return { kind: 'part', client }
}

function applyBundlePart(state: NotesState, part: CommandPart, at: LogPosition): Applied {
  const collected = collectPart(state, part)
  if (collected.kind !== 'complete') return collected
  const evicted = needsEvictedText(state, part)
  if (evicted !== null) return evicted
  putSeries(state, part.client, null)
  const commands = decodeBundle(collected.series)
  if (!commands.ok) return commands.error
  const note = loadedNote(state, part.noteId) ?? null
  // The commands get the indices up to this entry's, and a note's history is in the order of its indices.
  if (note !== null && touchedAt(note) > at.index - commands.value.length) return skipPart(part)
  return applyBundle(state, note, commands.value, at)
}

function applyPart(
  state: NotesState,
  { part, seen }: Extract<Decoded, { kind: 'part' }>,
  at: LogPosition,
  ahead?: Assembled,
): Applied {
  const { client } = part
  const collected = collectPart(state, part)
  if (collected.kind !== 'complete') return collected
  const assembled = ahead ?? assemble(assemblyFor(state, collected.series, at))
  const evicted = assembled.ok ? needsEvictedText(state, assembled.value.command) : null
  if (evicted !== null) return evicted
  putSeries(state, client, null)
  if (!assembled.ok) return assembled.error
  const { command, link } = assembled.value
  if (command.client !== client) return { kind: 'malformed', reason: 'another client' }
  rememberLink(command, link)
  return applyCommand(state, command, at, seen)
}

/** A complete series of parts, and the position of its command in the note's hash chain. */
export interface Assembly extends Omit<ChainLink, 'chain'> {
  readonly series: string
  readonly bytes: Uint8Array
}

export type Assembled = Outcome<
  { readonly command: NoteCommand; readonly link: ChainLink },
  EntryError
>

/** The slow half of applying a long command: verifying, decoding and hashing it. Needs no state, so any thread may run it. */
export function assemble({ series, bytes, ...position }: Assembly): Assembled {
  if (seriesOf(bytes) !== series)
    return fail({ kind: 'malformed', reason: 'the parts do not match their checksum' })
  const decoded = decodeLongForm(bytes)
  if (!decoded.ok) return decoded
  const command = decoded.value
  const chain = chainAfter(position.previous, command, position)
  return ok({ command, link: { ...position, chain } })
}

/** The input of `assemble` if this entry completes a series of several parts; otherwise null. Changes nothing. */
export function assemblyAt(
  state: NotesState,
  data: Uint8Array | null,
  at: LogPosition,
): Assembly | null {
  const lacksOne = ({ parts, of }: Series) => parts.length === of - 1
  if (data === null || state.series.size === 0) return null
  const decoded = [...state.series.values()].some(lacksOne) ? decodeEntry(data) : null
  if (decoded?.ok !== true || decoded.value.kind !== 'part') return null
  const { part } = decoded.value
  const before = state.series.get(part.client)
  const isLast = isSeriesOf(before, part) && part.part === part.of && lacksOne(before)
  return isLast ? assemblyFor(state, withPart(before, part), at) : null
}

function assemblyFor(
  state: NotesState,
  { noteId, series, parts }: Series,
  at: LogPosition,
): Assembly {
  const previous = state.notes.get(noteId)?.chain ?? chainStart
  return { series, bytes: concatBytes(parts), previous, index: at.index, term: at.term }
}

function isSeriesOf(series: Series | undefined, part: CommandPart): series is Series {
  return series?.series === part.series && series.of === part.of
}

/** Ignores a part that follows a gap. The last part reports the series as torn, so that the command is proposed again. */
function skipPart(part: CommandPart): Applied {
  const { client, noteId, seq } = part
  return part.part === part.of ? { kind: 'torn', client, noteId, seq } : { kind: 'part', client }
}

function withPart(before: Series | null, part: CommandPart): Series {
  const { client, noteId, seq, series, of } = part
  return { client, noteId, seq, series, of, parts: [...(before?.parts ?? []), part.bytes] }
}
