/**
 * The lower half of the `Overlay`: the files without their pending renames, trashings and restorings. That is the file table with the
 * pending names and contents, plus the data notes (canvases and view specs that are stored as notes).
 */
import { foldCase } from '../../../../src-shared/basics/fold.ts'
import { addressOf, type FileRecord, fileKey } from '../../../../src-shared/files/file.ts'
import { isEditedInQuire } from '../../../../src-shared/files/media.ts'
import type { Text } from '../../../../src-shared/i18n/fields.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { type DataFiles, isDataFile } from '../data-notes/data-files.ts'
import { isMarked } from '../data-notes/merge-marks.ts'
import { waitsForGroup } from '../errors.ts'
import { FormerPaths } from '../former-paths.ts'
import type { Naming } from './naming.ts'
import type { PendingTrash } from './pending-trash.ts'
import type { PendingPorts } from './ports.ts'
import type { Replacements } from './replacements.ts'

interface Stores {
  readonly naming: Naming
  readonly replacements: Replacements
  readonly trash: PendingTrash
}

export class FileLookup {
  readonly #ports: PendingPorts
  readonly #stores: Stores
  readonly #dataFiles: DataFiles
  #paths: FormerPaths | null = null

  constructor(ports: PendingPorts, stores: Stores, dataFiles: DataFiles) {
    this.#ports = ports
    this.#stores = stores
    this.#dataFiles = dataFiles
  }

  get paths(): FormerPaths {
    this.#paths ??= new FormerPaths(this.#ports.state().files)
    return this.#paths
  }

  onTableChanged(): void {
    this.#paths = null
  }

  *records(): Iterable<FileRecord> {
    for (const record of this.attachmentRecords()) {
      const listed = this.#asListed(record)
      if (!isDataFile(listed)) yield listed
    }
    yield* this.#dataFiles.records()
  }

  /** Like `at`, but the file as `records` has it. */
  listedAt(key: string): FileRecord | null {
    const record = this.at(key)
    return record && this.#asListed(record)
  }

  /** A canvas or a view spec that is being converted is listed as its note, and one that waits for the trash as trashed. */
  #asListed(record: FileRecord): FileRecord {
    if (!isEditedInQuire(record)) return record
    const note = this.#dataFiles.at(fileKey(record))
    return note ?? (this.#stores.trash.has(record) ? { ...record, state: 'trashed' } : record)
  }

  /** Whether the name belongs to a file other than the one that this note was made from. */
  isAttachment(key: string, { fields }: Pick<Note, 'fields'>): boolean {
    const record = this.#ports.state().files.get(key)
    if (record !== undefined && record.state !== 'purged') return !isMarked(fields, record)
    return this.#stores.naming.recordAt(key) !== null
  }

  /** The visible files without the data notes. Each has its newest pending content and its former paths. */
  *attachmentRecords(): Iterable<FileRecord> {
    const { replacements } = this.#stores
    const { paths } = this
    for (const record of this.namedRecords()) {
      const isReplaced = replacements.size > 0 && replacements.latestAt(fileKey(record)) !== null
      if (!isReplaced && !paths.isHidden(record)) yield paths.describe(record)
    }
    for (const record of replacements.latest) yield paths.describe(record)
  }

  /** The committed records that are not purged, followed by the pending names. */
  *namedRecords(): Iterable<FileRecord> {
    for (const record of this.#ports.state().files.values()) {
      if (record.state !== 'purged') yield record
    }
    yield* this.#stores.naming.records
  }

  /** A former path finds a renamed file. */
  at(address: string): FileRecord | null {
    const { naming, replacements } = this.#stores
    const key = foldCase(address)
    const latest = replacements.latestAt(key) ?? this.#dataFiles.at(key)
    const record = latest ?? this.#findCommitted(address) ?? naming.recordAt(key)
    return this.#toVisible(record) ?? this.formerlyAt(key)
  }

  /** The file that had this `fileKey` before the group renamed it. */
  formerlyAt(key: string): FileRecord | null {
    const target = this.paths.targetOf(key)
    return target === null ? null : this.at(target)
  }

  /** Like `at`, but without pending names and replacements. */
  committedAt(address: string): FileRecord | null {
    const direct = this.#toVisible(this.#findCommitted(address))
    const visible = direct === null ? this.at(address) : null
    return visible === null ? direct : this.#toVisible(this.#findCommitted(addressOf(visible)))
  }

  /** Adds the former paths to a record. Returns null for a rename's marker or leftover. */
  #toVisible(record: FileRecord | null): FileRecord | null {
    if (record === null || isDataFile(record)) return record
    return this.paths.isHidden(record) ? null : this.paths.describe(record)
  }

  #findCommitted(address: string): FileRecord | null {
    const { files, notes } = this.#ports.state()
    const file = this.#dataFiles.at(foldCase(address))
    const record = file !== null && notes.has(file.note) ? file : files.get(foldCase(address))
    return record === undefined || record.state === 'purged' ? null : record
  }

  /** The newest pending content of this file, and the reason that it is not committed yet. */
  pendingReplacement(address: string): { readonly hash: string; readonly reason: Text } | null {
    const { replacements } = this.#stores
    const record = replacements.latestAt(foldCase(address))
    return record && { hash: record.hash, reason: waitsForGroup(addressOf(record)) }
  }

  /** Whether the group has the file as this device shows it. */
  isCommitted(address: string): boolean {
    const visible = this.at(address)
    if (isDataFile(visible)) return this.#ports.documents.pending(visible.note) === null
    return visible === this.committedAt(address)
  }
}
