import { dataKindOfPath } from '../../../../src-shared/basics/data-kind.ts'
import { causeOf } from '../../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import { isNoteFile, manifestName } from '../../../../src-shared/notes/file-names.ts'
import { tooLong } from '../../../../src-shared/notes/file-path.ts'
import { mergedBodyBytesMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { warning } from '../../../core/note-files/reading/report-lines.ts'
import { isArchiveName } from '../archive-names.ts'
import {
  attachmentFrom,
  type Importer,
  type ImportItem,
  type InputEntry,
  rejectedEntry,
  Unreadable,
} from '../importer.ts'
import { documentBytesMax } from '../limits.ts'
import { checkedLengthMax, PlugInCode } from '../plug-in-code.ts'
import { headOf } from '../text/reading.ts'
import { unreadableAppWarnings } from '../unreadable-apps.ts'

const bomBytes = 3

/** A folder of Markdown, as Obsidian and many others keep it. Takes whatever no other importer has. */
export const markdown: Importer = {
  format: 'markdown',
  label: 'Markdown',
  hasKeys: false,
  detect: async ({ entries, isSingleFile }) =>
    isSingleFile ? entries.filter(({ path }) => isNoteFile(path)) : entries,

  async *read({ entries }) {
    yield* await unreadableAppWarnings(entries)
    const code = new PlugInCode()
    for (const entry of entries) {
      const { path } = entry
      const reason = unrecognizedExport(path)
      const item = reason === null ? await asItIs(entry) : rejectedEntry(entry, reason)
      const isBase = dataKindOfPath(path) === 'base' && entry.size <= checkedLengthMax
      const checked = isBase ? await wholeFile(entry) : item
      const lines = checked.kind === 'file' ? await code.check(path, checked.file.bytes) : []
      yield item
      yield* lines
      if (isArchiveName(path))
        yield warning(
          path,
          message(
            'import.archive-attached',
            'This archive was kept as an attachment. If it contains notes, import it separately.',
          ),
        )
    }
    yield* code.warnings()
  },
}

/** The reason to reject a file that is named like an export, but that no importer has recognized. Null for other names. */
export function unrecognizedExport(path: string): Message | null {
  if (/\.json$/i.test(path))
    return message('import.unknown-json', 'This JSON file isn’t an export that Quire can read.')
  return /\.enex$/i.test(path)
    ? message('import.not-enex', 'It doesn’t look like an Evernote export.')
    : null
}

/** Quire's own export. The manifest goes first, because it describes the other files. */
export const quire: Importer = {
  format: 'quire',
  label: 'Quire',
  hasKeys: false,
  async detect({ entries }) {
    const manifest = entries.find(
      ({ path, size }) => path === manifestName && size <= documentBytesMax,
    )
    if (manifest === undefined || !/"quire"\s*:\s*\d/.test(await headOf(manifest))) return []
    return [manifest, ...entries.filter((entry) => entry !== manifest)]
  },

  async *read({ entries }) {
    for (const entry of entries)
      yield await (entry === entries[0] ? wholeFile(entry) : asItIs(entry))
  },
}

async function asItIs(entry: InputEntry): Promise<ImportItem> {
  const { path, size } = entry
  if (!isNoteFile(path)) return attachmentFrom(entry)
  return size > mergedBodyBytesMax + bomBytes ? rejectedEntry(entry, tooLong) : wholeFile(entry)
}

async function wholeFile(entry: InputEntry): Promise<ImportItem> {
  const { path, modifiedAt } = entry
  try {
    const reread = () => entry.bytes()
    return {
      kind: 'file',
      file: { path, bytes: await reread(), modifiedAt, reread },
      from: [entry],
    }
  } catch (cause) {
    if (cause instanceof Unreadable) return rejectedEntry(entry, causeOf(cause))
    throw cause
  }
}
