/**
 * Translates file operations (replace, trash, restore, purge) into writes of a data note, which is a canvas or a view spec that is stored
 * as a note. It also finds the earlier texts that those writes need as merge bases.
 */

import { type DataKind, dataKindOfPath } from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { toUtf8 } from '../../../../src-shared/basics/utf8.ts'
import { type FileRecord, fileKey, type NamedFile } from '../../../../src-shared/files/file.ts'
import {
  type CopyKind,
  originalPathOf,
  pathBeside,
} from '../../../../src-shared/files/replacing.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import { withField } from '../../../../src-shared/notes/replicated/field-map.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { shownNoteOf } from '../../../logic/edits/document.ts'
import { encodeCommand, inFormat2 } from '../../../logic/replicated/command-codec.ts'
import { pushUnchecked } from '../../notes/writes/based-edit.ts'
import type { Edit } from '../../notes/writes/planned-edit.ts'
import type { Written } from '../../notes/writes/write-requests.ts'
import type { Result } from '../../requests/errors.ts'
import type { Wait } from '../../requests/wait.ts'
import type { AttachmentsPorts } from '../attachments-ports.ts'
import { addError, notCommitted } from '../errors.ts'
import type { PendingChanges } from '../pending/pending-changes.ts'
import type { DataFile, DataFiles } from './data-files.ts'
import { creationOf, dataBytesMax, decodeData, isReadableFile, noteIdsOf } from './file-identity.ts'
import { addMarks, isMarked, type Save } from './merge-marks.ts'

export interface DataWriterParts {
  readonly pending: PendingChanges
  readonly dataFiles: DataFiles
  fetchNow(hash: string): Promise<void>
}

const noWait = { ms: 0 }
/** How long trashing, restoring and purging wait for the group. */
const markWait = { ms: 15_000 }
const metadataEdits = { active: 'restore', trashed: 'trash', purged: 'purge' } as const

export class DataWriter {
  readonly #ports: AttachmentsPorts
  readonly #parts: DataWriterParts

  constructor(ports: AttachmentsPorts, parts: DataWriterParts) {
    this.#ports = ports
    this.#parts = parts
  }

  /** The note's metadata, including pending edits. It is empty if there is no such note. */
  metadataOf(id: NoteId): Pick<Note, 'fields' | 'origin' | 'createdAt'> {
    const document = this.#ports.documents.pending(id)
    const note = document === null ? this.#ports.state().notes.get(id) : shownNoteOf(document)
    return note ?? { fields: {}, origin: null, createdAt: '' }
  }

  /** Whether the table holds an earlier save for the note, which must be merged before any that continues it [P10]. */
  hasUnmergedSave(file: DataFile, key = fileKey(file)): boolean {
    const record = this.#ports.state().files.get(key)
    return (
      record !== undefined &&
      record.state !== 'purged' &&
      !isMarked(this.metadataOf(file.note).fields, record)
    )
  }

  /** Reads a stored canvas or view spec. Returns null if it is not on this device, is too large, or is not UTF-8. */
  async readText({ path, hash, size }: Omit<NamedFile, 'source'>): Promise<string | null> {
    const kind = dataKindOfPath(path)
    if (kind === null || size > dataBytesMax(kind)) return null
    const bytes = await this.#ports.contents.read(hash, 0, size)
    return bytes && decodeData(kind, bytes)
  }

