import { jsonIn } from '../../../src-shared/basics/json.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { causeOf, type UserError, userError } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { ImportFormat } from '../../../src-shared/ipc/imports.ts'
import { isCodePage, offerEncodings } from '../../core/note-files/reading/encoding-choices.ts'
import { warning } from '../../core/note-files/reading/report-lines.ts'
import { accountedItems } from './accounting.ts'
import type { Listing } from './apply/vaults.ts'
import { isArchiveName, officeName } from './archive-names.ts'
import { containerKind, ImportRejectedError, storedEntry } from './containers/listing.ts'
import type { Scratch } from './containers/scratch.ts'
import { Unpacking, type UnpackOptions } from './containers/unpacking.ts'
import { unrecognizedExport } from './formats/markdown.ts'
import { isOfficeDocument, unopenedOfficeReason, wordImporter } from './formats/office.ts'
import { withoutHiddenFolders } from './hidden-folders.ts'
import type { ImportInput, ImportItem, InputEntry } from './importer.ts'
import { type Detected, detect } from './importers.ts'
import { documentBytesMax } from './limits.ts'
import { withoutBackups } from './own-backups.ts'
import { badJson, headOf } from './text/reading.ts'
import { SourceDecoder } from './text/source-decoder.ts'
import { unreadableApps } from './unreadable-apps.ts'
import type { StoredFile, Upload } from './uploads.ts'
import { vaultSettingsIn } from './vault-settings.ts'

export interface ExportFacts {
  readonly source: string
  readonly formats: readonly ImportFormat[]
  /** The first names in a zip that need a code page. */
  readonly nameExcerpts: readonly Uint8Array[]
  /** Null for files that were chosen one by one: they do not tell which files are gone. */
  readonly listing: Listing | null
}

export interface OpenedImport extends ExportFacts {
  readonly decoder: SourceDecoder
  /** The file that an item with this path was read from. */
  entryAt(path: string): InputEntry | undefined
  /** May be called again, but not concurrently. */
  items(): AsyncIterable<ImportItem>
}

/** Nothing was imported. */
export type NotOpened = UserError<ImportRejectedError['kind']>

/** Checks the limits and detects the formats. Changes nothing but the scratch file. */
export async function openImport(
  scratch: Scratch,
  upload: Upload,
  options: UnpackOptions,
): Promise<Outcome<OpenedImport, NotOpened>> {
  if (options.codePage !== null && !isCodePage(options.codePage))
    return fail({
      kind: 'malformed',
      message: 'codePage: expected a supported code page, such as cp850 or gbk',
    })
  try {
    return ok(await open(scratch, upload, options))
  } catch (cause) {
    if (cause instanceof ImportRejectedError) return fail(userError(cause.kind, causeOf(cause)))
    throw cause
  }
}

