import { setImmediate as nextTurn } from 'node:timers/promises'
import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { timeSlices } from '../../../src-shared/base/time-slices.ts'
import { causeOf, sentences, type UserError, userError } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { CodePageGuess, ImportFormat } from '../../../src-shared/ipc/imports.ts'
import { exportName, nameOf } from '../../../src-shared/notes/file-path.ts'
import { warning } from '../../core/note-files/reading/report-lines.ts'
import { accountedItems } from './accounting.ts'
import type { Listing } from './apply/vaults.ts'
import { isArchiveName } from './archive-names.ts'
import { isCodePage } from './containers/code-pages.ts'
import { containerKind, ImportRejectedError, storedEntry } from './containers/listing.ts'
import type { ByteRange, Scratch } from './containers/scratch.ts'
import { exportPart, Unpacking, type UnpackOptions } from './containers/unpacking.ts'
import { unrecognizedExport } from './formats/markdown.ts'
import {
  isOfficeDocument,
  officeName,
  unopenedOfficeReason,
  wordImporter,
} from './formats/office.ts'
import type { ImportItem, ImportSource, SourceEntry } from './importer.ts'
import { type Detected, detect } from './importers.ts'
import { uploadBytesMax, uploadTooLarge } from './limits.ts'
import { unreadableApps } from './unreadable-apps.ts'

/** What the user has handed over. It is in the scratch file. */
export type Upload =
  /** `name` may be "". */
  | {
      readonly kind: 'file'
      readonly source: string
      readonly name: string
      readonly range: ByteRange
      readonly modifiedAt?: string | undefined
    }
  | { readonly kind: 'folder'; readonly source: string; readonly entries: readonly SourceEntry[] }

export interface OpenedImport {
  readonly source: string
  readonly formats: readonly ImportFormat[]
  readonly codePage: CodePageGuess | null
  /** Null for files that were chosen one by one: they do not tell which files are gone. */
  readonly listing: Listing | null
  /** May be called again, but not concurrently. */
  items(): AsyncIterable<ImportItem>
}

/** Nothing was imported. */
export type NotOpened = UserError<ImportRejectedError['kind']>

/** Copies an upload to the scratch file, because a zip is read from its end and several formats are read twice. */
export async function spool(
  scratch: Scratch,
  chunks: AsyncIterable<Uint8Array>,
): Promise<Outcome<ByteRange, NotOpened>> {
  const start = scratch.size
  for await (const chunk of chunks) {
    if (scratch.size - start + chunk.length > uploadBytesMax)
      return fail(userError('too-large', uploadTooLarge))
    await scratch.append(chunk)
  }
  return ok(scratch.since(start))
}

export interface ChosenFile {
  /** The name of the folder that was chosen; "" for a file by itself. */
  readonly source: string
  readonly path: string
  readonly range: ByteRange
  readonly modifiedAt?: string | undefined
}

