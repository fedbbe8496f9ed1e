import { fileNameOf, folderOf } from '../../../../src-shared/basics/paths.ts'
import { causeOf } from '../../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import {
  isLeftOut,
  isNoteFile,
  vaultSettingsFiles,
} from '../../../../src-shared/notes/file-names.ts'
import { exportName, joinPath, normalizePath } from '../../../../src-shared/notes/file-path.ts'
import { mergedBodyBytesMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { isNewExcerpt } from '../../../core/note-files/reading/encoding-choices.ts'
import { type RejectedFile, rejectedFile } from '../../../core/note-files/reading/report-lines.ts'
import { archiveName, exportArchive, exportPart } from '../archive-names.ts'
import { type InputEntry, Unreadable } from '../importer.ts'
import {
  archiveEntriesMax,
  archiveFilesBytesMax,
  archiveTextBytesMax,
  nestingMax,
  unconfirmedBytesMax,
  unconfirmedGrowthMax,
} from '../limits.ts'
import type { AttachmentFolder } from '../text/attachment-folder.ts'
import { containerKind, ImportRejectedError, type ListedEntry, storedEntry } from './listing.ts'
import type { ByteRange, Scratch } from './scratch.ts'
import { gunzip, listTar } from './tar.ts'
import { listZip, type ZipEntry } from './zip.ts'
import { legacyNameOf, withName } from './zip-names.ts'

export interface UnpackOptions {
  /** The user has accepted the unpacked size. */
  readonly isConfirmed: boolean
  readonly language: string
  /** For texts that are not UTF-8; null: they are refused. */
  readonly encoding: string | null
  /** The same for the names in a zip. */
  readonly codePage: string | null
  /** For a Word document. */
  readonly attachmentFolder?: AttachmentFolder
}

const holdsNotes = /\.(md|markdown|mdown|mkd|txt|html?|json|enex|csv|org)$/i

/** Opens one upload or folder and the archives inside it, within the limits. Declared sizes are enforced while reading. */
export class Unpacking {
  readonly rejected: RejectedFile[] = []
  isVault = false
  /** Obsidian's settings for daily notes, but not those of an archive within the upload. */
  settings: readonly InputEntry[] = []
  /** The folder that holds all files of the archive and stays in their paths; "" if there is none. */
  top = ''
  /** The first names that need a code page. */
  readonly nameExcerpts: Uint8Array[] = []
  readonly #scratch: Scratch
  readonly #options: UnpackOptions
  readonly #packedBytes: number
  #entries = 0
  #spooledBytes = 0

  constructor(scratch: Scratch, options: UnpackOptions, packedBytes: number) {
    this.#scratch = scratch
    this.#options = options
    this.#packedBytes = packedBytes
  }

  /** The files in an archive. If all are in one folder called `source`, that folder is stripped from their paths. */
  async archive(name: string, range: ByteRange, source: string): Promise<InputEntry[]> {
    const listed = await this.#list(name, range).catch((cause: unknown) => {
      throw cause instanceof Unreadable
        ? new ImportRejectedError('malformed', causeOf(cause))
        : cause
    })
    const folder = `${source}/`
    const isInFolder =
      source !== '' && listed.every(({ path }) => path.startsWith(folder) || isLeftOut(path))
    const stripped = isInFolder
      ? listed
          .filter(({ path }) => path.startsWith(folder))
          .map((entry) => ({ ...entry, path: entry.path.slice(folder.length) }))
      : listed
    if (!isInFolder) this.top = topFolderOf(listed.map(({ path }) => path))
    this.settings = stripped.filter(isSettingsFile)
    const entries = await this.#expand(this.#accept(stripped), 1)
    this.#checkSizes(entries)
    return entries
  }

  /** The files of a folder. The user has chosen each of them, so only archives among them count against the limits. */
  async folder(files: readonly InputEntry[]): Promise<InputEntry[]> {
    this.settings = files.filter(isSettingsFile)
    const chosen = this.#accept(files)
    const entries = await this.#expand(chosen, 0)
    const given = new Set(chosen)
    this.#checkSizes(entries.filter((entry) => !given.has(entry)))
    return entries
  }

  #accept(listed: readonly ListedEntry[]): InputEntry[] {
    const entries: InputEntry[] = []
    for (const entry of listed) {
      const { path, error } = entry
      this.isVault ||= /(^|\/)\.obsidian\//.test(path)
      if (path === '' || path.endsWith('/') || isLeftOut(path)) continue
      const checked = normalizePath(path)
      if (!checked.ok) this.rejected.push(rejectedFile(path, checked.error))
      else if (error !== undefined) this.rejected.push(rejectedFile(path, error))
      else entries.push(checked.value === path ? entry : { ...entry, path: checked.value })
    }
    return entries
  }

  async #expand(entries: readonly InputEntry[], depth: number): Promise<InputEntry[]> {
    const hasNotes = entries.some(({ path }) => holdsNotes.test(path))
    const hasPages = entries.some(({ path }) => / [0-9a-f]{32}\.(md|html)$/.test(path))
    const expanded: InputEntry[] = []
    for (const entry of entries) {
      const { path } = entry
      const isPart = exportPart.test(path) && (!hasNotes || (hasPages && !path.includes('/')))
      const isOpened =
        isPart || (exportArchive.test(path) && !hasPages) || (!hasNotes && archiveName.test(path))
      if (!isOpened) expanded.push(entry)
      else if (depth >= nestingMax) {
        const reason = message(
          'import.nested',
          'It is nested more than {max} archives deep. Extract it and import its contents.',
          { max: nestingMax },
        )
        this.rejected.push(rejectedFile(path, reason))
      } else {
        // The parts of one export are laid over each other.
        const folder = joinPath(folderOf(path), isPart ? '' : exportName(path)).replace(/\/$/, '')
        for (const inner of await this.#inner(entry, folder, depth + 1)) expanded.push(inner)
      }
    }
    return expanded
  }

  async #inner(entry: InputEntry, folder: string, depth: number): Promise<InputEntry[]> {
    try {
      const listed = await this.#list(entry.path, await this.#spool(entry.stream()))
      const entries = await this.#expand(this.#accept(listed), depth)
      return entries.map((inner) => ({ ...inner, path: joinPath(folder, inner.path) }))
    } catch (cause) {
      if (!(cause instanceof Unreadable)) throw cause
      this.rejected.push(rejectedFile(entry.path, causeOf(cause)))
      return []
    }
  }

  async #list(name: string, packed: ByteRange): Promise<ListedEntry[]> {
    const isGzip = containerKind(await packed.read(0, 512)) === 'gzip'
    const range = isGzip ? await this.#spool(gunzip(packed)) : packed
    const kind = containerKind(await range.read(0, 512))
    if (isGzip && kind === null)
      return [storedEntry(fileNameOf(name).replace(/\.gz$/i, '') || 'Notes.enex', range)]
    const listed: ListedEntry[] = []
    try {
      for await (const entry of kind === 'tar' ? listTar(range) : listZip(range)) {
        if (++this.#entries > archiveEntriesMax)
          throw tooLarge(
            message('import.zip-entries', 'The zip contains more than {max, number} files.', {
              max: archiveEntriesMax,
            }),
          )
        listed.push(entry)
      }
    } catch (cause) {
      if (kind !== 'tar' || !(cause instanceof Unreadable)) throw cause
      this.rejected.push(rejectedFile(name || 'The export', causeOf(cause)))
    }
    return kind === 'tar' ? listed : this.#withNames(listed as ZipEntry[])
  }

  #withNames(entries: ZipEntry[]): ListedEntry[] {
    const legacyNames = entries.flatMap((entry) => legacyNameOf(entry) ?? [])
    if (legacyNames.length === 0) return entries
    for (const name of legacyNames)
      if (isNewExcerpt(this.nameExcerpts, name)) this.nameExcerpts.push(name)
    return entries.map((entry) => withName(entry, this.#options.codePage))
  }

  async #spool(chunks: AsyncIterable<Uint8Array>): Promise<ByteRange> {
    const start = this.#scratch.size
    for await (const chunk of chunks) {
      this.#spooledBytes += chunk.length
      if (this.#spooledBytes > archiveFilesBytesMax) throw tooMuch(archiveFilesBytesMax)
      this.#checkGrowth(this.#spooledBytes, true)
      await this.#scratch.append(chunk)
    }
    return this.#scratch.since(start)
  }

  #checkSizes(entries: readonly InputEntry[]): void {
    let texts = 0
    let files = 0
    for (const { path, size } of entries) {
      if (!isNoteFile(path)) files += size
      else if (size <= mergedBodyBytesMax + 3) texts += size // a longer one is rejected unread
    }
    if (texts > archiveTextBytesMax) throw tooMuch(archiveTextBytesMax)
    if (files > archiveFilesBytesMax) throw tooMuch(archiveFilesBytesMax)
    this.#checkGrowth(texts + files, false)
  }

  #checkGrowth(bytes: number, isPartial: boolean): void {
    if (this.#options.isConfirmed) return
    if (bytes <= Math.max(unconfirmedBytesMax, unconfirmedGrowthMax * this.#packedBytes)) return
    const packed = Math.ceil(this.#packedBytes / 1024)
    const unpacked = Math.round(bytes / 2 ** 20)
    throw new ImportRejectedError(
      'to-confirm',
      isPartial
        ? message(
            'import.zip-grows-beyond',
            'This {packed, number} KiB zip expands to more than {unpacked, number} MiB, which will be stored on every device.',
            { packed, unpacked },
          )
        : message(
            'import.zip-grows',
            'This {packed, number} KiB zip expands to {unpacked, number} MiB, which will be stored on every device.',
            { packed, unpacked },
          ),
    )
  }
}

function isSettingsFile({ path, error }: ListedEntry): boolean {
  const isAtEnd = (file: string) =>
    `/${path}`.endsWith(`/${file}`) && !isLeftOut(path.slice(0, -file.length))
  return error === undefined && Object.values(vaultSettingsFiles).some(isAtEnd)
}

function tooLarge(text: Message): ImportRejectedError {
  return new ImportRejectedError('too-large', text)
}

function tooMuch(bytes: number): ImportRejectedError {
  return tooLarge(
    message('import.zip-bytes', 'The files in the zip add up to more than {max} MiB.', {
      max: bytes / 2 ** 20,
    }),
  )
}

/** Obsidian's settings lie in the root of a vault, so a folder beside them is not its top. */
function topFolderOf(paths: readonly string[]): string {
  const kept = paths.filter((path) => !isLeftOut(path) || path.startsWith('.obsidian/'))
  const [top = ''] = kept[0]?.split('/') ?? []
  return kept.every((path) => path.startsWith(`${top}/`)) ? top : ''
}