  /** Finds the note's text with this hash, in as much of its history as this device holds. */
  async findVersion({ note, ...file }: DataFile, hash: string): Promise<string | null> {
    if (file.hash === hash) return this.#parts.dataFiles.textWithHash(hash)
    for await (const text of this.#ports.versions(note)) if (textHash(text) === hash) return text
    return null
  }

  /** Finds the text that a writer started from, among the note's versions, the stored contents and those of peers. Null if none has it. */
  async findBase(file: DataFile, hash: string): Promise<string | null> {
    const size = dataBytesMax(dataKindOfPath(file.path) ?? 'canvas')
    const readStored = () => this.readText({ ...file, hash, size })
    const found =
      this.#parts.dataFiles.textWithHash(hash) ??
      (await readStored()) ??
      (await this.findVersion(file, hash))
    if (found !== null) return found
    await this.#parts.fetchNow(hash)
    return readStored()
  }

  /**
   * Proposes a new note for the file, bypassing the outbox. From there, the creation could arrive long after another leader's, with an
   * outdated text. A lost proposal does no harm, because the attachment stays until the note is committed.
   */
  proposeNote(kind: DataKind, record: FileRecord, text: string): void {
    const { documents, clock, selfId, applied, propose } = this.#ports
    const note = creationOf(kind, record, text)
    const noteId = noteIdsOf(record, (id) => documents.isIdTaken(id)).next
    const header = { noteId, client: selfId, at: clock.wall() }
    const fields = withField(note.fields, addMarks({}, selfId, [record]))
    const dates = { createdAt: record.at, updatedAt: record.at }
    const commands: NoteCommand[] = [
      { kind: 'note.create', ...header, seq: 1, ...note, ...dates, fields },
    ]
    if (record.state === 'trashed') commands.push({ kind: 'note.trash', ...header, seq: 2 })
    for (const entries of commands.map(encodeCommand)) {
      // An earlier rename of a notebook has left the file's path alone, and must leave its note alone too.
      for (const entry of entries.ok ? entries.value : []) propose(inFormat2(entry, applied()))
    }
  }

  /**
   * Without a leader nobody would convert a new file, so this creates its note in the outbox, as the mirror does. Resolves to false if
   * the file has to become an attachment first.
   */
  async createWithoutLeader(file: NamedFile, modifiedAt?: string): Promise<boolean> {
    const { documents, mayPropose, writes } = this.#ports
    const kind = dataKindOfPath(file.path)
    if (kind === null || mayPropose()) return false
    const text = originalPathOf(file.path) === null ? await this.readText(file) : null
    if (!isReadableFile(file.path, text)) return false
    const dates = modifiedAt === undefined ? {} : { createdAt: modifiedAt, updatedAt: modifiedAt }
    const { next } = noteIdsOf(file, (id) => documents.isIdTaken(id))
    return (await writes().create({ ...creationOf(kind, file, text), ...dates }, noWait, next)).ok
  }

  /**
   * Merges a new content into the note, and restores the note from Trash, as replacing a file does. Without a base, nothing counts as
   * deleted. `saves` are marked as merged. Resolves when that is durable here.
   */
  async merge(
    file: DataFile,
    base: string | null,
    body: string,
    saves: readonly Save[] = [],
  ): Result<Written> {
    const { selfId, writes } = this.#ports
    if (file.state === 'trashed') {
      const restored = await writes().editMetadata(file.note, { kind: 'restore' }, noWait)
      if (!restored.ok) return restored
    }
    // The writer's next save names this text as its base, but the note's history will have only the result of the merge.
    this.#parts.dataFiles.remember(file.note, textHash(body), body)
    const settings =
      saves.length === 0 ? [] : [addMarks(this.metadataOf(file.note).fields, selfId, saves)]
    return writes().mergeText(file.note, { base: base ?? '', body, settings }, noWait)
  }

  /** Trashes, restores or purges the note. As for an attachment, that fails without a majority. */
  async mark(file: DataFile, as: FileRecord['state']): Result<null> {
    const { conditions, mayPropose, writes } = this.#ports
    if (file.state === as) return ok(null)
    if (!(await conditions.until(mayPropose, markWait.ms / 3))) return fail(notCommitted)
    const written = await writes().editMetadata(file.note, { kind: metadataEdits[as] }, markWait)
    if (!written.ok) return written
    return written.value.state === 'applied' ? ok(null) : fail(notCommitted)
  }

  /** Trashes or restores the note like any other, so also without a majority. */
  async queueMark(
    file: DataFile,
    as: 'active' | 'trashed',
    wait: Wait,
  ): Result<{ readonly state?: 'saved' }> {
    const written = await this.#ports
      .writes()
      .editMetadata(file.note, { kind: metadataEdits[as] }, wait)
    if (!written.ok) return written
    return ok(written.value.state === 'saved' ? { state: 'saved' } : {})
  }

  /**
   * Writes a content that is not a valid canvas or view spec, so that a script reads back what it wrote. The writer must have seen the note's
   * present text, which stays in the history. If `text` is null, the content becomes an attachment, and the note goes to Trash.
   */
  async overwrite({ note }: DataFile, content: NamedFile, text: string | null): Result<Written> {
    const writes = this.#ports.writes()
    const marked = await writes.editMetadata(
      note,
      { kind: text === null ? 'trash' : 'restore' },
      noWait,
    )
    if (!marked.ok) return marked
    if (text !== null) {
      const edit: Edit = (document, at) =>
        pushUnchecked(document, { changes: diff(document.text, text) }, at)
      return writes.change(note, edit, noWait)
    }
    await this.#parts.pending.naming.assignAll([content])
    return marked
  }

  /** Saves the text of this record as a trashed copy. Resolves to that copy's `fileKey`. */
  async keepFormer(file: DataFile): Result<string> {
    const { contents } = this.#ports
    const { source, path } = file
    const added = await contents.add(path, [toUtf8(this.#parts.dataFiles.textOf(file) ?? '')])
    if (!added.ok) return fail(addError(path, added.error))
    try {
      const copy = await this.addCopy({ source, path, ...added.value }, 'replaced')
      await this.#parts.pending.trash.add([copy])
      return ok(fileKey(copy))
    } finally {
      contents.unpin(added.value.hash)
    }
  }

  /** Names a stored content as `NAME (KIND DATE).EXT`. */
  async addCopy({ source, path, hash, size, type }: NamedFile, kind: CopyKind): Promise<NamedFile> {
    const { state, clock } = this.#ports
    const { naming } = this.#parts.pending
    const file = { source, path, hash, size, type }
    const pending = new Set(naming.pending.map(fileKey))
    const isTaken = (key: string): boolean => state().files.has(key) || pending.has(key)
    const copy = {
      ...file,
      path: pathBeside(file, `${kind} ${clock.wall().slice(0, 10)}`, isTaken),
    }
    await naming.assignAll([copy])
    return copy
  }
}
