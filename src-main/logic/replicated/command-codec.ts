/**
 * Commands as the bytes of log entries. An entry is one byte of format version, then either a command's tuple as JSON, or
 * "P", a part's header as one line of JSON, and a slice of the command's long form.
 *
 * The long form is the tuple with its texts replaced by their lengths as one line of JSON, then the texts themselves as
 * plain UTF-8: escaping would make 8 MiB of text into twice as much.
 *
 * An entry of format 2 has six bytes after the version: the log index that its author had seen, big-endian. Then comes the same as
 * in format 1, or a rename. An entry of format 3 is the version and the tuple of a file's replacement. An entry of format 4
 * is a purge, laid out as in format 2. An entry of format 5 is the version and a fixed mark. An entry of format 6 is a part of a
 * bundle (bundle-codec.ts), laid out as a part of format 1.
 *
 * [C1] An entry carries at most `entryBytesMax` of a command.
 * [C2] What one version writes, the same version reads back equal; a newer version is told apart from damage.
 */
import { concatBytes } from '../../../src-shared/basics/bytes.ts'
import { type DeviceId, isDeviceId, isNoteId, type NoteId } from '../../../src-shared/basics/ids.ts'
import { isCount, readJson, writeJson } from '../../../src-shared/basics/json.ts'
import { fail, failMalformed, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { fromUtf8, toUtf8 } from '../../../src-shared/basics/utf8.ts'
import type { ReplaceFile } from '../../../src-shared/files/command.ts'
import type { NoteCommand, PurgeNote } from '../../../src-shared/notes/replicated/command.ts'
import {
  bundlePartsMax,
  commandBytesMax,
  entryBytesMax,
  partsMax,
} from '../../../src-shared/notes/replicated/limits.ts'
import {
  type RenameNames,
  renameCommandFrom,
} from '../../../src-shared/notes/replicated/renaming.ts'
import { sha256Hex } from '../../../src-shared/notes/replicated/sha256.ts'
import {
  insertedLength,
  insertedTextOf,
  type Section,
} from '../../../src-shared/notes/replicated/splice.ts'
import { type Command, commandFromTuple, commandToTuple, isNoteCommand } from './command-tuple.ts'
import { replaceFrom, replaceToTuple } from './files/codec.ts'

/** The newest format that this app reads. Every member announces its own in the log (see "Formats" in README.md). */
export const commandVersion = 6
export const dataNotesFormat = 5
export const bundleFormat = 6

/** A slice of a long command. Parts of one series are slices of the same bytes, whoever proposed them and however often. */
export interface CommandPart {
  readonly client: DeviceId
  readonly noteId: NoteId
  readonly seq: number
  /** Hash of the whole command's bytes, so a command that is mapped and sent again forms a new series. */
  readonly series: string
  /** 1 to `of`. */
  readonly part: number
  readonly of: number
  readonly bytes: Uint8Array
}

/** Only formats 2 and 4 have `seen`. */
export type Decoded =
  | { readonly kind: 'command'; readonly command: Command; readonly seen?: number }
  | { readonly kind: 'part'; readonly part: CommandPart; readonly seen?: number }
  | { readonly kind: 'rename'; readonly command: RenameNames; readonly seen: number }
  | { readonly kind: 'purge'; readonly command: PurgeNote; readonly seen: number }
  | { readonly kind: 'replace'; readonly command: ReplaceFile; readonly seen?: never }
  | { readonly kind: 'data-notes'; readonly seen?: never }
  | { readonly kind: 'bundle-part'; readonly part: CommandPart; readonly seen?: never }

type InFormat1 = Extract<Decoded, { readonly kind: 'command' | 'part' }>

export type EntryError =
  | { readonly kind: 'malformed'; readonly reason: string }
  /** Written by a newer app version: the member stops applying, keeps voting, and asks the user to update. */
  | { readonly kind: 'newer'; readonly version: number }

/** The entries to propose, in order and in format 1. Fails if the command exceeds the size limit. */
export function encodeCommand(
  command: Command,
): Outcome<readonly [Uint8Array, ...Uint8Array[]], { readonly kind: 'too-long' }> {
  const short = isShort(command) ? writeJson(commandToTuple(command)) : null
  if (short !== null && short.length <= entryBytesMax) return ok([format1Entry([short])])
  if (!isNoteCommand(command)) return fail({ kind: 'too-long' })
  const long = toLongForm(command)
  if (long.length > commandBytesMax) return fail({ kind: 'too-long' })
  const { client, noteId, seq } = command
  const of = Math.ceil(long.length / entryBytesMax)
  const head = { client, noteId, seq, series: seriesOf(long), of }
  return ok(splitIntoParts(1, head, long, (part) => part * entryBytesMax))
}

/** Converts an entry of format 1 to format 2, which adds the log index that its author had seen. */
export function inFormat2(entry: Uint8Array, seen: number): Uint8Array {
  const head = new Uint8Array(1 + seenBytes)
  const view = new DataView(head.buffer)
  head[0] = 2
  view.setUint16(1, Math.floor(seen / 2 ** 32))
  view.setUint32(3, seen % 2 ** 32)
  return concatBytes([head, entry.subarray(1)])
}

/** Converts a purge of format 1 to format 4. From this entry on, tombstones keep their notes' seqs. */
export function inFormat4(entry: Uint8Array, seen: number): Uint8Array {
  return inFormat2(entry, seen).fill(4, 0, 1)
}

/** Converts one of a command's entries from format 1 to the format that holds its precondition, if it has one. */
export function withPrecondition({ kind, seen = 0 }: NoteCommand, entry: Uint8Array): Uint8Array {
  if (kind === 'note.purge') return inFormat4(entry, seen)
  return seen > 0 ? inFormat2(entry, seen) : entry
}

export function encodeRename(command: RenameNames, seen: number): Uint8Array {
  const { id, client, at, what, from, to } = command
  return inFormat2(format1Entry([writeJson([renameMark, id, client, at, what, from, to])]), seen)
}

export function encodeReplace(command: ReplaceFile): Uint8Array {
  return concatBytes([Uint8Array.of(3), writeJson(replaceToTuple(command))])
}

/** Switches the group to format 5, in which canvases and view specs are notes. */
export function dataNotesEntry(): Uint8Array {
  return concatBytes([Uint8Array.of(dataNotesFormat), writeJson(dataNotesMark)])
}

export function decodeEntry(bytes: Uint8Array): Outcome<Decoded, EntryError> {
  const version = bytes[0] ?? 0
  if (version === 0) return failMalformed('no version')
  if (version > commandVersion) return fail({ kind: 'newer', version })
  if (version === 1) return decodeFormat1(bytes.subarray(1))
  if (version === 3) {
    const command = replaceFrom(readJson(bytes.subarray(1)))
    return command === null ? failMalformed('not a replacement') : ok({ kind: 'replace', command })
  }
  if (version === dataNotesFormat)
    return readJson(bytes.subarray(1)) === dataNotesMark
      ? ok({ kind: 'data-notes' })
      : failMalformed('not a switch')
  if (version === bundleFormat) {
    if (bytes[1] !== partMark) return failMalformed('not a part')
    const part = decodePart(bytes.subarray(2), bundlePartsMax)
    return part.ok ? ok({ kind: 'bundle-part', part: part.value }) : part
  }
  if (bytes.length <= 1 + seenBytes) return failMalformed('no index')
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  const seen = view.getUint16(1) * 2 ** 32 + view.getUint32(3)
  const rest = bytes.subarray(1 + seenBytes)
  if (version === 4) {
    const command = commandFromTuple(readJson(rest))
    const isPurge = command?.kind === 'note.purge'
    return isPurge ? ok({ kind: 'purge', command, seen }) : failMalformed('not a purge')
  }
  const decoded = decodeFormat1(rest)
  if (decoded.ok) return ok({ ...decoded.value, seen })
  const tuple = readJson(rest)
  const isRename = Array.isArray(tuple) && tuple[0] === renameMark
  const command = isRename ? renameCommandFrom(tuple.slice(1)) : null
  return command === null ? decoded : ok({ kind: 'rename', command, seen })
}

function decodeFormat1(bytes: Uint8Array): Outcome<InFormat1, EntryError> {
  if (bytes[0] === partMark) {
    const part = decodePart(bytes.subarray(1), partsMax)
    return part.ok ? ok({ kind: 'part', part: part.value }) : part
  }
  const command = commandFromTuple(readJson(bytes))
  return command === null ? failMalformed('not a command') : ok({ kind: 'command', command })
}

/** Decodes the concatenated parts of a series. */
export function decodeLongForm(bytes: Uint8Array): Outcome<NoteCommand, EntryError> {
  const end = bytes.indexOf(newline)
  if (end < 0) return failMalformed('no end of the header')
  const text = fromUtf8(bytes.subarray(end + 1))
  if (text === null) return failMalformed('the text is not UTF-8')
  const tuple = withTexts(readJson(bytes.subarray(0, end)), text)
  const command = commandFromTuple(tuple)
  if (command === null || !isNoteCommand(command)) return failMalformed('not a command')
  return ok(command)
}

/** The series id of a long form. */
export function seriesOf(long: Uint8Array): string {
  return sha256Hex(long).slice(0, 32)
}

const partMark = 0x50 // "P"; a tuple begins with "["
export const newline = 0x0a
const renameMark = 'names'
const dataNotesMark = 'data-notes'
const seenBytes = 6

export function isShort(command: Command): boolean {
  if (command.kind === 'note.create') return command.body.length <= entryBytesMax
  if (command.kind !== 'note.change') return true
  let length = 0
  for (const section of command.changes) {
    length += typeof section === 'number' ? 1 : 1 + insertedLength(section)
  }
  return length <= entryBytesMax
}

/** `offsetOf` gives the end of each part in `bytes`, and 0 for 0. */
export function splitIntoParts(
  format: number,
  { client, noteId, seq, series, of }: Omit<CommandPart, 'part' | 'bytes'>,
  bytes: Uint8Array,
  offsetOf: (part: number) => number,
): [Uint8Array, ...Uint8Array[]] {
  const entry = (part: number): Uint8Array => {
    const header = toUtf8(`P${JSON.stringify([client, noteId, seq, series, part, of])}\n`)
    const slice = bytes.subarray(offsetOf(part - 1), offsetOf(part))
    return concatBytes([Uint8Array.of(format), header, slice])
  }
  return [entry(1), ...Array.from({ length: of - 1 }, (_, at) => entry(at + 2))]
}

const seriesPattern = /^[0-9a-f]{32}$/

function decodePart(bytes: Uint8Array, countMax: number): Outcome<CommandPart, EntryError> {
  const end = bytes.indexOf(newline)
  const header = end < 0 ? undefined : readJson(bytes.subarray(0, end))
  if (!Array.isArray(header) || header.length !== 6) return failMalformed('no header of a part')
  const [client, noteId, seq, series, part, of] = header as readonly unknown[]
  if (typeof client !== 'string' || !isDeviceId(client))
    return failMalformed('invalid client in a part')
  if (typeof noteId !== 'string' || !isNoteId(noteId))
    return failMalformed('invalid note id in a part')
  if (!isCount(seq) || seq === 0) return failMalformed('invalid sequence number in a part')
  if (typeof series !== 'string' || !seriesPattern.test(series))
    return failMalformed('invalid series in a part')
  if (!isCount(part) || !isCount(of) || part < 1 || part > of || of > countMax) {
    return failMalformed('invalid position of a part')
  }
  const slice = bytes.slice(end + 1)
  if (slice.length === 0 || slice.length > entryBytesMax)
    return failMalformed('invalid size of a part')
  return ok({ client, noteId, seq, series, part, of, bytes: slice })
}

export function toLongForm(command: NoteCommand): Uint8Array {
  const { tuple, text } = longTuple(command)
  return concatBytes([toUtf8(`${JSON.stringify(tuple)}\n`), toUtf8(text)])
}

/** Tuple index of the body or the changes. */
const textIndex = 6

function longTuple(command: NoteCommand): {
  readonly tuple: readonly unknown[]
  readonly text: string
} {
  if (command.kind === 'note.create') {
    return { tuple: commandToTuple({ ...command, body: '' }), text: command.body }
  }
  if (command.kind !== 'note.change') return { tuple: commandToTuple(command), text: '' }
  const tuple: unknown[] = [...commandToTuple({ ...command, changes: [] })]
  tuple[textIndex] = command.changes.map((section) =>
    typeof section === 'number' || section.length === 1
      ? section
      : [section[0], insertedLength(section)],
  )
  const texts = command.changes.map((section) =>
    typeof section === 'number' ? '' : insertedTextOf(section),
  )
  return { tuple, text: texts.join('') }
}

/** Puts the texts back into the tuple. Inconsistent input gives a value that `commandFromTuple` refuses. */
function withTexts(value: unknown, text: string): unknown {
  if (!Array.isArray(value)) return null
  const field: unknown = value[textIndex]
  if (value[0] === 'create') return field === '' ? value.with(textIndex, text) : null
  if (value[0] !== 'change' || !Array.isArray(field)) return null
  let at = 0
  const sections: (Section | null)[] = field.map((section: unknown) => {
    if (typeof section === 'number') return section
    if (!Array.isArray(section) || section.some((count) => !isCount(count))) return null
    if (section.length === 1) return section as [number]
    const [removed, length] = section as [number, number]
    const lines = text.slice(at, at + length).split('\n')
    at += length
    return section.length === 2 ? [removed, ...lines] : null
  })
  return at === text.length ? value.with(textIndex, sections) : null
}

function format1Entry(chunks: readonly Uint8Array[]): Uint8Array {
  return concatBytes([Uint8Array.of(1), ...chunks])
}
