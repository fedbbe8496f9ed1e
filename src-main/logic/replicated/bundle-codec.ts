/**
 * A bundle as the bytes of log entries. A bundle is several commands of one note that take effect together [A9]. It always travels
 * as a series of parts in format 6, with at least one part for each command, so that each command can get a log index of its own.
 *
 * The bytes of the series are one line of JSON, with the length of each command and the log index that its author had seen, and then
 * the commands: each as its tuple, or in its long form (command-codec.ts).
 */
import { concatBytes } from '../../../src-shared/basics/bytes.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { isCount, readJson, writeJson } from '../../../src-shared/basics/json.ts'
import { failMalformed, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import {
  bundleBytesMax,
  bundlePartsMax,
  entryBytesMax,
} from '../../../src-shared/notes/replicated/limits.ts'
import type { Series } from '../../../src-shared/notes/replicated/note.ts'
import {
  bundleFormat,
  decodeLongForm,
  type EntryError,
  isShort,
  newline,
  seriesOf,
  splitIntoParts,
  toLongForm,
} from './command-codec.ts'
import { commandFromTuple, commandToTuple, isNoteCommand } from './command-tuple.ts'

export interface EncodedBundle {
  /** Identifies its parts in the state. */
  readonly series: string
  readonly entries: readonly Uint8Array[]
}

/**
 * The entries for as many of the first commands as a bundle holds, and at least one. The series belongs to `proposer`, which need not
 * be the commands' author.
 */
export function encodeBundle(commands: readonly NoteCommand[], proposer: DeviceId): EncodedBundle {
  const forms: Uint8Array[] = []
  let length = 0
  for (const command of commands.slice(0, bundlePartsMax)) {
    const form = isShort(command) ? writeJson(commandToTuple(command)) : toLongForm(command)
    length += form.length
    if (length > bundleBytesMax && forms.length > 0) break
    forms.push(form)
  }
  const header = writeJson(forms.map((form, at) => [form.length, commands[at]?.seen ?? 0]))
  const bytes = concatBytes([header, Uint8Array.of(newline), ...forms])
  const { noteId, seq } = commands[0] as NoteCommand
  const series = seriesOf(bytes)
  const of = Math.max(forms.length, Math.ceil(bytes.length / entryBytesMax))
  const offsetOf = (part: number): number => Math.floor((bytes.length * part) / of)
  const head = { client: proposer, noteId, seq, series, of }
  return { series, entries: splitIntoParts(bundleFormat, head, bytes, offsetOf) }
}

export interface BundledCommand {
  readonly command: NoteCommand
  readonly seen: number
}

/** The commands of a complete series. There is at least one, and they are all for its note. */
export function decodeBundle({
  series,
  parts,
  noteId,
}: Series): Outcome<readonly BundledCommand[], EntryError> {
  const bytes = concatBytes(parts)
  if (seriesOf(bytes) !== series) return failMalformed('the parts do not match their checksum')
  let at = bytes.indexOf(newline) + 1
  const header = at === 0 ? null : readJson(bytes.subarray(0, at - 1))
  if (!Array.isArray(header) || header.length === 0 || header.length > parts.length)
    return failMalformed('no header of a bundle')
  const commands: BundledCommand[] = []
  for (const item of header as readonly unknown[]) {
    const [length, seen]: readonly unknown[] = Array.isArray(item) ? item : []
    if (!isCount(length) || !isCount(seen)) return failMalformed('invalid header of a bundle')
    const command = commandIn(bytes.subarray(at, at + length))
    if (command?.noteId !== noteId) return failMalformed('not a command of the bundle’s note')
    commands.push({ command, seen })
    at += length
  }
  return at === bytes.length ? ok(commands) : failMalformed('invalid length of a bundle')
}

/** Only the long form has a line end. */
function commandIn(form: Uint8Array): NoteCommand | null {
  if (form.includes(newline)) {
    const decoded = decodeLongForm(form)
    return decoded.ok ? decoded.value : null
  }
  const command = commandFromTuple(readJson(form))
  return command !== null && isNoteCommand(command) ? command : null
}