async function open(
  scratch: Scratch,
  upload: Upload,
  options: UnpackOptions,
): Promise<OpenedImport> {
  const all = scratch.since(0)
  const entryOf = ({ path, start, end, modifiedAt }: StoredFile) =>
    storedEntry(path, all.slice(start, end), modifiedAt)
  const files = upload.kind === 'file' ? [upload.file] : upload.files
  const size = files.reduce((sum, { start, end }) => sum + end - start, 0)
  const unpacking = new Unpacking(scratch, options, size)
  const decoder = new SourceDecoder(options.encoding)
  const inputOf = (entries: readonly InputEntry[], isSingleFile: boolean): ImportInput => ({
    entries,
    all: entries,
    isSingleFile,
    isVault: unpacking.isVault,
    decoder,
    scratch,
  })
  let hidden: readonly ImportItem[] = []
  const find = async (entries: readonly InputEntry[], isSingleFile: boolean) => {
    const visible = await withoutHiddenFolders(inputOf(entries, isSingleFile), unpacking.top)
    hidden = visible.lines
    const { rest, lines } = withoutBackups(visible.rest)
    unpacking.rejected.push(...lines)
    return detect(inputOf(rest, isSingleFile))
  }
  const name =
    upload.kind === 'file' ? fileNameOf(upload.file.path.replaceAll('\\', '/')) : upload.source
  let detected: Detected[] = []
  let isWhole = upload.kind === 'folder' && upload.source !== ''
  if (upload.kind === 'folder') {
    const entries = await unpacking.folder(files.map(entryOf))
    if (upload.source === '' && entries.length === 1) detected = await find(entries, true)
    if (detected.length === 0) detected = await find(entries, false)
  } else {
    const { source } = upload
    const range = all.slice(upload.file.start, upload.file.end)
    const head = await range.read(0, 512)
    const isContainer = containerKind(head) !== null
    const isArchive = isContainer || isArchiveName(name)
    const file = entryOf({ ...upload.file, path: name })
    if (!isContainer) detected = await find([file], true)
    // What is left may be a zip with something in front of it.
    if (detected.length === 0) {
      const entries = await unpacking.archive(name, range, source).catch(async (cause: unknown) => {
        const isUnknown =
          (!isArchive || range.size === 0 || officeName.test(name)) &&
          cause instanceof ImportRejectedError &&
          cause.kind === 'malformed'
        throw isUnknown
          ? new ImportRejectedError('malformed', await unknownReason(file, head))
          : cause
      })
      if (await isOfficeDocument(entries)) {
        const document = { ...file, path: name || 'Document.docx' }
        detected = [
          {
            importer: await wordImporter(document, entries, options.attachmentFolder),
            input: inputOf([document], true),
          },
        ]
      } else {
        detected = await find(entries, false)
        isWhole = true
      }
    }
  }
  const { nameExcerpts, rejected } = unpacking
  const notices = codePageNotices(name || 'The zip', nameExcerpts, options)
  const { settings, attachmentFolder, warnings } = await vaultSettingsIn(
    unpacking.settings,
    options.language,
  )
  let byPath: ReadonlyMap<string, InputEntry> | undefined
  return {
    entryAt: (path) => {
      byPath ??= entriesByPath(detected)
      return byPath.get(path)
    },
    source: upload.source,
    formats: detected.map(({ importer: { format, label } }) => ({
      format,
      label,
      ...(settings.length > 0 && { settings }),
      ...(attachmentFolder !== null && { attachmentFolder }),
    })),
    nameExcerpts,
    decoder,
    listing: isWhole ? { top: unpacking.top, isVault: unpacking.isVault } : null,
    items: () => itemsOf([...notices, ...warnings, ...hidden, ...rejected], detected),
  }
}

/** Of two files with one path, the first is imported. */
function entriesByPath(detected: readonly Detected[]): ReadonlyMap<string, InputEntry> {
  const entries = detected.flatMap(({ input }) => input.entries)
  return new Map(entries.reverse().map((entry) => [entry.path, entry]))
}

/** Why a single file that no importer recognizes is rejected. */
async function unknownReason(file: InputEntry, head: Uint8Array): Promise<Message> {
  if (file.size === 0) return message('import.empty-file', 'The file is empty. Export it again.')
  if (officeName.test(file.path)) return unopenedOfficeReason(file.path, head)
  const [app] = await unreadableApps([file])
  if (app !== undefined) return app.reason
  return (await jsonFault(file)) ?? unrecognizedExport(file.path) ?? unknownFormat
}

/** Null unless the file is named like JSON, and is none. */
async function jsonFault(file: InputEntry): Promise<Message | null> {
  if (!/\.json$/i.test(file.path) || file.size > documentBytesMax) return null
  return jsonIn(await headOf(file, file.size)) === undefined ? badJson : null
}

const unknownFormat = message(
  'import.unknown-format',
  'Quire can’t import this kind of file. Choose a zip, Markdown or HTML file, or an export from Evernote, Joplin, Notion, Google Keep, Bear, Simplenote, Standard Notes, Logseq or Roam.',
)

function codePageNotices(
  path: string,
  names: readonly Uint8Array[],
  { codePage, language }: UnpackOptions,
): readonly ImportItem[] {
  if (names.length === 0) return []
  const { choices } = offerEncodings('names', names.slice(0, 1), language, codePage)
  const choice = choices.find(({ name }) => name === codePage)
  if (choice === undefined) return []
  const read = message(
    'import.code-page',
    'The file names in this zip are not Unicode. They were read as {used} ({label}), for example “{sample}”.',
    { used: choice.name, label: choice.label, sample: choice.sample },
  )
  return [warning(path, read)]
}

async function* itemsOf(
  first: readonly ImportItem[],
  detected: readonly Detected[],
): AsyncGenerator<ImportItem> {
  yield* first
  for (const each of detected) {
    const { importer } = each
    for await (const item of accountedItems(each)) {
      const isStored = item.kind === 'note' || item.kind === 'attachment'
      yield isStored && importer.hasKeys ? { ...item, source: importer.label } : item
    }
  }
}
