/**
 * Lists and finds the files that this device shows: the replicated file table with this device's pending changes on top, plus the data notes
 * (canvases and view specs that are stored as notes). It has no state of its own, and leaves pending renames, trashings and restorings to
 * `FileChanges`.
 */
import { foldCase } from '../../../src-shared/basics/fold.ts'
import { addressOf, type FileRecord, fileKey } from '../../../src-shared/files/file.ts'
import { isEditedInQuire } from '../../../src-shared/files/media.ts'
import type { Text } from '../../../src-shared/i18n/fields.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import type { AttachmentsPorts } from './attachments-ports.ts'
import { type DataFiles, isDataFile } from './data-notes/data-files.ts'
import { isMarked } from './data-notes/merge-marks.ts'
import type { FileRenames } from './file-renames.ts'
import type { PendingChanges } from './pending/pending-changes.ts'

type Ports = Pick<AttachmentsPorts, 'state' | 'documents'>

interface Parts {
  readonly pending: PendingChanges
  readonly dataFiles: DataFiles
  readonly renames: FileRenames
}

export class FileLookup {
  readonly #ports: Ports
  readonly #parts: Parts

  constructor(ports: Ports, parts: Parts) {
    this.#ports = ports
    this.#parts = parts
  }

  /** All files that this device shows: the group's, those whose names or new contents are still pending, and the data notes. */
  *records(): Iterable<FileRecord> {
    for (const record of this.attachmentRecords()) {
      if (!isEditedInQuire(record)) yield record
      else if (this.#parts.dataFiles.at(fileKey(record)) !== null)
        continue // The attachment is being converted into that data note.
      else yield this.#parts.pending.trash.has(record) ? { ...record, state: 'trashed' } : record
    }
    yield* this.#parts.dataFiles.records()
  }

  /** Whether the name belongs to a file other than the one that this note was made from. */
  isAttachment(key: string, { fields }: Pick<Note, 'fields'>): boolean {
    const record = this.#ports.state().files.get(key)
    if (record !== undefined && record.state !== 'purged') return !isMarked(fields, record)
    return this.#parts.pending.naming.records.some((each) => fileKey(each) === key)
  }

  /** The visible files without the data notes. Each has its newest pending content and its former paths. */
  *attachmentRecords(): Iterable<FileRecord> {
    const { replacements } = this.#parts.pending
    const { paths } = this.#parts.renames
    for (const record of this.namedRecords()) {
      const isReplaced = replacements.hasPending && replacements.latestAt(fileKey(record)) !== null
      if (!isReplaced && !paths.isHidden(record)) yield paths.describe(record)
    }
    for (const record of replacements.latest) yield paths.describe(record)
  }

  /** The committed records that are not purged, followed by the pending names. */
  *namedRecords(): Iterable<FileRecord> {
    for (const record of this.#ports.state().files.values()) {
      if (record.state !== 'purged') yield record
    }
    yield* this.#parts.pending.naming.records
  }

  /** The file that this device shows at this address, with pending changes. A former path finds a renamed file. */
  at(address: string): FileRecord | null {
    const { pending, dataFiles, renames } = this.#parts
    const key = foldCase(address)
    const matches = (record: FileRecord) => fileKey(record) === key
    const latest = pending.replacements.latestAt(key) ?? dataFiles.at(key)
    const record =
      latest ?? this.#findCommitted(address) ?? pending.naming.records.find(matches) ?? null
    return renames.toVisible(record) ?? renames.formerlyAt(key)
  }

  /** Like `at`, but without pending names and replacements. */
  committedAt(address: string): FileRecord | null {
    const direct = this.#parts.renames.toVisible(this.#findCommitted(address))
    const visible = direct === null ? this.at(address) : null
    return visible === null
      ? direct
      : this.#parts.renames.toVisible(this.#findCommitted(addressOf(visible)))
  }

  #findCommitted(address: string): FileRecord | null {
    const { files, notes } = this.#ports.state()
    const file = this.#parts.dataFiles.at(foldCase(address))
    const record = file !== null && notes.has(file.note) ? file : files.get(foldCase(address))
    return record === undefined || record.state === 'purged' ? null : record
  }

  /** The newest pending content of this file, and the reason that it is not committed yet. */
  pendingReplacement(address: string): { readonly hash: string; readonly reason: Text } | null {
    const { replacements } = this.#parts.pending
    const record = replacements.latestAt(foldCase(address))
    return record && { hash: record.hash, reason: replacements.reasonFor(record) }
  }

  /** Whether the group has the file as this device shows it. */
  isCommitted(address: string): boolean {
    const visible = this.at(address)
    if (isDataFile(visible)) return this.#ports.documents.pending(visible.note) === null
    return visible === this.committedAt(address)
  }
}
