/** Translates the commands of release 7101224 (its format versions 1 to 4) into today's. */
import { concatBytes } from '../../../src-shared/basics/bytes.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { readJson, writeJson } from '../../../src-shared/basics/json.ts'
import { validateNotebook } from '../../../src-shared/notes/fields.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { FieldMap } from '../../../src-shared/notes/replicated/field-map.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { Origin, Series } from '../../../src-shared/notes/replicated/note.ts'
import {
  type CommandPart,
  decodeEntry,
  decodeLongForm,
  seriesOf,
} from '../../logic/replicated/command-codec.ts'
import {
  type Command,
  commandFromTuple,
  isNoteCommand,
} from '../../logic/replicated/command-tuple.ts'

/** The title of a note before the command. Early title commands did not name the title that they replaced. */
export type TitleOf = (noteId: string) => string | null

/** In that release any name was a valid notebook. Today a slash nests, so a name such as "/a" gets a look-alike character. */
export function notebookFrom(name: string): string {
  return validateNotebook(name) === null ? name : name.replaceAll('/', '\u2215')
}

export function fieldsFrom(pinned: unknown, notebook?: unknown): FieldMap {
  return {
    ...(typeof notebook === 'string' ? { notebook: notebookFrom(notebook) } : {}),
    ...(pinned === true ? { pinned } : {}),
  }
}

/** A file was imported only once, so the note's text at `rev` stands for the file's. */
export function originFrom(file: Omit<Origin, 'imported'>, text: string, rev = 1): Origin {
  return { path: file.path, bom: file.bom, imported: { source: '', text: textHash(text), rev } }
}

/** Null if the tuple is no command of that release. */
export function commandFromOldTuple(tuple: unknown, titleOf: TitleOf): Command | null {
  const command = commandFromTuple(currentTuple(tuple, titleOf))
  return command !== null && isNoteCommand(command) ? withTextHash(command) : command
}

function currentTuple(tuple: unknown, titleOf: TitleOf): unknown {
  if (!Array.isArray(tuple)) return null
  const [kind, noteId, client, seq, at, ...rest] = tuple as readonly unknown[]
  const head = [noteId, client, seq, at]
  const [value] = rest
  switch (kind) {
    case 'create': {
      const [title, body, tags, pinned, file] = rest
      if (typeof pinned !== 'boolean') return null
      const origin = Array.isArray(file) ? [...file, '', '', 1] : null
      return [kind, ...head, title, body, tags, fieldsFrom(pinned), origin]
    }
    case 'pin':
      return ['set', ...head, 'pinned', 'last', value === true ? true : null]
    case 'notebook':
      return ['set', ...head, kind, 'last', typeof value === 'string' ? notebookFrom(value) : null]
    case 'title':
      return rest.length === 1 ? [...tuple, titleOf(String(noteId))] : tuple
    default:
      return unchangedKinds.includes(kind) ? tuple : null
  }
}

const unchangedKinds: readonly unknown[] = [
  'change',
  'resolve',
  'forget',
  'tags',
  'trash',
  'restore',
  'purge',
  'rename',
  'reads',
]

function withTextHash(command: NoteCommand): NoteCommand {
  if (command.kind !== 'note.create' || command.origin === null) return command
  return { ...command, origin: originFrom(command.origin, command.body) }
}

const partMark = 0x50
const newline = 0x0a

/** Decodes log entries in order, and puts long commands together from their parts. */
export class OldEntries {
  readonly #series = new Map<DeviceId, Pick<Series, 'series' | 'parts'>>()
  readonly #titleOf: TitleOf

  /** `series`: the incomplete long commands in the snapshot. */
  constructor(series: readonly Series[], titleOf: TitleOf) {
    for (const each of series) this.#series.set(each.client, each)
    this.#titleOf = titleOf
  }

  /** Null if the entry completes no command; that release skipped a malformed entry too. */
  decode(entry: Uint8Array): Command | null {
    const payload = entry.subarray(1)
    if (payload[0] !== partMark) return commandFromOldTuple(readJson(payload), this.#titleOf)
    // Parts are framed as in today's version 1.
    const decoded = decodeEntry(concatBytes([Uint8Array.of(1), payload]))
    return decoded.ok && decoded.value.kind === 'part' ? this.#addPart(decoded.value.part) : null
  }

  #addPart({ client, series, part, of, bytes }: CommandPart): Command | null {
    const before = this.#series.get(client)
    const earlier = before?.series === series ? before.parts : []
    if (part !== earlier.length + 1) return null
    const parts = [...earlier, bytes]
    this.#series.set(client, { series, parts })
    if (part < of) return null
    this.#series.delete(client)
    const long = concatBytes(parts)
    if (seriesOf(long) !== series) return null
    const end = long.indexOf(newline)
    const header = currentTuple(readJson(long.subarray(0, end)), this.#titleOf)
    const command = decodeLongForm(concatBytes([writeJson(header), long.subarray(end)]))
    return command.ok ? withTextHash(command.value) : null
  }
}