/** Each folder is an export, and so is each archive that was chosen by itself. The other single files are one together, unless all are office documents. */
export function uploadsOf(files: readonly ChosenFile[]): Upload[] {
  const archives: Upload[] = []
  const folders = new Map<string, { kind: 'folder'; source: string; entries: SourceEntry[] }>()
  const isPart = ({ source, path }: ChosenFile) => source === '' && exportPart.test(path)
  const hasParts = files.filter(isPart).length > 1
  const areDocuments = files.every(
    ({ source, path }) => source !== '' || isArchiveName(path) || officeName.test(path),
  )
  for (const file of files) {
    const { source, path, range, modifiedAt } = file
    const key = hasParts && isPart(file) ? '/parts' : source
    if (key === '' && isArchiveName(path))
      archives.push({ kind: 'file', source: exportName(path), name: path, range })
    else if (key === '' && areDocuments)
      archives.push({ kind: 'file', source, name: path, range, modifiedAt })
    else {
      const folder = folders.get(key) ?? { kind: 'folder', source, entries: [] }
      folder.entries.push(storedEntry(path, range, modifiedAt))
      folders.set(key, folder)
    }
  }
  return [...folders.values(), ...archives]
}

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
  const size =
    upload.kind === 'file'
      ? upload.range.size
      : upload.entries.reduce((sum, { size }) => sum + size, 0)
  const unpacking = new Unpacking(scratch, options, size)
  const sourceOf = (entries: readonly SourceEntry[], isSingleFile: boolean): ImportSource => ({
    entries,
    all: entries,
    isSingleFile,
    isVault: unpacking.isVault,
    language: options.language,
    scratch,
  })
  const find = (entries: readonly SourceEntry[], isSingleFile: boolean) =>
    detect(sourceOf(entries, isSingleFile))
  const name = upload.kind === 'file' ? nameOf(upload.name.replaceAll('\\', '/')) : upload.source
  let detected: Detected[] = []
  let isWhole = upload.kind === 'folder' && upload.source !== ''
  if (upload.kind === 'folder') {
    const entries = await unpacking.folder(upload.entries)
    if (upload.source === '' && entries.length === 1) detected = await find(entries, true)
    if (detected.length === 0) detected = await find(entries, false)
  } else {
    const { range, source } = upload
    const head = await range.read(0, 512)
    const isContainer = containerKind(head) !== null
    const isArchive = isContainer || isArchiveName(name)
    const file = storedEntry(name, range, upload.modifiedAt)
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
          { importer: await wordImporter(document, entries), source: sourceOf([document], true) },
        ]
      } else {
        detected = await find(entries, false)
        isWhole = true
      }
    }
  }
  const { codePage, rejected } = unpacking
  const notices = codePage === null ? [] : [warning(name || 'The zip', aboutCodePage(codePage))]
  return {
    source: upload.source,
    formats: detected.map(({ importer: { format, label } }) => ({ format, label })),
    codePage,
    listing: isWhole ? { top: unpacking.top } : null,
    items: () => itemsOf([...notices, ...rejected], detected),
  }
}

/** Why a single file that no importer recognises is rejected. */
async function unknownReason(file: SourceEntry, head: Uint8Array): Promise<Message> {
  if (file.size === 0) return message('import.empty-file', 'The file is empty. Export it again.')
  if (officeName.test(file.path)) return unopenedOfficeReason(file.path, head)
  const [app] = await unreadableApps([file])
  return app?.reason ?? unrecognizedExport(file.path) ?? unknownFormat
}

const unknownFormat = message(
  'import.unknown-format',
  'Quire can’t import this kind of file. Choose a zip, Markdown or HTML file, or an export from Evernote, Joplin, Notion, Google Keep, Bear, Simplenote, Standard Notes, Logseq or Roam.',
)

function aboutCodePage({ used, isSure, choices }: CodePageGuess): Message {
  const { label, sample } = choices.find(({ name }) => name === used) ?? { label: used, sample: '' }
  const read = message(
    'import.code-page',
    'The file names in this zip are not Unicode. They were read as {used} ({label}), for example “{sample}”.',
    { used, label, sample },
  )
  return isSure
    ? read
    : sentences(
        read,
        message('import.code-page-guess', 'If they look wrong, choose another encoding.'),
      )
}

/** Converting never waits, so the device's other work gets a turn after this long, in ms. */
const turnMsMax = 15

async function* itemsOf(
  first: readonly ImportItem[],
  detected: readonly Detected[],
): AsyncGenerator<ImportItem> {
  yield* first
  const slice = timeSlices(performance, turnMsMax, nextTurn)
  for (const each of detected) {
    const { importer } = each
    for await (const item of accountedItems(each)) {
      const isStored = item.kind === 'note' || item.kind === 'attachment'
      yield isStored && importer.hasKeys ? { ...item, source: importer.label } : item
      await slice()
    }
  }
}
