import { dataKindOfPath } from '../../../../src-shared/basics/data-kind.ts'
import { foldCase } from '../../../../src-shared/basics/fold.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { fileNameOf, folderOf } from '../../../../src-shared/basics/paths.ts'
import { toUtf8 } from '../../../../src-shared/basics/utf8.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
  sourceOf,
  validatePath,
} from '../../../../src-shared/files/file.ts'
import { isEditedInQuire } from '../../../../src-shared/files/media.ts'
import { isFormerContent } from '../../../../src-shared/files/replacing.ts'
import { causeOf, TextError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { Attachments } from '../../../core/attachments/attachments.ts'
import { type DataFile, isDataFile } from '../../../core/attachments/data-notes/data-files.ts'
import { creationOf, isReadableFile } from '../../../core/attachments/data-notes/file-identity.ts'
import { externalSaveOf, isMarked } from '../../../core/attachments/data-notes/merge-marks.ts'
import { namesPerCommand } from '../../../core/attachments/pending/ports.ts'
import type { DataUpdate, Reimported } from '../../../core/attachments/reimport.ts'
import type { ListedFile } from '../../../core/note-files/manifest.ts'
import { datesOf } from '../../../core/note-files/reading/front-matter-metadata.ts'
import type { Reason } from '../../../core/note-files/reading/report-lines.ts'
import { MirrorCounterparts } from '../../../logic/matching/mirrored-files.ts'
import type { Content } from '../../../storage/contents/contents.ts'
import type { InputAttachment } from '../importer.ts'
import { putBeside, takeCopiedAttachment } from './copies/copied-attachment.ts'
import type { CopiedFile } from './copies/copy-importer.ts'
import type { NewDataFile } from './import-undo.ts'

export type Address = Omit<ListedFile, 'entry'>

/** Imports the attachments of one import. Keeps their exact names, because the notes link to them. */
export class AttachmentImporter {
  /** The canvases and view specs that were added, or brought back from Trash. */
  readonly newDataFiles: NewDataFile[] = []
  /** The changes to canvases and view specs that were notes outside Trash. */
  readonly dataUpdates: DataUpdate[] = []
  /** The contents that got a new name. */
  readonly #addedHashes = new Set<string>()
  readonly #attachments: Attachments
  /** Files that are stored but not yet named, by `fileKey`. */
  readonly #waiting = new Map<string, NamedFile>()
  /** The file times of the canvases and view specs among them, which their notes will have. */
  readonly #times = new Map<NamedFile, string>()
  /** The folded file names of the canvases and view specs that were here before. */
  readonly #dataNames: ReadonlySet<string>
  /** The keys of the files that this import has stored, and of those that it has named. */
  readonly #storedKeys = new Set<string>()
  readonly #keys = new Set<string>()
  /** The rename markers that give files the former paths which their export lists, by the `fileKey` of that path. */
  readonly #markers = new Map<string, NamedFile>()
  #counterparts: MirrorCounterparts | undefined

  constructor(attachments: Attachments) {
    this.#attachments = attachments
    this.#dataNames = new Set(Array.from(attachments.dataFiles.records(), foldedNameOf))
  }

  /** Call `name` or `drop` for the result. `named`: the name that it will have, apart from a top folder. */
  async store({ path, bytes }: InputAttachment, named: Address): Promise<Outcome<Content, Reason>> {
    const problem = pathProblem(named.path)
    if (problem !== null) return fail(problem)
    this.#storedKeys.add(fileKey({ source: sourceOf(named.source), path: named.path }))
    const stored = await this.#attachments.store(path, bytes)
    return stored.ok ? stored : fail(causeOf(stored.error))
  }

  drop({ hash }: Content): void {
    this.#attachments.unpin(hash)
  }

  /** Replaces a stored canvas by its changed text. */
  async rewrite(
    content: Content,
    { path }: Address,
    change: (text: string) => Promise<string>,
  ): Promise<Content> {
    const before = await this.#attachments.dataWriter.readText({ path, ...content })
    const after = before && (await change(before))
    if (after === null || after === before) return content
    const stored = await this.#attachments.store(path, [toUtf8(after)])
    if (!stored.ok) throw new TextError(causeOf(stored.error))
    this.drop(content)
    return stored.value
  }

  /** Null: it is no canvas or view spec, or an attachment has its name. */
  async asDataNote(
    content: Content,
    address: Address,
  ): Promise<Pick<CopiedFile, 'text' | 'data'> | null> {
    const file = this.#fileAt(content, address)
    const kind = dataKindOfPath(file.path)
    const text = await this.#attachments.dataWriter.readText(file)
    const present = this.#attachments.at(addressOf(file))
    if (kind === null || !isReadableFile(file.path, text)) return null
    if (present !== null && !isDataFile(present)) return null
    return { text, data: { kind, namesake: present?.note } }
  }

  records(): Iterable<FileRecord> {
    return this.#attachments.records()
  }

  isTaken(content: Content, address: Address): boolean {
    return this.#statusOf(content, address) === 'taken'
  }

  /** Whether Quire had the file before this import: under its name, or as a content that has been replaced since. */
  isUnchanged(content: Content, addresses: readonly [Address, ...Address[]]): boolean {
    const file = this.#fileAt(content, this.#addressAmong(content, addresses))
    const { naming } = this.#attachments
    const status = naming.statusOf(file)
    if (status === 'has') return !this.#keys.has(fileKey(file))
    if (status !== 'taken' || isEditedInQuire(file)) return false
    return naming.recordsWithHash(file.hash).some((record) => isFormer(record, file))
  }

  /**
   * Uses the first of the addresses that has a file, or else the first. The name is durable after `settle`. The value is a line
   * for the report, or null.
   */
  async name(
    content: Content,
    addresses: readonly [Address, ...Address[]],
    mayReplace: boolean,
    modifiedAt?: string,
  ): Promise<Outcome<Reason | null, Reason>> {
    const address = this.#addressAmong(content, addresses)
    const file = this.#fileAt(content, address)
    const { path } = file
    const isRepeated = this.#keys.has(fileKey(file))
    this.#keys.add(fileKey(file))
    // An export repeats a file that notes in several folders link to.
    if (this.#waiting.has(fileKey(file))) await this.settle()
    const copied =
      address.copy && (await takeCopiedAttachment(this.#attachments, file, address.copy))
    if (copied) {
      this.drop(content)
      return copied
    }
    const status = this.#attachments.naming.statusOf(file)
    const problem = pathProblem(path)
    const hasMarkers = this.#addMarkers(file, status, address.formerPaths)
    this.#counterparts ??= new MirrorCounterparts(this.#attachments.records())
    if (status === 'free' && problem === null && !this.#counterparts.has(file)) {
      this.#addedHashes.add(file.hash)
      await this.#recordIfData(file)
      const time = this.#timeOf(file, modifiedAt)
      // A marker counts only for a file that has been in the table.
      if (!hasMarkers && (await this.#attachments.dataWriter.createWithoutLeader(file, time))) {
        this.drop(content)
        return ok(null)
      }
      this.#waiting.set(fileKey(file), file)
      if (time !== undefined) this.#times.set(file, time)
      if (this.#waiting.size >= namesPerCommand) await this.settle()
      return ok(null)
    }
    try {
      if (problem !== null) return fail(problem)
      const record = this.#attachments.at(addressOf(file))
      if (status === 'taken' && isDataFile(record) && address.base !== undefined)
        return await this.#mergeUnsent(file, record, address.base)
      if (status === 'taken') {
        const formerNames = isDataFile(record)
          ? this.#attachments.dataFiles.formerAddressesOf(record.note)
          : []
        const isSameName =
          [record, ...formerNames].some((each) => each?.path.normalize() === path.normalize()) &&
          !isRepeated
        const isInTrash = isDataFile(record) && record.state === 'trashed'
        // After an undo, no note is left to show that a vault of this name is the same one.
        const isSameVault = mayReplace || (isInTrash && file.source !== '')
        if (!(isSameVault || address.copy) || !isSameName) return fail(nameTakenReason)
        const done = await this.#replace(file)
        if (isInTrash && this.#attachments.at(addressOf(file))?.state === 'active')
          await this.#recordIfData(file)
        return done
      }
      if (status !== 'trashed' || record === null) return ok(null)
      const restored = await this.#attachments.mark(record, 'active', { ms: 0 })
      if (restored.ok) await this.#recordIfData(file)
      return restored.ok ? ok(null) : fail(causeOf(restored.error))
    } finally {
      this.drop(content)
    }
  }

  /** Resolves when the names of all files imported so far are durable. */
  async settle(): Promise<void> {
    const files = [...this.#waiting.values()]
    const times = new Map(this.#times)
    const markers = [...this.#markers.values()]
    this.#waiting.clear()
    this.#times.clear()
    this.#markers.clear()
    await this.#attachments.nameAll([...files, ...markers], times)
    for (const { hash } of files) this.#attachments.unpin(hash)
  }

  /** The vault's files that this import lacks, and whose content it has brought under a new name. */
  findMoved(isOfVault: (record: FileRecord) => boolean): FileRecord[] {
    return [...this.#attachments.records()].filter(
      (record) =>
        record.state === 'active' &&
        this.#addedHashes.has(record.hash) &&
        !this.#keys.has(fileKey(record)) &&
        isOfVault(record),
    )
  }

  /** Returns whether the file gets a former path. One that finds a file here stays that file's. */
  #addMarkers(file: NamedFile, status: string, formerPaths: readonly string[] = []): boolean {
    const { size } = this.#markers
    for (const path of status === 'free' || status === 'has' ? formerPaths : []) {
      const key = fileKey({ source: file.source, path })
      const marker = this.#attachments.unchanged.paths.markerFor(path, file)
      const isFree = !this.#keys.has(key) && this.#attachments.at(key) === null
      if (isFree && validatePath(marker.path) === null) this.#markers.set(key, marker)
    }
    return this.#markers.size > size
  }

  #timeOf(file: NamedFile, modifiedAt: string | undefined): string | undefined {
    // The older of two namesakes has the first claim to the name, and that must remain the one that is here.
    if (dataKindOfPath(file.path) === null || this.#dataNames.has(foldedNameOf(file)))
      return undefined
    return datesOf({ createdAt: null, updatedAt: null }, { modifiedAt }).updatedAt
  }

  async #recordIfData(file: NamedFile): Promise<void> {
    const kind = dataKindOfPath(file.path)
    const text = await this.#attachments.dataWriter.readText(file)
    if (kind === null || !isReadableFile(file.path, text)) return
    const { title, tags, fields = {} } = creationOf(kind, file, text)
    this.newDataFiles.push({ ...file, metadata: { title, tags, fields } })
  }

  #addressAmong(content: Content, addresses: readonly [Address, ...Address[]]): Address {
    return addresses.find((each) => this.#statusOf(content, each) !== 'free') ?? addresses[0]
  }

  #statusOf(content: Content, address: Address) {
    return this.#attachments.naming.statusOf(this.#fileAt(content, address))
  }

  /** A file that was renamed in Quire is still the vault's file, unless the import has its new name too. */
  #fileAt(content: Content, address: Address): NamedFile {
    const file = { source: sourceOf(address.source), path: address.path, ...content }
    if (this.#attachments.dataFiles.at(fileKey(file)) !== null) return file
    const renamed = this.#attachments.pending.overlay.formerlyAt(fileKey(file))
    if (renamed === null) return file
    const isOther = renamed.hash !== file.hash && this.#storedKeys.has(fileKey(renamed))
    return isOther ? file : { ...file, source: renamed.source, path: renamed.path }
  }

  async #mergeUnsent(
    file: NamedFile,
    into: DataFile,
    base: string,
  ): Promise<Outcome<Reason, Reason>> {
    const { dataWriter } = this.#attachments
    const save = externalSaveOf(file)
    if (isMarked(dataWriter.metadataOf(into.note).fields, save)) return ok(outdated)
    const text = await dataWriter.readText(file)
    if (!isReadableFile(file.path, text)) return fail(nameTakenReason)
    const merged = await dataWriter.merge(into, base, text, [save])
    return merged.ok ? ok(reimportReasons.merged) : fail(causeOf(merged.error))
  }

  async #replace(file: NamedFile): Promise<Outcome<Reason, Reason>> {
    const attachments = this.#attachments
    const present = attachments.at(addressOf(file))
    if (present !== null && isEditedInQuire(file)) {
      const done = await attachments.reimport(file, present)
      if (!done.ok) return fail(causeOf(done.error))
      const { kind, update } = done.value
      if (update !== undefined && present.state === 'active') this.dataUpdates.push(update)
      return ok(kind === 'replaced' && update !== undefined ? updatedNote : reimportReasons[kind])
    }
    // Otherwise each import would take back a replacement that was made in Quire.
    const paths = [file.path, ...(present?.formerPaths ?? [])]
    for (const record of attachments.records()) {
      if (paths.some((path) => isFormer(record, { ...file, path }))) return ok(outdated)
    }
    const bytes = attachments.stream(file.hash, 0, file.size)
    const done = await attachments.replace(addressOf(file), bytes)
    return done.ok ? ok(replaced) : fail(causeOf(done.error))
  }
}

function foldedNameOf({ path }: NamedFile): string {
  return foldCase(fileNameOf(path))
}

function isFormer(record: FileRecord, file: NamedFile): boolean {
  const { source, path, hash } = record
  const isInSameFolder = source === file.source && folderOf(path) === folderOf(file.path)
  return hash === file.hash && isInSameFolder && isFormerContent(record)
}

/** Why no attachment can have this path, or null. */
export function pathProblem(path: string): Reason | null {
  const cause = validatePath(path)
  if (cause === null) return null
  return message('import.bad-name', 'Its name can’t be used: {cause}.', { cause })
}

export function newNameReason(path: string): Reason {
  return message(
    'import.attachment-renamed',
    'Another attachment has this name in Quire, so this one is called {name}. The imported notes link to it by that name.',
    { name: path },
  )
}

const nameTakenReason: Reason = message(
  'import.name-taken',
  'Another file already has this name, ignoring upper and lower case. Rename it and import it again.',
)
const replaced: Reason = message(
  'import.attachment-replaced',
  'It has changed, and replaced the attachment of this name. The earlier version is under Deleted in Attachments.',
)
const updatedNote: Reason = message(
  'import.data-note-updated',
  'It has changed, and updated the note of this name. The earlier version is in its history.',
)
const outdated: Reason = message(
  'import.attachment-outdated',
  'Quire keeps its newer version of this attachment. This version is under Deleted in Attachments.',
)
const reimportReasons: Record<Reimported['kind'], Reason> = {
  replaced,
  outdated: message('import.attachment-kept', 'Quire keeps its newer version of this attachment.'),
  merged: message(
    'import.attachment-merged',
    'It has changed both there and in Quire. The changes were merged.',
  ),
  conflict: putBeside,
}
